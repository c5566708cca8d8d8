package dev.kelpfs.benchmarks.harness;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Compares writing and reading a large file through a mount, WebDAV and SFTP with the filer's HTTP API. */
final class MountedLargeFile {
    private static final int PIECE_BYTES = 64 << 20;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final double MAX_RATIO = 1 / 0.8;

    private final ComparedTimes times;
    private final Path directory;
    private final int pieces;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);

    /**
     * Creates the benchmark.
     *
     * @param directory contains two mounts, {@code writer} and {@code reader}
     * @param mebibytes the file size, a multiple of 64
     */
    MountedLargeFile(ComparedTimes times, Path directory, int mebibytes) {
        this.pieces = (int) (((long) mebibytes << 20) / PIECE_BYTES);
        this.times = times;
        this.directory = directory;
        new SplittableRandom(2).nextBytes(buffer);
        while (piece.hasRemaining()) piece.put(buffer);
        piece.flip();
    }

    /**
     * Runs all rounds.
     *
     * @param sftp a shell command that executes SFTP commands from standard input
     */
    void measure(InetSocketAddress filer, InetSocketAddress webdav, String sftp, int rounds)
            throws IOException, InterruptedException {
        ProtocolTimes up = new ProtocolTimes();
        ProtocolTimes down = new ProtocolTimes();
        write(directory.resolve("large"));
        for (int round = 0; round < rounds; round++) {
            System.out.println("large file: round " + (round + 1) + " of " + rounds);
            transfer(filer, "/large" + round, up.http, down.http);
            up.mount.add(times.time(() -> write(directory.resolve("writer/written"))));
            // Read through a different mount to bypass the kernel's cache.
            down.mount.add(times.time(() -> read(directory.resolve("reader/written"))));
            Files.delete(directory.resolve("writer/written"));
            transfer(webdav, "/dav" + round, up.webdav, down.webdav);
            up.sftp.add(times.run(directory, "echo put large | " + sftp));
            down.sftp.add(times.run(directory, "echo get large /dev/null | " + sftp));
        }
        up.report(pieces * (PIECE_BYTES >> 20) + " MiB by PUT", "written ");
        down.report(pieces * (PIECE_BYTES >> 20) + " MiB by GET", "read ");
    }

    /**
     * Uploads and downloads over a new connection, because the server closes one that sits idle while other protocols
     * are measured.
     */
    private void transfer(InetSocketAddress server, String path, List<Double> up, List<Double> down)
            throws IOException, InterruptedException {
        try (LargeTransfer http = new LargeTransfer(server)) {
            up.add(times.time(() -> http.put(path, piece, pieces)));
            down.add(times.time(() -> http.get(path)));
        }
    }

    private void write(Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            for (int i = 0; i < pieces * (PIECE_BYTES / BUFFER_BYTES); i++) out.write(buffer);
        }
    }

    private void read(Path file) throws IOException {
        byte[] into = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            long count = 0;
            for (int n = in.read(into); n >= 0; n = in.read(into)) count += n;
            if (count != (long) pieces * PIECE_BYTES) throw new IOException("short read: got " + count + " bytes");
        }
    }

    /** Transfer times in one direction, in seconds, by protocol. */
    private final class ProtocolTimes {
        final List<Double> http = new ArrayList<>();
        final List<Double> mount = new ArrayList<>();
        final List<Double> webdav = new ArrayList<>();
        final List<Double> sftp = new ArrayList<>();

        void report(String name, String verb) {
            times.baseline(name, http);
            times.compared(verb + "on the mount", mount, http, MAX_RATIO);
            times.compared(verb + "over WebDAV", webdav, http, MAX_RATIO);
            times.compared(verb + "over SFTP", sftp, http, MAX_RATIO);
        }
    }
}
