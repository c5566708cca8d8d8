package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.storage.ec.ReedSolomon;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Reed-Solomon coding on one core against a memory copy, and encoding a 1 GiB volume against its disk I/O alone. */
final class ErasureCodingScenario implements Scenario {
    private static final int SHARD_BYTES = 256 << 10;
    private static final int PASSES = 400;
    private static final int LAST_TEN_SHARDS = 0x3ff0;
    private static final int FIRST_FOUR_SHARDS = 0xf;
    private static final int FILE_BYTES = 1 << 20;
    private static final int FILES = 1024;
    private static final double WRITE_AMPLIFICATION = 1.4;

    @Override
    public void prepare(Run run) throws IOException {
        byte[][] data = new byte[10][SHARD_BYTES];
        byte[][] output = new byte[4][SHARD_BYTES];
        byte[][] copy = new byte[10][SHARD_BYTES];
        SplittableRandom random = new SplittableRandom(1);
        for (byte[] shard : data) random.nextBytes(shard);
        ReedSolomon code = ReedSolomon.of(ShardRatio.DEFAULT);
        run.eachRound(() -> {
            rate(run, "memory copy", () -> {
                for (int i = 0; i < data.length; i++) System.arraycopy(data[i], 0, copy[i], 0, SHARD_BYTES);
            });
            rate(run, "parity for 10 data shards", () -> code.encode(data, output, SHARD_BYTES))
                    .atLeast(2);
            rate(
                            run,
                            "four lost shards rebuilt",
                            () -> code.compute(LAST_TEN_SHARDS, data, FIRST_FOUR_SHARDS, output, SHARD_BYTES))
                    .atLeast(1);
        });

        Disk disk = RealDisk.create();
        Path directory = Files.createDirectory(run.workspace().resolve("data"));
        OpenedStore opened = run.workspace().own(OpenedStore.open(disk, directory, Ticker.system()));
        Volume volume = opened.create(1);
        byte[] content = new byte[FILE_BYTES];
        for (int key = 1; key <= FILES; key++) {
            random.nextBytes(content);
            AppendResult stored =
                    volume.append(OpenedStore.draft(key, ByteBuffer.wrap(content)), Durability.PROCESS_DEATH);
            if (!(stored instanceof AppendResult.Stored)) throw new IOException("append failed: " + stored);
        }
        volume.markReadOnly(false, false);
        run.eachRound(() -> {
            Path scratch = run.workspace().resolve("copy");
            run.time(
                    "1 GiB read, 1.4 GiB written",
                    () -> copy(disk, volume.files().dat(), scratch));
            Files.delete(scratch);
            run.time("1 GiB encoded", () -> opened.store().shards().encode(volume, ShardRatio.DEFAULT, () -> false))
                    .relativeTo("1 GiB read, 1.4 GiB written")
                    .atMost(1.5);
            opened.store().shards().remove(volume.files().name(), -1);
        });
    }

    /** Records the rate at which data bytes, not parity bytes, are processed. */
    private static Figure rate(Run run, String name, Runnable pass) throws Exception {
        double seconds = Run.seconds(() -> {
            for (int i = 0; i < PASSES; i++) pass.run();
        });
        return run.record(name, Unit.GB_PER_SECOND, 10.0 * PASSES * SHARD_BYTES / seconds / 1e9);
    }

    private static void copy(Disk disk, Path from, Path to) throws IOException {
        ByteBuffer window = ByteBuffer.allocateDirect(FILE_BYTES);
        try (DiskFile source = disk.open(from, Disk.Open.READ);
                DiskFile target = disk.open(to, Disk.Open.CREATE_NEW)) {
            long written = 0;
            for (long at = 0; source.read(window.clear(), at) > 0; at += FILE_BYTES) {
                for (window.flip(); written < (at + window.limit()) * WRITE_AMPLIFICATION; written += window.limit())
                    target.write(window.rewind(), written);
            }
            target.sync();
        }
    }
}
