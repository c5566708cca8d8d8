package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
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

/** Compares {@code AtomicRenameEntry} on a directory with many files and on an empty one. */
final class FilerRenames {
    private static final int THREADS = 64;
    private static final int WARM_UP = 200;
    private static final double MAX_RATIO = 5;
    private static final int FILE_MODE = 0644;

    private final Ticker ticker;
    private final int files;
    private final int rounds;

    FilerRenames(Ticker ticker, int files, int rounds) {
        this.ticker = ticker;
        this.files = files;
        this.rounds = rounds;
    }

    void measure(InetSocketAddress filer, MarkdownTable table) throws IOException, InterruptedException {
        ServerAddress address = ServerAddress.parse(HttpFiles.hostPort(filer));
        try (FilerClient client = FilerClient.connect(FilerClientOptions.of(address))) {
            System.out.println("renames: creating " + files + " files");
            create(client, "/", "empty", EntryMode.DIRECTORY | EntryMode.SEARCHABLE | FILE_MODE);
            fill(client);
            for (int i = 0; i < WARM_UP; i++) rename(client, "empty", i);
            List<Double> empty = new ArrayList<>();
            List<Double> full = new ArrayList<>();
            for (int i = 0; i < rounds; i++) {
                empty.add(rename(client, "empty", WARM_UP + i));
                full.add(rename(client, "full", i));
                // This write blocks until followers have seen every file's new path, so that the wait is not charged to
                // the next rename.
                create(client, "/full-" + (i + 1), "last", FILE_MODE);
            }
            double ratio = Medians.of(full, millis -> millis) / Medians.of(empty, millis -> millis);
            table.row("rename of an empty directory", text("%.2f ms", Medians.of(empty, millis -> millis)), "", "", "");
            table.row(
                    String.format(Locale.ROOT, "rename of a directory with %,d files", files),
                    text("%.2f ms", Medians.of(full, millis -> millis)),
                    text("%.1f times as long", ratio),
                    "at most 5" + (ratio > MAX_RATIO ? " MISSED" : ""),
                    "");
        }
    }

    /** Renames a directory and returns the elapsed milliseconds. */
    private double rename(FilerClient client, String name, int number) throws FilerException {
        long start = ticker.nanos();
        client.rename("/" + name + (number == 0 ? "" : "-" + number), "/" + name + "-" + (number + 1));
        return ticker.since(start).toNanos() / 1e6;
    }

    private void fill(FilerClient client) throws IOException, InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Future<?>> parts = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                int first = thread;
                parts.add(threads.submit(() -> {
                    for (int i = first; i < files; i += THREADS) create(client, "/full", "file-" + i, FILE_MODE);
                    return null;
                }));
            }
            for (Future<?> part : parts) part.get();
        } catch (ExecutionException e) {
            throw new IOException("failed to create the files to rename", e.getCause());
        }
    }

    private static void create(FilerClient client, String directory, String name, int mode) throws FilerException {
        client.create(CreateEntryRequest.newBuilder()
                .setDirectory(directory)
                .setEntry(Entry.newBuilder()
                        .setName(name)
                        .setIsDirectory((mode & EntryMode.DIRECTORY) != 0)
                        .setAttributes(FuseAttributes.newBuilder().setFileMode(mode)))
                .build());
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
