package dev.kelpfs.benchmarks.scenarios;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.testkit.Seed;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A minimal HTTP client on one blocking connection, which discards what it reads so that the server is what limits the
 * rate. Not thread-safe; all instances share their buffers.
 */
final class LargeTransfer implements AutoCloseable {
    private static final int MIB = 1 << 20;
    private static final int MAX_HEAD_BYTES = 8 << 10;
    private static final Pattern HEAD = Pattern.compile("(?s)HTTP/1.1 (\\d{3}).*?\r\n\r\n");
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");
    private static final ByteBuffer WINDOW = ByteBuffer.allocateDirect(MIB);
    private static final ByteBuffer CONTENT =
            ByteBuffer.allocateDirect(MIB).put(new Seed(1).bytes(MIB)).flip();

    private final SocketChannel channel;
    private final String host;

    LargeTransfer(InetSocketAddress server) throws IOException {
        channel = SocketChannel.open(server);
        host = HttpFiles.hostPort(server);
    }

    /** Records the throughput of an upload. */
    static Figure put(Run run, String name, Endpoint server, String target, int mebibytes) throws Exception {
        try (LargeTransfer transfer = new LargeTransfer(server.address())) {
            return run.throughput(name, (long) mebibytes * MIB, () -> {
                transfer.sendHead(
                        "PUT",
                        target,
                        "Content-Type: " + HttpFiles.BINARY + "\r\nContent-Length: " + (long) mebibytes * MIB + "\r\n");
                writeContent(transfer.channel, mebibytes);
                transfer.receive(target);
            });
        }
    }

    /** Records the throughput of a download, which must have the given size. */
    static Figure get(Run run, String name, Endpoint server, String target, int mebibytes) throws Exception {
        long expected = (long) mebibytes * MIB;
        try (LargeTransfer transfer = new LargeTransfer(server.address())) {
            return run.throughput(name, expected, () -> {
                long received = transfer.get(target);
                if (received != expected) throw new IOException("expected " + expected + " bytes, got " + received);
            });
        }
    }

    /** Writes incompressible content. */
    static void writeContent(WritableByteChannel out, int mebibytes) throws IOException {
        for (int i = 0; i < mebibytes; i++) {
            for (CONTENT.rewind(); CONTENT.hasRemaining(); ) out.write(CONTENT);
        }
    }

    /** Returns the length of the response body. */
    long get(String target) throws IOException {
        sendHead("GET", target, "");
        return receive(target);
    }

    private void sendHead(String method, String target, String headers) throws IOException {
        ByteBuffer head =
                UTF_8.encode(method + " " + target + " HTTP/1.1\r\nHost: " + host + "\r\n" + headers + "\r\n");
        while (head.hasRemaining()) channel.write(head);
    }

    private long receive(String target) throws IOException {
        WINDOW.clear();
        Matcher head = HEAD.matcher("");
        while (!head.lookingAt()) {
            if (WINDOW.position() > MAX_HEAD_BYTES)
                throw new IOException(target + ": the response has no HTTP/1.1 header");
            read(target);
            head.reset(ISO_8859_1.decode(WINDOW.slice(0, Math.min(WINDOW.position(), MAX_HEAD_BYTES))));
        }
        if (!head.group(1).startsWith("2")) throw new IOException(target + " returned " + head.group(1));
        if (head.group(1).equals("204")) return 0;
        Matcher length = CONTENT_LENGTH.matcher(head.group());
        if (!length.find()) throw new IOException(target + ": the response has no Content-Length");

        long bytes = Long.parseLong(length.group(1));
        for (long received = (long) WINDOW.position() - head.end(); received < bytes; received += WINDOW.position()) {
            WINDOW.clear();
            read(target);
        }
        return bytes;
    }

    private void read(String target) throws IOException {
        if (channel.read(WINDOW) < 0) throw new EOFException(target + ": the server closed the connection");
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
