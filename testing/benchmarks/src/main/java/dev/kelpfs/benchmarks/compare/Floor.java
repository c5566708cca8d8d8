package dev.kelpfs.benchmarks.compare;

import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.core.Hashes;
import dev.kelpfs.core.Md5;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** Measures the work that no server can avoid for a signed PUT with a checksum: the digests and the copies. */
final class Floor {
    private static final int PIECE_BYTES = 64 << 10;
    private static final int PIECES = 2048;
    private static final double GIBIBYTES = (double) PIECE_BYTES * PIECES / (1 << 30);

    private Floor() {}

    /** Returns the CPU seconds per GiB of each step. */
    static Map<String, Double> measure(Path directory) throws Exception {
        byte[] piece = new byte[PIECE_BYTES];
        MessageDigest sha256 = Hashes.sha256();
        MessageDigest md5 = Md5.start();
        CRC32 crc32 = new CRC32();
        CRC32C crc32c = new CRC32C();
        Map<String, Double> steps = new LinkedHashMap<>();
        steps.put("MD5, for the ETag", cost(() -> repeat(() -> md5.update(piece))));
        steps.put("SHA-256, for the signature", cost(() -> repeat(() -> sha256.update(piece))));
        steps.put(
                "CRC-32 and CRC-32C, for the client and the disk",
                cost(() -> repeat(() -> {
                    crc32.update(piece);
                    crc32c.update(piece);
                })));
        steps.put("receiving from a socket", cost(Floor::receive));
        steps.put("writing and syncing a file", cost(() -> write(directory.resolve("floor"))));
        return steps;
    }

    /** Returns the lowest CPU time of the calling thread in three runs, the first of which compiles the code. */
    private static double cost(Run.Step work) throws Exception {
        long lowest = Long.MAX_VALUE;
        for (int run = 0; run < 3; run++) {
            long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            work.run();
            lowest = Math.min(lowest, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start);
        }
        return lowest / 1e9 / GIBIBYTES;
    }

    private static void repeat(Run.Step step) throws Exception {
        for (int i = 0; i < PIECES; i++) step.run();
    }

    private static void receive() throws Exception {
        try (ServerSocketChannel listener =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel client = SocketChannel.open(listener.getLocalAddress());
                SocketChannel server = listener.accept()) {
            FutureTask<Void> sender = new FutureTask<>(() -> {
                try (client) {
                    ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);
                    repeat(() -> client.write(piece.clear()));
                }
                return null;
            });
            Thread.ofPlatform().start(sender);
            ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);
            while (server.read(piece) >= 0) piece.clear();
            sender.get();
        }
    }

    private static void write(Path path) throws Exception {
        try (FileChannel file = FileChannel.open(
                path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);
            repeat(() -> file.write(piece.clear()));
            file.force(false);
        }
    }
}
