package dev.kelpfs.volume;

import static dev.kelpfs.volume.RunningServer.header;
import static dev.kelpfs.volume.RunningServer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.volume.heartbeat.FakeMaster;
import dev.kelpfs.volume.location.ReadMode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests throttling when in-flight uploads or downloads exceed their limits. */
@ExtendWith(TestDirectories.class)
class ThrottleIT {
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    /** Longer than any test, so that a slow reader is never dropped while other requests are served. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

    private static final String FILE = "/3,01637037d6";

    @Test
    void uploadsWaitAboveTheLimit(TestDirectory directory) throws Exception {
        try (RunningServer server = start(directory, 1000, 0)) {
            server.allocate(3);
            byte[] data = Seed.announced("uploads").bytes(2000);
            try (Socket slow = uploadSlowly(server, data)) {
                assertThat(text(server.put("/3,02637037d6", data))).startsWith("{\"error\":");
                assertThat(server.put("/3,03637037d6?type=replicate", data).statusCode())
                        .isEqualTo(201);
                slow.getOutputStream().write(data);
                assertThat(new String(slow.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1))
                        .contains(" 201 ");
            }
            // The slow upload counts against the limit until its response is being sent.
            Await.until(
                    "uploads resume",
                    TIMEOUT,
                    () -> server.put("/3,02637037d6", data).statusCode() == 201);
            assertThat(server.get(FILE).body()).isEqualTo(data);
        }
    }

    @Test
    void readsWaitAboveTheLimit(TestDirectory directory) throws Exception {
        try (RunningServer server = start(directory, 0, 1000)) {
            server.allocate(3);
            byte[] large = Seed.announced("reads").bytes(30_000_000);
            server.put(FILE, large);
            server.put("/3,02637037d6", new byte[] {1, 2, 3});
            try (Socket slow = readSlowly(server)) {
                assertThat(slow.getInputStream().readAllBytes()).hasSizeGreaterThan(large.length);
            }
            HttpResponse<byte[]> after = Await.value("reads resume", TIMEOUT, () -> {
                HttpResponse<byte[]> response = server.get("/3,02637037d6");
                return response.statusCode() == 200 ? Optional.of(response) : Optional.empty();
            });
            assertThat(after.body()).containsExactly(1, 2, 3);
        }
    }

    @Test
    void readsAboveTheLimitAreForwardedToAnotherReplica(TestDirectory directory) throws Exception {
        ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
        RpcRuntime runtime = RpcRuntime.start(1, handlers);
        byte[] large = Seed.announced("copies").bytes(30_000_000);
        try (FakeMaster master = FakeMaster.start(runtime, 0, FakeMaster.accepting(1L << 30));
                RunningServer proxying = start(directory, "fetching", master, ReadMode.PROXY);
                RunningServer redirecting = start(directory, "sending", master, ReadMode.REDIRECT)) {
            fill(proxying, large);
            fill(redirecting, large);
            try (Socket one = readSlowly(proxying);
                    Socket two = readSlowly(redirecting)) {
                try (RunningServer other = start(directory, "other", master, ReadMode.LOCAL)) {
                    fill(other, large);
                    master.setVolumeLocations(other.address().http());
                    assertThat(proxying.get("/3,02637037d6").body()).containsExactly(1, 2, 3);
                    assertThat(proxying.get("/3,02637037d6", "Range", "bytes=1-1")
                                    .body())
                            .containsExactly(2);
                    HttpResponse<byte[]> redirect = redirecting.get("/3,02637037d6?collection=c");
                    assertThat(redirect.statusCode()).isEqualTo(301);
                    assertThat(header(redirect, "Location"))
                            .isEqualTo("http://" + other.address().http() + "/3,02637037d6?collection=c&proxied=true");
                    assertThat(proxying.get("/3,02637037d7").statusCode())
                            .as("the other replica reports a cookie mismatch")
                            .isEqualTo(404);
                    assertThat(proxying.get("/3,09637037d6").statusCode())
                            .as("a read of a missing file is not throttled")
                            .isEqualTo(404);
                    assertThat(proxying.get("/x,01637037d6").statusCode()).isEqualTo(400);
                }
                assertThat(proxying.get("/3,02637037d6").statusCode())
                        .as("no other replica is available")
                        .isEqualTo(429);
                assertThat(one.getInputStream().readAllBytes()).hasSizeGreaterThan(large.length);
                assertThat(two.getInputStream().readAllBytes()).hasSizeGreaterThan(large.length);
            }
        } finally {
            runtime.close();
            handlers.shutdownNow();
        }
    }

    /** Starts an upload and withholds its body until another upload has been rejected. */
    private static Socket uploadSlowly(RunningServer server, byte[] data) throws Exception {
        return Await.value("another upload is rejected", TIMEOUT, () -> {
            Socket slow = connect(server);
            slow.getOutputStream()
                    .write(("PUT " + FILE + " HTTP/1.1\r\nHost: x\r\nContent-Length: " + data.length
                                    + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.ISO_8859_1));
            // On a busy machine the other upload may win the race and take so long that the slow one is rejected. In
            // that case, retry both.
            while (slow.getInputStream().available() == 0) {
                Ticker.system().sleep(Duration.ofMillis(100));
                // Use a separate key, because this upload may succeed.
                if (server.put("/3,04637037d6", data).statusCode() == 429) return Optional.of(slow);
            }
            slow.close();
            return Optional.empty();
        });
    }

