package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code weed admin} as a separate process, with a logged-in client. Not thread-safe. */
final class ConsolePages implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern NEXT = Pattern.compile("rel=\"next\" href=\"([^\"]+)\"");

    private final HttpClient client = HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .followRedirects(Redirect.NORMAL)
            .build();
    private final Ticker ticker = Ticker.system();
    private final PortPair port;
    private final ManagedProcess process;

    private ConsolePages(PortPair port, ManagedProcess process) {
        this.port = port;
        this.process = process;
    }

    static ConsolePages start(S3Servers servers, Path weed, TestDirectory directory) throws InterruptedException {
        PortPair port = PortPair.reserve();
        ManagedProcess process = ManagedProcess.start(ProcessPlan.of(
                        "admin",
                        directory.path(),
                        List.of(
                                weed.toString(),
                                "admin",
                                "-master=" + HttpFiles.hostPort(servers.master()),
                                "-port=" + port.http(),
                                "-s3=http://" + HttpFiles.hostPort(servers.gateway()),
                                "-dataDir=" + directory.resolve("admin")))
                .withEnvironment("AWS_ACCESS_KEY_ID", S3Servers.ACCESS_KEY)
                .withEnvironment("AWS_SECRET_ACCESS_KEY", S3Servers.SECRET_KEY));
        ConsolePages started = new ConsolePages(port, process);
        boolean isUp = false;
        try {
            process.awaitUntil(
                    "the console responds",
                    STARTUP_TIMEOUT,
                    () -> started.get("login").statusCode() == 200);
            isUp = true;
            return started;
        } finally {
            if (!isUp) started.close();
        }
    }

    ManagedProcess process() {
        return process;
    }

    private URI address(String page) {
        return URI.create("http://" + HOST + ":" + port.http() + "/" + page);
    }

    void logIn() throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(address("login"))
                .header("Origin", "http://" + HOST + ":" + port.http())
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("key=" + S3Servers.ACCESS_KEY + "&secret=" + S3Servers.SECRET_KEY))
                .build();
        HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
        if (!response.body().contains("Log out"))
            throw new IOException("the console rejected the access key: " + response.body());
    }

    private HttpResponse<String> get(String page) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(address(page)).build(), BodyHandlers.ofString());
    }

    /** Returns the time to load the whole page, in milliseconds. */
    double millis(String page) throws IOException, InterruptedException {
        long startNanos = ticker.nanos();
        HttpResponse<String> response = get(page);
        double millis = ticker.since(startNanos).toNanos() / 1e6;
        if (response.statusCode() == 200) return millis;
        throw new IOException("page " + page + " returned " + response.statusCode() + ": " + response.body());
    }

    /** Returns the target of the page's "Next" link. */
    String next(String page) throws IOException, InterruptedException {
        Matcher link = NEXT.matcher(get(page).body());
        if (!link.find()) throw new IOException("page " + page + " has no Next link");
        return link.group(1).replace("&amp;", "&");
    }

    @Override
    public void close() {
        client.close();
        process.close();
        port.close();
    }
}
