package dev.kelpfs.benchmarks.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.benchmarks.compare.S3Connection.Body;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/** Sends the requests of one row to a deployment, and checks the length of each response. */
final class S3Load {
    private static final int MAX_FAILURES = 100;
    private static final int FILL_ATTEMPTS = 3;

    private final Deployment deployment;
    private final Row row;
    private final Body body;

    /** The result of a run: the operations that succeeded and failed, and its duration. */
    record Outcome(long done, long failed, double seconds) {}

    S3Load(Deployment deployment, Row row) {
        this.deployment = deployment;
        this.row = row;
        byte[] content = new byte[row.bytes()];
        new SplittableRandom(1).nextBytes(content);
        this.body = Body.of(content);
    }

    /** Stores the objects that a reading row needs. */
    void fill() throws Exception {
        for (int attempt = 0; attempt < FILL_ATTEMPTS; attempt++) {
            if (run(Row.Operation.PUT, number -> number < row.objects()).failed == 0) return;
        }
        throw new IOException("failed to store the objects for " + row.title());
    }

    Outcome run(int seconds) throws Exception {
        long start = Ticker.system().nanos();
        return run(row.operation(), _ -> Run.secondsSince(start) < seconds);
    }

    private Outcome run(Row.Operation operation, LongPredicate continues) throws Exception {
        AtomicLong next = new AtomicLong();
        AtomicLong done = new AtomicLong();
        AtomicLong failed = new AtomicLong();
        List<Callable<Void>> clients = new ArrayList<>();
        for (int i = 0; i < row.connections(); i++) {
            int client = i;
            clients.add(() -> {
                while (failed.get() < MAX_FAILURES) {
                    try (S3Connection connection = deployment.connect(client)) {
                        for (long number = next.getAndIncrement();
                                continues.test(number);
                                number = next.getAndIncrement()) {
                            perform(connection, operation, number);
                            done.incrementAndGet();
                        }
                        break;
                    } catch (IOException e) {
                        if (failed.incrementAndGet() == 1) System.out.println("  failed: " + e);
                    }
                }
                return null;
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(row.connections())) {
            double seconds = Run.seconds(() -> {
                for (Future<Void> client : threads.invokeAll(clients)) client.get();
            });
            return new Outcome(done.get(), failed.get(), seconds);
        }
    }

    private void perform(S3Connection connection, Row.Operation operation, long number) throws IOException {
        String path = Deployment.BUCKET + "/" + row.bytes() + "/" + name(number % row.objects());
        switch (operation) {
            case PUT -> connection.send("PUT", path, body, Map.of("x-amz-checksum-crc32", body.crc32()));
            case MULTIPART -> uploadInParts(connection, path);
            case GET ->
                expect(row.bytes(), connection.send("GET", path, Body.EMPTY).bytes(), "bytes");
            case LIST -> {
                String prefix = row.bytes() + "%2F";
                String query = "?list-type=2&prefix=" + prefix + "&start-after=" + prefix
                        + name(number % (row.objects() - Row.PAGE_KEYS));
                String page = connection
                        .send("GET", Deployment.BUCKET + query, Body.EMPTY)
                        .text();
                expect(Row.PAGE_KEYS, Long.parseLong(element(page, "KeyCount")), "keys");
            }
        }
    }

    private void uploadInParts(S3Connection connection, String path) throws IOException {
        String created = connection.send("POST", path + "?uploads=", Body.EMPTY).text();
        String id = "uploadId=" + URLEncoder.encode(element(created, "UploadId"), UTF_8);
        StringBuilder parts = new StringBuilder("<CompleteMultipartUpload>");
        for (int part = 1; part <= Row.PARTS; part++) {
            String etag = connection
                    .send("PUT", path + "?partNumber=" + part + "&" + id, body)
                    .etag();
            parts.append("<Part><PartNumber>" + part + "</PartNumber><ETag>" + etag + "</ETag></Part>");
        }
        Body list = Body.of((parts + "</CompleteMultipartUpload>").getBytes(UTF_8));
        // A completion can fail after its status has been sent.
        element(connection.send("POST", path + "?" + id, list).text(), "ETag");
    }

    private static String name(long number) {
        return Long.toString(10_000_000 + number);
    }

    private static String element(String xml, String name) throws IOException {
        int start = xml.indexOf("<" + name + ">");
        if (start < 0) throw new IOException("expected " + name + " in " + xml);
        return xml.substring(start + name.length() + 2, xml.indexOf("</", start));
    }

    private static void expect(long expected, long actual, String unit) throws IOException {
        if (actual != expected) throw new IOException("expected " + expected + " " + unit + ", got " + actual);
    }
}
