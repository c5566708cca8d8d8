package dev.kelpfs.benchmarks.compare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.core.token.S3Signer;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.CRC32;
import javax.net.SocketFactory;

/** A keep-alive connection that signs requests as the SDKs do, at little cost in CPU time. Not thread-safe. */
final class S3Connection implements Closeable {
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final String host;
    private final S3Signer signer;
    private final byte[] buffer = new byte[128 << 10];

    /** A body with its digests, which are computed once so that the client leaves the CPU to the server. */
    record Body(byte[] bytes, String sha256, String crc32) {
        static final Body EMPTY = of(new byte[0]);

        static Body of(byte[] bytes) {
            CRC32 crc = new CRC32();
            crc.update(bytes);
            byte[] sum = ByteBuffer.allocate(Integer.BYTES)
                    .putInt((int) crc.getValue())
                    .array();
            return new Body(bytes, S3Signer.hash(bytes), Base64.getEncoder().encodeToString(sum));
        }
    }

    /**
     * A successful response.
     *
     * @param text the body if it is XML, and otherwise empty
     */
    record Response(long bytes, String etag, String text) {}

    S3Connection(SocketFactory sockets, InetSocketAddress server, S3Signer signer) throws IOException {
        this.socket = sockets.createSocket(server.getAddress(), server.getPort());
        this.host = HttpFiles.hostPort(server);
        this.signer = signer;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new BufferedInputStream(socket.getInputStream());
        out = new BufferedOutputStream(socket.getOutputStream());
    }

    Response send(String method, String target, Body body) throws IOException {
        return send(method, target, body, Map.of());
    }

    /** Sends a request, and fails unless it succeeds. */
    Response send(String method, String target, Body body, Map<String, String> extraHeaders) throws IOException {
        Map<String, String> signed = new HashMap<>(extraHeaders);
        signed.put("host", host);
        String head = method + " " + target + " HTTP/1.1\r\n"
                + signer.sign(method, target, signed, body.sha256).lines() + "content-length:" + body.bytes.length
                + "\r\n\r\n";
        out.write(head.getBytes(ISO_8859_1));
        out.write(body.bytes);
        out.flush();

        String status = line();
        Map<String, String> headers = new HashMap<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = line.indexOf(':');
            headers.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        OutputStream sink =
                headers.getOrDefault("content-type", "").contains("xml") ? text : OutputStream.nullOutputStream();
        long bytes = headers.containsKey("transfer-encoding")
                ? copyChunks(sink)
                : copy(Long.parseLong(headers.getOrDefault("content-length", "0")), sink);
        if (!status.startsWith("HTTP/1.1 2"))
            throw new IOException(method + " " + target + ": " + status + " " + text.toString(ISO_8859_1));
        return new Response(bytes, headers.getOrDefault("etag", ""), text.toString(ISO_8859_1));
    }

    private long copyChunks(OutputStream sink) throws IOException {
        long total = 0;
        long bytes;
        do {
            bytes = copy(Long.parseLong(line(), 16), sink);
            total += bytes;
            line();
        } while (bytes > 0);
        return total;
    }

    private long copy(long bytes, OutputStream sink) throws IOException {
        for (long left = bytes; left > 0; ) {
            int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (count < 0) throw new EOFException("the response ended " + left + " bytes early");
            sink.write(buffer, 0, count);
            left -= count;
        }
        return bytes;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) throw new EOFException("the server closed the connection");
            if (c != '\r') line.append((char) c);
        }
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
