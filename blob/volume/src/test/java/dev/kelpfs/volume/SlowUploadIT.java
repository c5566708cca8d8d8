package dev.kelpfs.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests clients that declare a large body but send little of it. */
@ExtendWith(TestDirectories.class)
class SlowUploadIT {
    private static final int MIB = 1 << 20;
    private static final int MAX_BUFFERED_BYTES = 64 * MIB;

    private RunningServer server;

    @BeforeEach
    void start(TestDirectory directory) throws IOException {
        server = RunningServer.start(
                directory.path(),
                config -> config.with(VolumeServerConfig.BODY_MEMORY_BYTES, 8L * MIB)
                        .with(VolumeServerConfig.BACKGROUND_SCRUB_BYTES_PER_SECOND, 0L));
        server.allocate(3);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void evictsSlowUploadWhenOthersWaitForMemory() throws Exception {
        byte[] file = new byte[3 * MIB];
        try (Socket slow = new Socket("127.0.0.1", server.address().httpPort())) {
            slow.getOutputStream()
                    .write(("PUT /3,0100000001 HTTP/1.1\r\nHost: x\r\nContent-Length: " + 5 * MIB + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            // Send enough to keep the reservation for most of a minute, however busy the test machine is.
            slow.getOutputStream().write(new byte[2 * MIB]);
            Await.until("upload memory is exhausted", Await.MAX_TIMEOUT, () -> put(file) == 503);
            server.advanceTicker(Duration.ofMinutes(2));
            CompletableFuture<Integer> other = CompletableFuture.supplyAsync(() -> put(file));
            Await.until("the slow upload is rejected", Await.MAX_TIMEOUT, () -> {
                slow.getOutputStream().write('!');
                return slow.getInputStream().available() > 0;
            });
            String rejection = new String(slow.getInputStream().readNBytes(1000), StandardCharsets.US_ASCII);
            assertThat(rejection)
                    .startsWith("HTTP/1.1 503 ")
                    .contains("Retry-After: 1")
                    .contains("in smaller pieces");
            assertThat(other.get()).isEqualTo(201);
        }
        assertThat(server.get("/3,0100000001").statusCode()).isEqualTo(404);
    }

    @Test
    void manySlowSmallUploadsAreLimited() throws Exception {
        int bytes = 64 << 10;
        List<Socket> slow = new ArrayList<>();
        try {
            // Fill the budget for concurrently buffered small bodies and the memory for larger uploads, then add a few
            // more.
            for (int i = 0; i < MAX_BUFFERED_BYTES / bytes + 8 * MIB / bytes + 50; i++) {
                Socket socket = new Socket("127.0.0.1", server.address().httpPort());
                slow.add(socket);
                socket.getOutputStream()
                        .write(("PUT /3," + Integer.toHexString(i + 1) + "00000001 HTTP/1.1\r\nHost: x\r\n"
                                        + "Content-Length: " + bytes + "\r\n\r\n!")
                                .getBytes(StandardCharsets.US_ASCII));
            }
            // The rejected upload is not always the last one, because the server reads from several connections
            // concurrently.
            Socket rejected = Await.value("one upload is rejected", Await.MAX_TIMEOUT, () -> {
                for (Socket socket : slow) if (socket.getInputStream().available() >= 13) return Optional.of(socket);
                return Optional.<Socket>empty();
            });
            assertThat(new String(rejected.getInputStream().readNBytes(13), StandardCharsets.US_ASCII))
                    .isEqualTo("HTTP/1.1 503 ");
            assertThat(server.put("/3,ffff00000001", new byte[1024]).statusCode())
                    .as("a small upload still succeeds")
                    .isEqualTo(201);
        } finally {
            for (Socket socket : slow) socket.close();
        }
    }

    private int put(byte[] file) {
        try {
            return server.put("/3,0200000001", file).statusCode();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
