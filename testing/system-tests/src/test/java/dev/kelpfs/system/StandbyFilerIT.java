package dev.kelpfs.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.RedisServer;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.Signal;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs two filers with S3 gateways on one database, and moves the database from one to the other and back. */
@ExtendWith(TestDirectories.class)
class StandbyFilerIT {
    @Test
    void gatewaysServeThroughPauseAndFailback(TestDirectory directory, TestDirectory data) throws Exception {
        try (RedisServer redis = RedisServer.start(data.path());
                HttpFiles http = new HttpFiles();
                WeedServer server = new WeedServer(directory, http).start()) {
            Files.writeString(
                    directory.resolve("filer.toml"),
                    "[redis2]\nenabled = true\naddress = \"" + redis.address() + "\"\n");
            try (Node first = new Node("first", directory, server, http)) {
                first.awaitPut("/photos", "");
                first.awaitPut("/photos/key", "old");
                try (Node second = new Node("second", directory, server, http)) {
                    second.awaitPut("/photos/standby", "forwarded");

                    first.process.signal(Signal.STOP);
                    second.awaitPut("/photos/key", "new");
                    first.process.signal(Signal.CONT);
                    assertThat(first.awaitGet("/photos/key")).isEqualTo("new");
                    first.process.awaitLine(Pattern.compile("returning to standby"), WeedServer.START_TIMEOUT);

                    assertThat(second.process.stop(WeedServer.STOP_TIMEOUT)).isZero();
                }
                first.awaitPut("/photos/key", "newest");
                assertThat(first.awaitGet("/photos/standby")).isEqualTo("forwarded");
            }
        }
    }

    private static final class Node implements AutoCloseable {
        private final PortPair filer = PortPair.reserve();
        private final PortPair s3 = PortPair.reserve();
        private final HttpFiles http;
        private final ManagedProcess process;

        Node(String name, TestDirectory directory, WeedServer server, HttpFiles http) {
            this.http = http;
            this.process = ManagedProcess.start(WeedLauncher.plan(
                    name,
                    directory.path(),
                    List.of(
                            "filer",
                            "-ip=127.0.0.1",
                            "-port=" + filer.http(),
                            "-master=" + server.master(),
                            "-s3",
                            "-s3.port=" + s3.http())));
        }

        private String url(String path) {
            return "127.0.0.1:" + s3.http() + path;
        }

        void awaitPut(String path, String content) throws InterruptedException {
            HttpRequest.Builder request =
                    http.request(url(path)).PUT(HttpRequest.BodyPublishers.ofByteArray(content.getBytes(UTF_8)));
            process.awaitUntil(
                    path + " is stored",
                    WeedServer.START_TIMEOUT,
                    () -> http.send(request).status() == 200);
        }

        /** Returns the content of the first successful read. */
        String awaitGet(String path) throws InterruptedException {
            FullResponse[] last = new FullResponse[1];
            process.awaitUntil(path + " is read", WeedServer.START_TIMEOUT, () -> {
                last[0] = http.get(url(path));
                return last[0].status() == 200;
            });
            return last[0].text();
        }

        @Override
        public void close() {
            process.close();
            filer.close();
            s3.close();
        }
    }
}
