package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Measures the memory use of a mount that has looked up many entries. */
final class MountedEntries {
    private static final int FILES_PER_DIRECTORY = 1000;
    private static final int CONNECTIONS = 64;
    private static final int FILE_MODE = 0644;
    private static final int MAX_MEGABYTES = 300;

    private MountedEntries() {}

    /**
     * Creates the entries.
     *
     * @param progress called once per thousand entries
     */
    static void create(InetSocketAddress filer, int names, Runnable progress) throws IOException, InterruptedException {
        System.out.println("entries: creating " + names);
        ServerAddress address = ServerAddress.parse(HttpFiles.hostPort(filer));
        try (FilerClient client = FilerClient.connect(FilerClientOptions.of(address));
                ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
            List<Future<?>> parts = new ArrayList<>();
            for (int thread = 0; thread < CONNECTIONS; thread++) {
                int first = thread;
                parts.add(threads.submit(() -> {
                    for (int i = first; i < names; i += CONNECTIONS) {
                        client.create(CreateEntryRequest.newBuilder()
                                .setDirectory("/names/d" + i / FILES_PER_DIRECTORY)
                                .setEntry(Entry.newBuilder()
                                        .setName("file" + i)
                                        .setAttributes(
                                                FuseAttributes.newBuilder().setFileMode(FILE_MODE)))
                                .build());
                        if (i % FILES_PER_DIRECTORY == 0) progress.run();
                    }
                    return null;
                }));
            }
            for (Future<?> part : parts) part.get();
        } catch (ExecutionException e) {
            throw new IOException("failed to create the entries", e.getCause());
        }
    }

    /**
     * Runs the measurement.
     *
     * @param mount a fresh mount that has not looked up anything yet
     */
    static void measure(MeasuredMount mount, int names, ComparedTimes times) throws IOException, InterruptedException {
        long before = mount.process().status().residentBytes();
        System.out.printf(
                "entries: scanned in %.0f s%n", times.run(mount.path(), "test $(du -a names | wc -l) -gt " + names));
        String label = String.format(Locale.ROOT, "mount memory after scanning %,d entries; initially ", names);
        times.megabytes(
                label + before / 1_000_000 + " MB", mount.process().status().residentBytes(), MAX_MEGABYTES);
    }
}
