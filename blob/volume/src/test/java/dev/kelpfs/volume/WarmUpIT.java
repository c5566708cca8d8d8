package dev.kelpfs.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the warm-up requests that a server sends to itself after startup. */
@ExtendWith(TestDirectories.class)
class WarmUpIT {
    /** Fewer writes than the warm-up always performs, however slow the machine is. */
    private static final int WRITES = 60;

    private final AtomicInteger writes = new AtomicInteger();

    @Test
    void warmUpWritesLeaveNoTrace(TestDirectory directory) throws Exception {
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.createFile(Files.createDirectory(data.resolve(".warm-up")).resolve("left by a killed server"));
        try (RunningServer server = RunningServer.start(
                data,
                config -> config.with(VolumeServerConfig.WARMS_UP, true)
                        .withListeners(Listeners.ephemeral("127.0.0.1").withMetrics(0)),
                new ForwardingDisk(RealDisk.create(), CountingFile::new))) {
            Await.until("files are stored", Await.MAX_TIMEOUT, () -> writes.get() >= WRITES);

            assertThat(namesIn(data)).doesNotContain(".warm-up");
            byte[] metrics = server.send(server.server().port("metrics").orElseThrow(), "GET", "/metrics", new byte[0])
                    .body();
            assertThat(new String(metrics, StandardCharsets.UTF_8))
                    .contains("SeaweedFS_volumeServer_")
                    .doesNotContain("SeaweedFS_volumeServer_request_total{")
                    .doesNotContain("SeaweedFS_volumeServer_volumes{");
        }
        assertThat(namesIn(data)).doesNotContain(".warm-up").noneMatch(name -> name.endsWith(".dat"));
    }

    @Test
    void skipsWarmUpUnderClientLoad(TestDirectory directory) throws Exception {
        AtomicBoolean polled = new AtomicBoolean();
        AtomicBoolean served = new AtomicBoolean();
        StoreEnvironment environment = new StoreEnvironment(
                RealDisk.create(), InstantSource.system(), Ticker.system(), RandomGenerator.of("L64X128MixRandom"));
        LongSupplier clientRequests = () -> {
            polled.set(true);
            return 1_000;
        };
        try (WarmUp warmUp = new WarmUp(environment, clientRequests, (store, socket) -> {
            served.set(true);
            throw new IOException("not expected");
        })) {
            warmUp.start(directory.resolve("."));
            Await.until("the client request count is checked", Await.MAX_TIMEOUT, polled::get);
        }
        assertThat(served).isFalse();
    }

    private static List<String> namesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private final class CountingFile extends ForwardingFile {
        CountingFile(DiskFile file) {
            super(file);
        }

        @Override
        public void write(ByteBuffer[] sources, long offset) throws IOException {
            writes.incrementAndGet();
            super.write(sources, offset);
        }
    }
}
