package dev.kelpfs.volume;

import static dev.kelpfs.volume.RunningServer.header;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests more concurrent image requests than fit in the image memory budget. */
@ExtendWith(TestDirectories.class)
class ManyImagesIT {
    private static final String FILE = "/3,01637037d6";
    private static final int WIDTH = 2000;
    private static final int HEIGHT = 1500;
    /** Crops off only the first column. The result is large because noise is incompressible. */
    private static final String LARGE = FILE + ".png?crop_x1=1&crop_x2=" + WIDTH + "&crop_y2=" + HEIGHT;

    private static final String SMALL = FILE + ".png?width=20";

    private static RunningServer start(TestDirectory directory, long imageMemoryBytes, Duration timeout)
            throws Exception {
        RunningServer server = RunningServer.start(
                directory.path(),
                config -> config.with(VolumeServerConfig.DOWNLOAD_WAIT, timeout)
                        .with(VolumeServerConfig.IMAGE_MEMORY_BYTES, imageMemoryBytes)
                        .with(VolumeServerConfig.BACKGROUND_SCRUB_BYTES_PER_SECOND, 0L));
        server.allocate(3);
        assertThat(server.put(FILE, noise()).statusCode()).isEqualTo(201);
        return server;
    }

    private static byte[] noise() throws IOException {
        BufferedImage image = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
        Random random = new Random(7);
        for (int i = 0; i < WIDTH * HEIGHT; i++) image.setRGB(i % WIDTH, i / WIDTH, random.nextInt());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ImageIO.write(image, "png", out);
        return out.toByteArray();
    }

    @Test
    void servesAllRequestsSequentially(TestDirectory directory) throws Exception {
        try (RunningServer server = start(directory, 40_000_000, Await.MAX_TIMEOUT);
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<HttpResponse<byte[]>>> responses = new ArrayList<>();
            for (int i = 0; i < 8; i++) responses.add(clients.submit(() -> server.get(SMALL)));
            for (Future<HttpResponse<byte[]>> response : responses) {
                assertThat(response.get(60, TimeUnit.SECONDS).statusCode()).isEqualTo(200);
            }
        }
    }

    @Test
    void slowClientHoldsMemoryUntilDisconnect(TestDirectory directory) throws Exception {
        try (RunningServer server = start(directory, 97_000_000, Duration.ofSeconds(2))) {
            try (Socket slow = new Socket()) {
                slow.setReceiveBufferSize(16 << 10);
                slow.connect(new InetSocketAddress("127.0.0.1", server.address().httpPort()));
                String request = "GET " + LARGE + " HTTP/1.1\r\nHost: x\r\n\r\n";
                slow.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                assertThat(slow.getInputStream().read()).isEqualTo('H');

                HttpResponse<byte[]> rejected = server.get(LARGE);
                assertThat(rejected.statusCode()).isEqualTo(503);
                assertThat(header(rejected, "Retry-After")).isEqualTo("1");
                assertThat(server.get(SMALL).statusCode())
                        .as("a smaller image still fits")
                        .isEqualTo(200);
            }
            Await.until(
                    "the memory reservation is released",
                    Await.MAX_TIMEOUT,
                    () -> server.get(LARGE).statusCode() == 200);
        }
    }
}
