package dev.kelpfs.volume;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Sends the requests for a {@link WarmUp}. In each round, every connection uploads a 1 KiB file and reads it back; half
 * of the connections use multipart forms. Not thread-safe, except for {@link #close}.
 */
final class WarmUpClient implements AutoCloseable {
    static final int CONNECTIONS = 8;

    private static final int FILE_BYTES = 1024;
    private static final int RESPONSE_BUFFER_BYTES = 8 << 10;
    private static final int STATUS_AT = "HTTP/1.1 ".length();
    private static final String BOUNDARY = "------------------------kelp-warm-up";
    private static final String FORM_START = "--" + BOUNDARY + "\r\n"
            + "Content-Disposition: form-data; name=\"file\"; filename=\"file.bin\"\r\n"
            + "Content-Type: application/octet-stream\r\n\r\n";
    private static final String FORM_END = "\r\n--" + BOUNDARY + "--\r\n";

    private final VolumeId volume;
    private final List<SocketChannel> connections = new ArrayList<>();
    private final byte[] raw;
    private final byte[] form;
    private final ByteBuffer response = ByteBuffer.allocateDirect(RESPONSE_BUFFER_BYTES);
    private int rounds;

    /** Opens the connections. */
    WarmUpClient(Path socket, VolumeId volume) throws IOException {
        this.volume = volume;
        // Random content is incompressible, so it is stored uncompressed.
        String content = randomLatin1(new Random(1));
        this.raw = upload("application/octet-stream", content);
        this.form = upload("multipart/form-data; boundary=" + BOUNDARY, FORM_START + content + FORM_END);
        try {
            for (int i = 0; i < CONNECTIONS; i++)
                connections.add(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private static String randomLatin1(Random random) {
        byte[] bytes = new byte[FILE_BYTES];
        random.nextBytes(bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Builds an upload's content headers and body. */
    private static byte[] upload(String type, String body) {
        return ("Content-Type: " + type + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the number of completed rounds. */
    int rounds() {
        return rounds;
    }

    /**
     * Runs the given number of additional rounds.
     *
     * @throws IOException if a request was rejected or the server closed the connections
     */
    void send(int moreRounds) throws IOException {
        for (int i = 0; i < moreRounds; i++) {
            for (int at = 0; at < CONNECTIONS; at++) request(at, "POST", at % 2 == 0 ? form : raw);
            awaitResponses();
            for (int at = 0; at < CONNECTIONS; at++) request(at, "GET", new byte[] {'\r', '\n'});
            awaitResponses();
            rounds++;
        }
    }

    private void request(int at, String method, byte[] rest) throws IOException {
        FileId id = new FileId(volume, new NeedleKey(1L + (long) rounds * CONNECTIONS + at), new Cookie(rounds));
        String head =
                method + " /" + id + " HTTP/1.1\r\nHost: localhost\r\nUser-Agent: kelp-warm-up\r\nAccept: */*\r\n";
        ByteBuffer request = ByteBuffer.allocate(head.length() + rest.length)
                .put(head.getBytes(StandardCharsets.ISO_8859_1))
                .put(rest)
                .flip();
        while (request.hasRemaining()) connections.get(at).write(request);
    }

    /**
     * Reads one response per connection. Responses are small enough to arrive in a single read; any remainder is
     * mistaken for the next response, which is harmless for a warm-up.
     */
    private void awaitResponses() throws IOException {
        for (SocketChannel connection : connections) {
            response.clear();
            if (connection.read(response) < 0) throw new EOFException("connection closed by the server");
            if (rounds == 0 && response.get(STATUS_AT) != '2') {
                throw new IOException("request rejected: " + StandardCharsets.ISO_8859_1.decode(response.flip()));
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel connection : connections) connection.close();
    }
}
