package dev.kelpfs.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Freezes one of a server's two disks while writes to it are in progress. */
@ExtendWith(TestDirectories.class)
class FrozenDiskIT {
    /** More on each disk than the server has event loops. */
    private static final int VOLUMES = 8;

    private static final byte[] CONTENT = {1, 2, 3};

    private final AtomicInteger blockedWrites = new AtomicInteger();
    private volatile CompletableFuture<Void> thawed = CompletableFuture.completedFuture(null);

    @Test
    void otherDiskKeepsServing(TestDirectory frozen, TestDirectory healthy) throws Exception {
        Disk disk = new ForwardingDisk(RealDisk.create()) {
            @Override
            public DiskFile open(Path path, Open mode) throws IOException {
                DiskFile file = super.open(path, mode);
                return path.startsWith(frozen.path()) && path.toString().endsWith(".dat")
                        ? new FreezingFile(file)
                        : file;
            }
        };
        List<DataDirectorySettings> directories = List.of(
                DataDirectorySettings.of(frozen.path()).withMaxVolumes(VOLUMES / 2),
                DataDirectorySettings.of(healthy.path()).withMaxVolumes(VOLUMES / 2));
        try (RunningServer server = RunningServer.start(
                        frozen.path(), config -> config.with(VolumeServerConfig.DIRECTORIES, directories), disk);
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.rangeClosed(1, VOLUMES).forEach(server::allocate);
            List<Future<HttpResponse<byte[]>>> blocked = new ArrayList<>();
            thawed = new CompletableFuture<>();
            try {
                for (int volume : volumesIn(frozen))
                    blocked.add(clients.submit(() -> server.put(path(volume), CONTENT)));
                Await.until(
                        "every write has reached the disk",
                        Await.MAX_TIMEOUT,
                        () -> blockedWrites.get() == VOLUMES / 2);
                for (int volume : volumesIn(healthy)) {
                    assertThat(server.put(path(volume), CONTENT).statusCode()).isEqualTo(201);
                    assertThat(server.get(path(volume)).body()).isEqualTo(CONTENT);
                }
            } finally {
                thawed.complete(null);
            }
            for (Future<HttpResponse<byte[]>> write : blocked)
                assertThat(write.get().statusCode()).isEqualTo(201);
            for (int volume : volumesIn(frozen)) {
                assertThat(server.get(path(volume)).body()).isEqualTo(CONTENT);
                assertThat(server.put(path(volume), CONTENT).statusCode())
                        .as("unchanged")
                        .isEqualTo(204);
                assertThat(server.put("/" + volume + ",01aaaaaaaa", CONTENT).statusCode())
                        .as("wrong cookie")
                        .isEqualTo(500);
            }
        }
    }

    private static int[] volumesIn(TestDirectory directory) {
        return IntStream.rangeClosed(1, VOLUMES)
                .filter(volume -> Files.exists(directory.resolve(volume + ".dat")))
                .toArray();
    }

    private static String path(int volume) {
        return "/" + volume + ",0101020304";
    }

    private final class FreezingFile extends ForwardingFile {
        FreezingFile(DiskFile file) {
            super(file);
        }

        @Override
        public void write(ByteBuffer[] sources, long offset) throws IOException {
            if (!thawed.isDone()) blockedWrites.incrementAndGet();
            thawed.join();
            super.write(sources, offset);
        }
    }
}
