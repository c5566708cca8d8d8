package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.admin.backup.SavedCluster;
import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.volume.VolumeCopyRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsToVolumeRequest;
import dev.kelpfs.wire.volume.VolumeMountRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Flips a bit and runs the commands that read or copy data. None may pass off corrupt data as intact. */
@ExtendWith(TestDirectories.class)
class CorruptCopiesIT {
    private static final int BYTES = 300_000;
    private static final int FLIPPED = 200_000;

    private final Seed seed = Seed.announced("corrupt copies");

    private record StoredFile(FileId chunk, byte[] content) {
        String volume() {
            return chunk.volume().toString();
        }

        BitFlip flipIn(List<Path> directories) throws IOException {
            BitFlip flip = BitFlip.find(directories, volume(), content, FLIPPED).getFirst();
            flip.apply();
            return flip;
        }
    }

    @Test
    void corruptionIsReportedAndFollowsMovedVolume(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            InProcessCluster.Node source = cluster.startServer("source", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                StoredFile file = store(filer, "/a/file");
                file.flipIn(List.of(source.data()));
                InProcessCluster.Node target = cluster.startServer("target", "r1");
                cluster.startStopped();

                // A volume must be movable off a failing disk, so the move succeeds, and the target lists the
                // corruption.
                ErasureCodingIT.shell(
                        cluster,
                        "lock; volume.move -volumeId=" + file.volume() + " -source=" + source.address() + " -target="
                                + target.address());
                assertThat(cluster.shell("cluster.check").out())
                        .contains("corrupt file /a/file: chunk " + file.chunk + " on " + target.address());
                HealthViews.assertAllReport(cluster, Check.CORRUPTION);
                target.stop();
                cluster.startStopped();
                Await.until(
                        "the corruption is listed after a restart",
                        Await.MAX_TIMEOUT,
                        () -> cluster.shell("cluster.check").out().contains("corrupt file /a/file"));

                for (String line : List.of(
                        "fs.cat /a/file",
                        "fs.verify /a",
                        "lock; ec.encode -force -ratio=" + BitFlip.RATIO + " -volumeId=" + file.volume())) {
                    InProcessCluster.ShellResult result = cluster.shell(line);
                    assertThat(result.succeeded()).as(line).isFalse();
                    assertThat(result.out() + result.err()).as(line).containsPattern("corrupt|checksum");
                }
                String master = "-master=" + cluster.masterAddress().withBothPorts();
                for (List<String> command : List.of(
                        List.of("filer.cat", "http://" + cluster.filer().withBothPorts() + "/a/file"),
                        List.of("download", master, "-dir=" + directory.resolve("downloads"), file.chunk.toString()),
                        List.of("backup", master, "-dir=/backup", "-volumeId=" + file.volume()))) {
                    FakeWorld world = new FakeWorld();
                    world.disk.createDirectories(Path.of("/backup"));
                    assertThat(world.run(command.toArray(String[]::new)))
                            .as("%s", command)
                            .isNotEqualTo(ExitCode.OK);
                    assertThat(world.out() + world.err()).as("%s", command).contains("corrupt");
                }
            }
        }
    }

    @Test
    void backupAndRestoreRejectCorruptFiles(TestDirectory directory, TestDirectory first, TestDirectory second)
            throws Exception {
        BackupDirectory backup = new BackupDirectory(directory.path());
        try (InProcessCluster old = new InProcessCluster(first);
                InProcessCluster next = new InProcessCluster(second)) {
            InProcessCluster.Node server = old.startServer("data", "r1");
            next.startServer("data", "r1");
            try (FilerClient from = BackupDirectory.connect(old);
                    FilerClient to = BackupDirectory.connect(next)) {
                StoredFile saved = store(from, "/saved");
                assertThat(backup.save(old, from).report().isComplete()).isTrue();
                // Add to the same volume, so that the next backup is incremental.
                FileChunk chunk = from.find("/saved").orElseThrow().getChunks(0);
                FileChunk added = from.data().copyTo("/added", chunk, saved.chunk.volume());
                from.append("/added", List.of(added));
                BitFlip flip = saved.flipIn(List.of(server.data()));
                for (int run = 0; run < 2; run++) {
                    BackupDirectory.Saved failed = backup.save(old, from);
                    assertThat(failed.report().isComplete()).as("run %d", run).isFalse();
                    assertThat(failed.problems()).anyMatch(problem -> problem.contains("corrupt"));
                }
                flip.undo();
                assertThat(backup.save(old, from).report().isComplete()).isTrue();

                Path volumes;
                try (SavedCluster opened = backup.open(old.channels())) {
                    volumes = opened.volumes().volumes().getFirst().dataDirectory();
                }
                saved.flipIn(List.of(volumes));
                assertThat(backup.restore(next, to, next.channels())).isFalse();
                assertThat(to.find("/saved")).as("nothing was restored").isEmpty();
            }
        }
    }

    @Test
    void keepsShardsUntilDecodedVolumeIsIntact(TestDirectory directory, TestDirectory copy) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            cluster.startServer("data", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                StoredFile file = store(filer, "/file");
                // Append another record, because opening a volume verifies the last one anyway.
                FileChunk small = filer.data().write("/last", new byte[1], 0, Placement.DEFAULT, false);
                filer.data().copyTo("/last", small, file.chunk.volume());
                ErasureCodingIT.shell(
                        cluster, "lock; ec.encode -force -ratio=" + BitFlip.RATIO + " -volumeId=" + file.volume());
                ErasureCodingIT.awaitShards(cluster, 3);
                file.flipIn(BitFlip.directories(cluster));

                String decode = "lock; ec.decode -volumeId=" + file.volume();
                assertThat(cluster.shell(decode).err()).contains("is corrupt, so nothing was decoded");
                // A backup replaces the corrupt shard with the parity shard.
                BackupDirectory backup = new BackupDirectory(copy.path());
                assertThat(backup.save(cluster, filer).report().isComplete()).isTrue();
                try (SavedCluster saved = backup.open(cluster.channels())) {
                    saved.volumes().findCorruptFiles(_ -> {});
                    assertThat(saved.volumes().has(file.chunk)).isTrue();
                }
                ErasureCodingIT.shell(cluster, "lock; ec.scrub");
                ErasureCodingIT.shell(cluster, decode);
                ErasureCodingIT.shell(cluster, "fs.verify /");
            }
        }
    }

    @Test
    void keepsIntactCopyWhenOthersAreCorrupt(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            InProcessCluster.Node first = cluster.startServer("first", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                StoredFile file = store(filer, "/file");
                InProcessCluster.Node second = cluster.startServer("second", "r1");
                String volume = " -volumeId=" + file.volume();
                String copy = "lock; volume.copy -source=" + first.address() + " -target=" + second.address() + volume;
                cluster.startStopped();
                ErasureCodingIT.shell(cluster, copy);
                ErasureCodingIT.shell(cluster, "lock; volume.mark -readonly -node=" + first.address() + volume);

                // No read or scrub has found this corruption yet.
                file.flipIn(List.of(first.data()));
                VolumeCopyRequest replace = VolumeCopyRequest.newBuilder()
                        .setVolumeId(file.chunk.volume().bits())
                        .setSourceDataNode(first.grpc().withBothPorts())
                        .build();
                assertThatThrownBy(() -> VolumeServerGrpc.newBlockingStub(
                                        cluster.channels().to(second.grpc()))
                                .volumeCopy(replace)
                                .forEachRemaining(_ -> {}))
                        .hasMessageContaining("intact here");
                ErasureCodingIT.shell(cluster, "lock; volume.delete -node=" + second.address() + volume);
                ErasureCodingIT.shell(cluster, "fs.verify /");

                // Nothing is appended to a replica whose last record is corrupt and is followed by unknown bytes.
                ErasureCodingIT.shell(cluster, copy);
                first.stop();
                Files.write(file.flipIn(List.of(first.data())).file(), new byte[8], StandardOpenOption.APPEND);
                cluster.startStopped();
                assertThat(cluster.shell("lock; volume.delete -node=" + second.address() + volume)
                                .err())
                        .contains("corrupt in the other replicas");
                ErasureCodingIT.shell(cluster, "lock; volume.delete -node=" + first.address() + volume);
                ErasureCodingIT.shell(cluster, "fs.verify /");
            }
        }
    }

    @Test
    void resumedDecodeKeepsShardsIfVolumeIsCorrupt(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            InProcessCluster.Node server = cluster.startServer("data", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                StoredFile file = store(filer, "/file");
                ErasureCodingIT.shell(
                        cluster, "lock; ec.encode -force -ratio=" + BitFlip.RATIO + " -volumeId=" + file.volume());
                ErasureCodingIT.awaitShards(cluster, 3);

                // A decode is interrupted before it deletes the shards, and the new volume then becomes corrupt.
                int id = file.chunk.volume().bits();
                VolumeServerGrpc.VolumeServerBlockingStub stub =
                        VolumeServerGrpc.newBlockingStub(cluster.channels().to(server.grpc()));
                stub.volumeEcShardsToVolume(VolumeEcShardsToVolumeRequest.newBuilder()
                        .setVolumeId(id)
                        .build());
                stub.volumeMount(VolumeMountRequest.newBuilder().setVolumeId(id).build());
                Await.until(
                        "the master lists the volume",
                        Await.MAX_TIMEOUT,
                        () -> ClusterView.of(cluster.topology(), ShardRatios.DEFAULT)
                                .plain()
                                .containsKey(file.chunk.volume()));
                StoredRecord.find(List.of(server.data()), file.chunk)
                        .getFirst()
                        .flip(StoredRecord.Field.DATA, List.of())
                        .apply();

                assertThat(cluster.shell("lock; ec.decode -volumeId=" + file.volume())
                                .err())
                        .contains("not removing the shards");
            }
        }
    }

    private StoredFile store(FilerClient filer, String path) throws IOException {
        byte[] content = seed.bytes(BYTES);
        Entry entry = filer.data().store(path, new ByteArrayInputStream(content), Entry.getDefaultInstance());
        return new StoredFile(ChunkIds.of(entry.getChunks(0)).orElseThrow(), content);
    }
}