    private static void fill(RunningServer server, byte[] large) throws Exception {
        server.allocate(3, "002", "");
        assertThat(server.put(FILE + "?type=replicate", large).statusCode()).isEqualTo(201);
        assertThat(server.put("/3,02637037d6?type=replicate", new byte[] {1, 2, 3})
                        .statusCode())
                .isEqualTo(201);
    }

    private static RunningServer start(TestDirectory directory, String name, FakeMaster master, ReadMode mode)
            throws IOException {
        return RunningServer.start(
                Files.createDirectories(directory.resolve(name)),
                config -> limited(config, 0, 1000)
                        .with(VolumeServerConfig.MASTERS, List.of(master.address()))
                        .with(VolumeServerConfig.READ_MODE, mode));
    }

    /** Requests the large file without consuming the response, and waits until another read is throttled. */
    private static Socket readSlowly(RunningServer server) throws Exception {
        Socket slow = connect(server);
        slow.getOutputStream()
                .write(("GET " + FILE + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
                        .getBytes(StandardCharsets.ISO_8859_1));
        Await.until(
                "another read is rejected",
                TIMEOUT,
                () -> server.get("/3,02637037d6?proxied=true").statusCode() == 429);
        return slow;
    }

    private static Socket connect(RunningServer server) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(16 << 10);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.connect(new InetSocketAddress("127.0.0.1", server.address().httpPort()));
        return socket;
    }

    private static RunningServer start(TestDirectory directory, long uploads, long downloads) throws IOException {
        return RunningServer.start(directory.path(), config -> limited(config, uploads, downloads));
    }

    private static VolumeServerConfig limited(VolumeServerConfig config, long uploads, long downloads) {
        Duration timeout = Duration.ofMillis(200);
        return config.with(VolumeServerConfig.CONCURRENT_UPLOAD_BYTES, uploads)
                .with(VolumeServerConfig.CONCURRENT_DOWNLOAD_BYTES, downloads)
                .with(VolumeServerConfig.UPLOAD_WAIT, timeout)
                .with(VolumeServerConfig.DOWNLOAD_WAIT, timeout)
                .with(VolumeServerConfig.IDLE_TIMEOUT, IDLE_TIMEOUT)
                .with(VolumeServerConfig.BACKGROUND_SCRUB_BYTES_PER_SECOND, 0L);
    }
}
