package dev.kelpfs.cli;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends the most common small requests often enough for the JVM to treat their code as hot, for
 * {@link AotCacheTraining}. The AOT cache stores the resulting profiles, so that servers can JIT-compile that code as
 * soon as their first requests arrive.
 */
final class AotTrainingLoad {
    /**
     * Number of requests per type. It exceeds the launcher's threshold of 7,000 calls for the optimizing compiler, with
     * a margin because compilation lags by a few seconds.
     */
    static final int REQUESTS = 12_000;
    /** Time limit per request type. A slow machine collects less profile data but still finishes. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(40);

    private static final int CONNECTIONS = 8;
    private static final String CONTENT = "x".repeat(1024);
    private static final String BINARY = "Content-Type: application/octet-stream\r\n";
    private static final String FORM =
            "Content-Type: multipart/form-data; boundary=------------------------8f1c2a3b4d5e6f70\r\n";
    private static final String FORM_BODY = "--------------------------8f1c2a3b4d5e6f70\r\n"
            + "Content-Disposition: form-data; name=\"file\"; filename=\"holiday.bin\"\r\nContent-Type: application/octet-stream\r\n\r\n"
            + CONTENT + "\r\n--------------------------8f1c2a3b4d5e6f70--\r\n";

    private AotTrainingLoad() {}

    /** One request on the sender's dedicated connection. Each request has a distinct number. */
    interface Request {
        boolean succeeds(TrainingConnection connection, int number) throws IOException;
    }

    /** Uploads and reads files by id. */
    static void useFiles(AotTrainingClient master) throws IOException, InterruptedException, ExecutionException {
        int port = master.volumePort();
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) ids.add(master.assign(REQUESTS / CONNECTIONS));
        int stored = repeat(port, REQUESTS, (volume, number) -> {
            String path = file(ids, number);
            return number % 4 == 0
                    ? volume.succeeds("PUT", path, BINARY, CONTENT)
                    : volume.succeeds("POST", path, FORM, FORM_BODY);
        });
        repeat(port, stored, (volume, number) -> volume.succeeds("GET", file(ids, number), "", ""));
    }

    /** Uploads and reads files by path on a filer. */
    static void usePaths(int port) throws InterruptedException, ExecutionException {
        int stored = repeat(port, REQUESTS, (server, number) -> server.succeeds("PUT", path(number), BINARY, CONTENT));
        repeat(port, stored, (server, number) -> server.succeeds("GET", path(number), "", ""));
    }

    private static String path(int number) {
        return "/training/" + number % 100 + "/" + number;
    }

    /**
     * Returns the file id path to use for the given request number.
     *
     * @param firstIds the first id of each assigned range of consecutive keys
     */
    private static String file(List<String> firstIds, int number) {
        String id = firstIds.get(number % CONNECTIONS);
        int comma = id.indexOf(',');
        int cookie = id.length() - 8;
        long key = HexFormat.fromHexDigitsToLong(id, comma + 1, cookie) + number / CONNECTIONS;
        return "/" + id.substring(0, comma + 1) + Long.toHexString(key) + id.substring(cookie);
    }

    /**
     * Sends requests numbered from 0 up to a limit, stopping early if time runs out.
     *
     * @return the lowest request number that was not sent, or the limit if all were sent
     * @throws IllegalStateException if too many requests failed for the profile to be useful
     */
    static int repeat(int port, int limit, Request request) throws InterruptedException, ExecutionException {
        Ticker ticker = Ticker.system();
        long start = ticker.nanos();
        AtomicInteger failures = new AtomicInteger();
        List<Future<Integer>> senders = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
            for (int i = 0; i < CONNECTIONS; i++) {
                int first = i;
                senders.add(threads.submit(() -> {
                    int number = first;
                    try (TrainingConnection connection = new TrainingConnection(port)) {
                        for (; number < limit && ticker.since(start).compareTo(TIME_LIMIT) < 0; number += CONNECTIONS) {
                            if (!request.succeeds(connection, number)) failures.incrementAndGet();
                        }
                    }
                    return number;
                }));
            }
            int done = limit;
            for (Future<Integer> sender : senders) done = Math.min(done, sender.get());
            if (failures.get() > done / 10)
                throw new IllegalStateException(failures + " of " + done + " requests failed");
            return done;
        }
    }
}
