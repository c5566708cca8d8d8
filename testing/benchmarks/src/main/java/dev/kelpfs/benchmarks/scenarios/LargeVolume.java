package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Measures writing and opening a volume with many small needles. Each open runs in a new process, as after a server
 * restart.
 */
final class LargeVolume {
    private static final int ID = 1;
    private static final int DATA_BYTES = 16;
    /** Spacing between keys. In a real cluster, the keys in between are assigned to other volumes. */
    private static final int KEY_STEP = 7;
    /** One in this many needles is overwritten, and the same fraction is deleted. */
    private static final int CHANGE_ONE_IN = 100;

    /** The JVM flags with which the launcher starts a volume server. */
    private static final List<String> SERVER_FLAGS = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:+UseParallelGC",
            "-XX:ParallelGCThreads=2",
            "-XX:CompileThresholdScaling=2",
            "-XX:Tier4InvocationThreshold=3500",
            "-XX:Tier4MinInvocationThreshold=420",
            "-XX:Tier4CompileThreshold=10500",
            "-XX:InlineSmallCode=500",
            "-XX:FreqInlineSize=60",
            "-Xms32m",
            "-Xmx512m",
            "-XX:MaxNewSize=20m",
            "-Dslf4j.internal.verbosity=ERROR");

    private final Path directory;
    private final Ticker ticker;

    LargeVolume(Path directory, Ticker ticker) {
        this.directory = directory;
        this.ticker = ticker;
    }

    /**
     * Writes the volume.
     *
     * @return appends per second
     */
    double fill(int needles) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        ByteBuffer data = ByteBuffer.allocateDirect(DATA_BYTES);
        try (OpenedStore store = OpenedStore.open(RealDisk.create(), directory, ticker)) {
            Volume volume = store.create(ID);
            long start = ticker.nanos();
            for (int i = 1; i <= needles; i++) OpenedStore.append(volume, key(i).bits(), data.putLong(0, i));
            double seconds = ticker.since(start).toNanos() / 1e9;
            for (int i = 0; i < needles / CHANGE_ONE_IN; i++) {
                OpenedStore.append(volume, key(random.nextInt(1, needles + 1)).bits(), data.putLong(0, -i));
                DeleteResult deleted =
                        volume.delete(key(random.nextInt(1, needles + 1)), Optional.empty(), Durability.PROCESS_DEATH);
                if (!(deleted instanceof DeleteResult.Deleted || deleted instanceof DeleteResult.NotFound)) {
                    throw new IllegalStateException("benchmark delete failed: " + deleted);
                }
            }
            return needles / seconds;
        }
    }

    private static NeedleKey key(int number) {
        return new NeedleKey((long) number * KEY_STEP);
    }

    /**
     * Opens the volume in a new process and verifies its content.
     *
     * @return the time taken to open it
     */
    Duration open(int needles) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(SERVER_FLAGS);
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                LargeVolume.class.getName(),
                directory.toString(),
                Integer.toString(needles)));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
        if (process.waitFor() != 0) throw new IOException("failed to open the large volume");
        // Log messages may come first.
        return Duration.ofNanos(Long.parseLong(output.lines().toList().getLast()));
    }

    /**
     * Opens a volume and prints the elapsed nanoseconds.
     *
     * @param args directory and number of needles
     */
    public static void main(String[] args) throws IOException {
        Ticker ticker = Ticker.system();
        long start = ticker.nanos();
        try (OpenedStore opened = OpenedStore.open(RealDisk.create(), Path.of(args[0]), ticker)) {
            Duration took = ticker.since(start);
            int needles = Integer.parseInt(args[1]);
            Volume volume = opened.store().volume(new VolumeId(ID)).orElseThrow();
            if (!volume.readOnly().isWritable())
                throw new IllegalStateException(volume.readOnly().toString());
            int live = 0;
            for (int i = 1; i <= needles; i++) {
                FindResult found = volume.find(key(i));
                if (found instanceof FindResult.Hit hit) {
                    hit.close();
                    live++;
                } else if (!(found instanceof FindResult.Deleted)) {
                    throw new IllegalStateException("needle " + i + " is missing: " + found);
                }
            }
            if (live < needles - needles / CHANGE_ONE_IN)
                throw new IllegalStateException("only " + live + " needles are live");
            System.out.println(took.toNanos());
        }
    }
}
