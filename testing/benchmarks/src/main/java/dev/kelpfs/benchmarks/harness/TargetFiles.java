package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.core.FileId;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;

/**
 * Writes lists of file ids for the load generator. Ids are shuffled within large windows, so that consecutive requests
 * hit different volumes and keys, as they would with many users.
 */
final class TargetFiles {
    private static final int IDS_PER_ASSIGN = 250;
    private static final int ASSIGNS_PER_WINDOW = 32;
    private static final int STORING_THREADS = 32;

    private final HttpFiles http;
    private final InetSocketAddress master;
    private final String parameters;
    private final RandomGenerator random;

    TargetFiles(HttpFiles http, InetSocketAddress master, RandomGenerator random) {
        this(http, master, "", random);
    }

    /**
     * Creates an instance.
     *
     * @param parameters extra assign parameters, each with a leading ampersand
     */
    TargetFiles(HttpFiles http, InetSocketAddress master, String parameters, RandomGenerator random) {
        this.parameters = parameters;
        this.http = http;
        this.master = master;
        this.random = random;
    }

    /** Assigns at least {@code count} new file ids and writes them to the list file. */
    void writeFresh(Path file, int count) throws IOException, InterruptedException {
        try (BufferedWriter out = Files.newBufferedWriter(file, StandardCharsets.US_ASCII)) {
            for (int written = 0; written < count; ) {
                List<FileId> window = new ArrayList<>();
                for (int i = 0; i < ASSIGNS_PER_WINDOW; i++) {
                    window.addAll(
                            http.assign(master, IDS_PER_ASSIGN, parameters).ids());
                }
                Collections.shuffle(window, random);
                for (FileId id : window) out.append('/').append(id.toString()).append('\n');
                written += window.size();
            }
        }
    }

    /** Stores {@code count} files with identical content, using one assign request each, and writes their ids. */
    void store(Path file, int count, byte[] content) throws IOException, InterruptedException {
        store(file, count, "application/octet-stream", content);
    }

    /** Like {@link #store(Path, int, byte[])}, but with a media type. */
    void store(Path file, int count, String type, byte[] content) throws IOException, InterruptedException {
        List<FileId> stored = Collections.synchronizedList(new ArrayList<>(count));
        try (ExecutorService threads = Executors.newFixedThreadPool(STORING_THREADS)) {
            List<Future<?>> parts = new ArrayList<>();
            for (int t = 0; t < STORING_THREADS; t++) {
                int share = count * (t + 1) / STORING_THREADS - count * t / STORING_THREADS;
                parts.add(threads.submit(() -> {
                    for (int i = 0; i < share; i++) {
                        HttpFiles.Range range = http.assign(master, 1, parameters);
                        http.store(range.url(), range.first(), type, content);
                        stored.add(range.first());
                    }
                    return null;
                }));
            }
            for (Future<?> part : parts) part.get();
        } catch (ExecutionException e) {
            Throwable cause = requireNonNull(e.getCause());
            throw new IOException("failed to store the files to read: " + cause.getMessage(), cause);
        }
        Collections.shuffle(stored, random);
        Files.write(file, stored.stream().map(id -> "/" + id).toList(), StandardCharsets.US_ASCII);
    }
}
