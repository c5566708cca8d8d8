package dev.kelpfs.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests small-file reads with a cold page cache, where every non-blocking read on an event loop misses. */
@ExtendWith(TestDirectories.class)
class ColdReadIT {
    private static final int FILES = 200;
    private static final int CLIENTS = 32;
    private static final int FILE_BYTES = 3000;

    private final Seed seed = Seed.announced("cold reads");
    private final CountDownLatch open = new CountDownLatch(1);
    private volatile boolean failing;
    private RunningServer server;
    private Path directory;

    @BeforeEach
    void start(TestDirectory fresh) throws IOException {
        directory = fresh.path();
        server = RunningServer.start(
                directory, UnaryOperator.identity(), new ForwardingDisk(RealDisk.create(), ColdFile::new));
        server.allocate(3);
    }

    @AfterEach
    void stop() throws IOException {
        open.countDown();
        server.close();
    }

    /** A file whose data reads block until the test releases them. */
    private final class ColdFile extends ForwardingFile {
        ColdFile(DiskFile below) {
            super(below);
        }

        @Override
        public int readNow(ByteBuffer target, long offset) {
            return WOULD_BLOCK;
        }

        @Override
        public int read(ByteBuffer target, long offset) throws IOException {
            if (target.remaining() >= FILE_BYTES) awaitOpen();
            if (failing) throw new IOException("no response from " + directory);
            return super.read(target, offset);
        }

        private void awaitOpen() throws IOException {
            try {
                if (!open.await(60, TimeUnit.SECONDS))
                    throw new IOException("timed out waiting for the test to unblock the disk");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
        }
    }

    private byte[] content(int file) {
        return seed.derive(file).bytes(FILE_BYTES + file);
    }

    private static String path(int file) {
        return "/3," + Integer.toHexString(file + 1) + "01020304";
    }

    @Test
    void concurrentReadersGetCorrectFiles() throws Exception {
        for (int file = 0; file < FILES; file++)
            assertThat(server.put(path(file), content(file)).statusCode()).isEqualTo(201);
        open.countDown();

        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
            List<Future<byte[]>> responses = new ArrayList<>();
            for (int file = 0; file < FILES; file++) {
                String path = path(file);
                responses.add(clients.submit(() -> server.get(path).body()));
            }
            for (int file = 0; file < FILES; file++) {
                assertThat(responses.get(file).get(60, TimeUnit.SECONDS))
                        .as(path(file))
                        .isEqualTo(content(file));
            }
        }
    }

    @Test
    void corruptFileDoesNotAffectRestOfBatch() throws Exception {
        for (int file = 0; file < 8; file++) server.put(path(file), content(file));
        corruptFile(3);
        open.countDown();

        try (ExecutorService clients = Executors.newFixedThreadPool(8)) {
            List<Future<Integer>> statuses = new ArrayList<>();
            for (int file = 0; file < 8; file++) {
                String path = path(file);
                statuses.add(clients.submit(() -> server.get(path).statusCode()));
            }
            for (int file = 0; file < 8; file++) {
                assertThat(statuses.get(file).get(60, TimeUnit.SECONDS))
                        .as(path(file))
                        .isEqualTo(file == 3 ? 500 : 200);
            }
        }
    }

    private void corruptFile(int file) throws IOException {
        try (RandomAccessFile data =
                new RandomAccessFile(directory.resolve("3.dat").toFile(), "rw")) {
            byte[] all = new byte[(int) data.length()];
            data.readFully(all);
            String text = new String(all, StandardCharsets.ISO_8859_1);
            int at = text.indexOf(new String(content(file), StandardCharsets.ISO_8859_1)) + FILE_BYTES / 2;
            data.seek(at);
            data.write(all[at] ^ 1);
        }
    }

    @Test
    void freesMemoryWhenClientDisconnectsMidRead() throws Exception {
        server.put(path(0), content(0));
        for (int i = 0; i < CLIENTS; i++) {
            try (Socket socket = new Socket("127.0.0.1", server.address().httpPort())) {
                socket.getOutputStream()
                        .write(("GET " + path(0) + " HTTP/1.1\r\nHost: x\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            }
        }
        open.countDown();

        assertThat(server.get(path(0)).body()).isEqualTo(content(0));
        // Closing waits for readers that still hold the volume's files, and leak detection catches unreleased buffers.
        assertThat(server.delete(path(0)).statusCode()).isEqualTo(202);
    }

    @Test
    void readErrorsAreNotReportedAsMissingFiles() throws Exception {
        server.put(path(0), content(0));
        open.countDown();
        failing = true;
        for (HttpResponse<byte[]> response : List.of(server.get(path(0)), server.delete(path(0)))) {
            assertThat(response.statusCode()).isEqualTo(500);
            assertThat(new String(response.body(), StandardCharsets.UTF_8))
                    .contains("could not read the file")
                    .doesNotContain(directory.toString());
        }
        failing = false;
        assertThat(server.get(path(0)).body()).isEqualTo(content(0));
        assertThat(server.delete(path(0)).statusCode()).isEqualTo(202);
    }
}
