package dev.kelpfs.cli.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.core.Md5;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fake S3 service with a single bucket {@code b}, supporting just enough of the protocol for a mount. Until
 * {@link #disableFaults} is called, it fails the first request for each part of an object with 503 and drops the
 * connection midway through the second.
 */
final class FlakyStorage implements AutoCloseable {
    private static final Pattern PREFIX = Pattern.compile("(?:^|&)prefix=([^&]*)");
    private static final Pattern RANGE = Pattern.compile("bytes=(\\d+)-(\\d+)");
    private static final int TIMEOUT_SECONDS = 60;
    private static final String PAGE = """
            <?xml version="1.0" encoding="UTF-8"?>
            <%1$s xmlns="http://s3.amazonaws.com/doc/2006-03-01/">%2$s</%1$s>""";

    private static final String ITEM =
            "<Contents><Key>%s</Key><ETag>\"%s\"</ETag><Size>%d</Size><LastModified>%s</LastModified></Contents>";

    private record Stored(byte[] content, Instant time) {
        /** Returns an ETag of the usual length that is not a hex hash, since a service may return any value. */
        String etag() {
            return "v" + HexFormat.of().formatHex(Md5.of(content)).substring(1);
        }
    }

    private final Map<String, Stored> objects = new ConcurrentHashMap<>();
    private final Map<String, Stored> outdated = new ConcurrentHashMap<>();
    private final Map<String, Integer> requests = new ConcurrentHashMap<>();
    private final Set<String> forbidden = ConcurrentHashMap.newKeySet();
    private final Set<String> unlisted = ConcurrentHashMap.newKeySet();
    private final AtomicInteger reads = new AtomicInteger();
    private final CountDownLatch resumed = new CountDownLatch(1);
    private volatile boolean faultsDisabled;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;

    FlakyStorage(String key, byte[] content) throws IOException {
        store(key, content);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.setExecutor(threads);
        server.start();
    }

    /** Stores an object directly, without a request. */
    void store(String key, byte[] content) {
        store(key, content, Instant.now());
    }

    /**
     * Stores an object directly, with a given timestamp.
     *
     * @param time the reported last-modified time
     */
    void store(String key, byte[] content, Instant time) {
        objects.put(key, new Stored(content, time.truncatedTo(ChronoUnit.SECONDS)));
    }

    /** Makes listings describe an existing object by earlier content, as a listing that began before a write does. */
    void listAs(String key, byte[] content) {
        outdated.put(key, new Stored(content, Instant.EPOCH.plusSeconds(1)));
    }

    /** Leaves an object out of listings, as a listing that began before its creation does. */
    void unlist(String key) {
        unlisted.add(key);
    }

    /** Deletes an object directly, without a request. */
    void delete(String key) {
        objects.remove(key);
    }

    /** Stops injecting faults. */
    void disableFaults() {
        faultsDisabled = true;
    }

    Set<String> keys() {
        return Set.copyOf(objects.keySet());
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Unblocks reads beyond the start of an object, which wait until this is called. */
    void resume() {
        resumed.countDown();
    }

    /** Denies reads of an object, while still including it in listings. */
    void forbid(String key) {
        forbidden.add(key);
    }

    /** Returns the number of requests for object content. */
    int reads() {
        return reads.get();
    }

    boolean has(String key, byte[] content) {
        Stored object = objects.get(key);
        return object != null && Arrays.equals(object.content, content);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String method = exchange.getRequestMethod();
            if (path.equals("/")) {
                page(exchange, "ListAllMyBucketsResult", "<Buckets><Bucket><Name>b</Name></Bucket></Buckets>");
            } else if (path.matches("/b/?")) {
                StringBuilder list = new StringBuilder("<Name>b</Name><IsTruncated>false</IsTruncated>");
                Matcher prefix =
                        PREFIX.matcher(String.valueOf(exchange.getRequestURI().getQuery()));
                String start = prefix.find() ? prefix.group(1) : "";
                boolean hasDelimiter =
                        String.valueOf(exchange.getRequestURI().getQuery()).contains("delimiter=/");
                Set<String> common = new TreeSet<>();
                objects.forEach((key, current) -> {
                    if (!key.startsWith(start) || unlisted.contains(key)) return;
                    Stored object = outdated.getOrDefault(key, current);
                    int slash = hasDelimiter ? key.indexOf('/', start.length()) : -1;
                    if (slash >= 0) common.add(key.substring(0, slash + 1));
                    else list.append(ITEM.formatted(key, object.etag(), object.content.length, object.time));
                });
                common.forEach(each -> list.append("<CommonPrefixes><Prefix>" + each + "</Prefix></CommonPrefixes>"));
                page(exchange, "ListBucketResult", list.toString());
            } else if (method.equals("PUT")) {
                put(exchange, path.substring("/b/".length()));
            } else if (method.equals("DELETE")) {
                objects.remove(path.substring("/b/".length()));
                exchange.sendResponseHeaders(204, -1);
            } else {
                get(exchange, path.substring("/b/".length()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void page(HttpExchange exchange, String name, String content) throws IOException {
        byte[] page = PAGE.formatted(name, content).getBytes();
        exchange.sendResponseHeaders(200, page.length);
        exchange.getResponseBody().write(page);
    }

    /** Records a request and returns how many times it was made before. */
    private int previousAttempts(String what) {
        int previousAttempts = requests.merge(what, 1, Integer::sum) - 1;
        return faultsDisabled ? Integer.MAX_VALUE : previousAttempts;
    }

    private void put(HttpExchange exchange, String key) throws IOException {
        String source = exchange.getRequestHeaders().getFirst("x-amz-copy-source");
        if (source != null) {
            Stored copy = objects.get(source.substring(source.indexOf("b/") + 2));
            if (copy == null) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            store(key, copy.content);
            page(exchange, "CopyObjectResult", "<ETag>\"%s\"</ETag>".formatted(copy.etag()));
            return;
        }
        byte[] content = exchange.getRequestBody().readAllBytes();
        int previousAttempts = previousAttempts("PUT " + key);
        // Send no response, so the client cannot tell whether the object was stored.
        if (previousAttempts == 1) return;
        if (previousAttempts > 1) store(key, content);
        exchange.getResponseHeaders().set("ETag", "\"" + new Stored(content, Instant.EPOCH).etag() + "\"");
        exchange.sendResponseHeaders(previousAttempts == 0 ? 503 : 200, -1);
    }

    private void get(HttpExchange exchange, String key) throws IOException, InterruptedException {
        Stored object = objects.get(key);
        if (object == null || forbidden.contains(key)) {
            exchange.sendResponseHeaders(object == null ? 404 : 403, -1);
            return;
        }
        byte[] content = object.content;
        String tag = "\"" + object.etag() + "\"";
        if (!exchange.getRequestHeaders().getOrDefault("If-Match", List.of(tag)).contains(tag)) {
            exchange.sendResponseHeaders(412, -1);
            return;
        }
        exchange.getResponseHeaders().set("ETag", tag);
        exchange.getResponseHeaders()
                .set(
                        "Last-Modified",
                        DateTimeFormatter.RFC_1123_DATE_TIME.format(object.time.atOffset(ZoneOffset.UTC)));
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().set("Content-Length", String.valueOf(content.length));
            exchange.sendResponseHeaders(200, -1);
            return;
        }
        reads.incrementAndGet();
        String header = String.valueOf(exchange.getRequestHeaders().getFirst("Range"));
        Matcher range = RANGE.matcher(header);
        int from = range.matches() ? Integer.parseInt(range.group(1)) : 0;
        int to = range.matches() ? Math.min(content.length, Integer.parseInt(range.group(2)) + 1) : content.length;
        int previousAttempts = previousAttempts("GET " + key + " " + header);
        if (previousAttempts == 0) {
            exchange.sendResponseHeaders(503, -1);
            return;
        }
        if (from > 0 && !resumed.await(TIMEOUT_SECONDS, TimeUnit.SECONDS))
            throw new IOException("the start of the object was never read");
        exchange.getResponseHeaders().set("Content-Range", "bytes " + from + "-" + (to - 1) + "/" + content.length);
        exchange.sendResponseHeaders(206, to - from);
        OutputStream out = exchange.getResponseBody();
        out.write(content, from, previousAttempts == 1 ? (to - from) / 2 : to - from);
        out.flush();
    }

    @Override
    public void close() {
        resume();
        server.stop(0);
        threads.shutdownNow();
    }
}
