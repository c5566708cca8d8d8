package dev.kelpfs.benchmarks.harness;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Clients that have each sent one request and keep their connection open. Not thread-safe. */
final class IdleClients implements AutoCloseable {
    private static final int MAX_RESPONSE_BYTES = 64 << 10;

    private final List<SocketChannel> open = new ArrayList<>();

    /**
     * Opens the connections sequentially.
     *
     * @param target target of the GET request
     * @param bodyBytes length of the response body
     */
    static IdleClients open(InetSocketAddress server, int count, String target, int bodyBytes) throws IOException {
        IdleClients clients = new IdleClients();
        byte[] request = ("GET " + target + " HTTP/1.1\r\nHost: " + HttpFiles.hostPort(server) + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        try {
            for (int i = 0; i < count; i++) {
                SocketChannel channel = SocketChannel.open(server);
                clients.open.add(channel);
                for (ByteBuffer out = ByteBuffer.wrap(request); out.hasRemaining(); ) channel.write(out);
                read(channel, bodyBytes);
            }
            return clients;
        } catch (IOException e) {
            clients.close();
            throw e;
        }
    }

    int count() {
        return open.size();
    }

    private static void read(SocketChannel channel, int bodyBytes) throws IOException {
        ByteBuffer in = ByteBuffer.allocate(MAX_RESPONSE_BYTES);
        while (true) {
            if (channel.read(in) < 0) throw new EOFException("the server closed the connection");
            String received = new String(in.array(), 0, in.position(), StandardCharsets.ISO_8859_1);
            int end = received.indexOf("\r\n\r\n");
            if (end < 0) continue;
            if (!received.startsWith("HTTP/1.1 200")) throw new IOException("expected 200, got: " + received);
            if (received.length() >= end + 4 + bodyBytes) return;
        }
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel channel : open) channel.close();
    }
}
