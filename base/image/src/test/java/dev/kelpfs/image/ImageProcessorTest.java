package dev.kelpfs.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class ImageProcessorTest {
    private static final int WIDTH = 800;
    private static final int HEIGHT = 600;
    private static final ResizeRequest SMALL = new ResizeRequest(0, 0, 0, 0, 80, 0, ResizeRequest.Mode.EXACT);
    private static final ResizeRequest HALF =
            new ResizeRequest(0, 0, WIDTH, HEIGHT / 2, 0, 0, ResizeRequest.Mode.EXACT);

    private final byte[] photo = noise();

    /** Slightly more than the encoded photo plus its decoded pixels. */
    private final long memoryBytes = photo.length + WIDTH * HEIGHT * 8L + (300 << 10);

    private static byte[] noise() {
        BufferedImage image = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
        Random random = new Random(7);
        for (int i = 0; i < WIDTH * HEIGHT; i++) image.setRGB(i % WIDTH, i / WIDTH, random.nextInt());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "png", out);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return out.toByteArray();
    }

    private ImageProcessor.Source file() {
        return new ImageProcessor.Source(photo.length, photo::clone, () -> false);
    }

    @Test
    void concurrentRequestsStayWithinMemoryLimit() throws Exception {
        AtomicInteger held = new AtomicInteger();
        AtomicInteger peak = new AtomicInteger();
        ImageProcessor.Source counted = new ImageProcessor.Source(
                photo.length,
                () -> {
                    peak.accumulateAndGet(held.incrementAndGet(), Math::max);
                    return photo.clone();
                },
                () -> false);
        try (ImageProcessor processor = new ImageProcessor(memoryBytes, Await.MAX_TIMEOUT);
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<ImageProcessor.Result>> futures = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                futures.add(clients.submit(() -> {
                    ImageProcessor.Result outcome = processor.transform(counted, ImageFormat.PNG, SMALL);
                    held.decrementAndGet();
                    if (outcome instanceof ImageProcessor.Result.Changed changed)
                        changed.onClose().run();
                    return outcome;
                }));
            }
            for (Future<ImageProcessor.Result> result : futures) {
                assertThat(result.get(60, TimeUnit.SECONDS)).isInstanceOf(ImageProcessor.Result.Changed.class);
            }
        }
        assertThat((long) peak.get() * photo.length).as("files on the heap").isLessThanOrEqualTo(memoryBytes);
    }

    @Test
    void resultHoldsMemoryUntilSent() throws Exception {
        long capacity = 2 * memoryBytes;
        try (ImageProcessor processor = new ImageProcessor(capacity, Duration.ofMillis(50))) {
            List<ImageProcessor.Result.Changed> results = new ArrayList<>();
            ImageProcessor.Result last = processor.transform(file(), ImageFormat.PNG, HALF);
            while (last instanceof ImageProcessor.Result.Changed changed) {
                results.add(changed);
                assertThat(results.stream().mapToLong(one -> one.bytes().length).sum())
                        .isLessThan(capacity);
                last = processor.transform(file(), ImageFormat.PNG, HALF);
            }
            assertThat(last).isInstanceOf(ImageProcessor.Result.Busy.class);
            results.forEach(one -> one.onClose().run());
            assertThat(processor.transform(file(), ImageFormat.PNG, HALF))
                    .isInstanceOf(ImageProcessor.Result.Changed.class);
        }
    }

    @Test
    void readsOrientationFromJpegHeader() {
        byte[] start = {(byte) 0xff, (byte) 0xd8, (byte) 0xff, (byte) 0xdb, 0, 100, 1, 2, 3};
        assertThat(ImageProcessor.isRotated(withOrientation(start, 6))).isTrue();
        assertThat(ImageProcessor.isRotated(withOrientation(start, 1))).isFalse();
        assertThat(ImageProcessor.isRotated(start)).isFalse();
    }

    /** Inserts an EXIF segment after the first two bytes. */
    private static byte[] withOrientation(byte[] jpeg, int number) {
        byte[] exif = exif(number);
        ByteBuffer out = ByteBuffer.allocate(jpeg.length + exif.length + 10);
        out.put(jpeg, 0, 2).putShort((short) 0xffe1).putShort((short) (exif.length + 8));
        return out.put("Exif\0\0".getBytes(StandardCharsets.US_ASCII))
                .put(exif)
                .put(jpeg, 2, jpeg.length - 2)
                .array();
    }

    /** A TIFF directory with one entry. */
    private static byte[] exif(int number) {
        return ByteBuffer.allocate(26)
                .put("MM\0*".getBytes(StandardCharsets.US_ASCII))
                .putInt(8)
                .putShort((short) 1)
                .putShort((short) 0x112)
                .putShort((short) 3)
                .putInt(1)
                .putShort((short) number)
                .putShort((short) 0)
                .putInt(0)
                .array();
    }

    @Test
    void readsOrientationFromPngAndWebpChunks() {
        byte[] png = ByteBuffer.allocate(100)
                .putLong(0x89504e470d0a1a0aL)
                .putInt(3)
                .put("tEXt".getBytes(StandardCharsets.US_ASCII))
                .put(new byte[7])
                .putInt(26)
                .put("eXIf".getBytes(StandardCharsets.US_ASCII))
                .put(exif(6))
                .array();
        assertThat(Orientation.readExifValue(png)).isEqualTo(6);
        byte[] webp = ByteBuffer.allocate(100)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put("RIFF".getBytes(StandardCharsets.US_ASCII))
                .putInt(92)
                .put("WEBPVP8X".getBytes(StandardCharsets.US_ASCII))
                .putInt(9)
                .put(new byte[10])
                .put("EXIF".getBytes(StandardCharsets.US_ASCII))
                .putInt(26)
                .put(exif(8))
                .array();
        assertThat(Orientation.readExifValue(webp)).isEqualTo(8);
        assertThat(Orientation.readExifValue(Arrays.copyOf(webp, 50)))
                .as("truncated")
                .isEqualTo(1);
    }

    @Test
    void boundsQueue() throws Exception {
        CountDownLatch slowDisk = new CountDownLatch(1);
        Set<Thread> waiting = ConcurrentHashMap.newKeySet();
        ImageProcessor.Source slow = new ImageProcessor.Source(
                photo.length,
                () -> {
                    slowDisk.await();
                    return photo.clone();
                },
                () -> {
                    waiting.add(Thread.currentThread());
                    return false;
                });
        try (ImageProcessor processor = new ImageProcessor(memoryBytes, Await.MAX_TIMEOUT);
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < ImageProcessor.MAX_REQUESTS; i++) {
                clients.submit(() -> processor.transform(slow, ImageFormat.PNG, SMALL));
            }
            Await.until(
                    "all but the first request are waiting",
                    Await.MAX_TIMEOUT,
                    () -> waiting.size() == ImageProcessor.MAX_REQUESTS - 1);
            assertThat(processor.transform(file(), ImageFormat.PNG, SMALL))
                    .isInstanceOf(ImageProcessor.Result.Busy.class);
            clients.shutdownNow();
            slowDisk.countDown();
        }
    }
}
