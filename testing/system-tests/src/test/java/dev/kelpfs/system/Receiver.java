package dev.kelpfs.system;

import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A webhook receiver for filer change notifications. It rejects every third request as if overloaded, and always fails
 * for one path.
 */
final class Receiver implements AutoCloseable {
    static final String POISON_PATH = "/told/unbearable";
    private static final Pattern KEY = Pattern.compile("\"key\":\"([^\"]*)\"");

    private final HttpServer server;
    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private final AtomicInteger requests = new AtomicInteger();

    Receiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            Matcher key = KEY.matcher(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            String path = key.find() ? key.group(1) : "";
            int status = path.equals(POISON_PATH) ? 500 : requests.incrementAndGet() % 3 == 0 ? 503 : 200;
            if (status == 200) keys.add(path);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
    }

    /** Writes the webhook configuration for a server that will be started in this directory. */
    void configureWebhook(TestDirectory directory) throws IOException {
        writeWebhookConfig(directory, server.getAddress().getPort());
    }

    static void writeWebhookConfig(TestDirectory directory, int port) throws IOException {
        Files.writeString(directory.resolve("notification.toml"), """
                [notification.webhook]
                enabled = true
                endpoint = "http://127.0.0.1:%d/"
                """.formatted(port));
    }

    void awaitAll(String... paths) throws InterruptedException {
        Await.until("all changes are received", Await.MAX_TIMEOUT, () -> keys.containsAll(Set.of(paths)));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
