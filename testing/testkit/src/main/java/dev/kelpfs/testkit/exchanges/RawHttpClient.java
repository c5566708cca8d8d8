package dev.kelpfs.testkit.exchanges;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Sends requests verbatim, one per connection, and reads responses without following redirects or decoding content. */
public final class RawHttpClient {
    private static final int TIMEOUT_MILLIS = 60_000;

    private RawHttpClient() {}

    /**
     * A raw response.
     *
     * @param headers headers by lowercase name; repeated headers are joined with commas
     */
    public record RawResponse(int status, Map<String, String> headers, byte[] body) {
        public String text() {
            return new String(body, UTF_8);
        }
    }

    /**
     * Sends a request and returns the response.
     *
     * @param address {@code host:port}
     */
    public static RawResponse send(
            String address, String method, String target, Map<String, String> headers, byte[] body) throws IOException {
        int colon = address.lastIndexOf(':');
        try (Socket socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)))) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            StringBuilder head = new StringBuilder(
                    method + " " + target + " HTTP/1.1\r\nHost: " + address + "\r\nConnection: close\r\n");
            headers.forEach((name, value) ->
                    head.append(name).append(": ").append(value).append("\r\n"));
            boolean hasLength = headers.keySet().stream()
                    .map(name -> name.toLowerCase(Locale.ROOT))
                    .anyMatch(name -> name.equals("content-length") || name.equals("transfer-encoding"));
            boolean needsLength = !hasLength && (body.length > 0 || method.equals("PUT") || method.equals("POST"));
            if (needsLength) head.append("Content-Length: ").append(body.length).append("\r\n");
            socket.getOutputStream().write(head.append("\r\n").toString().getBytes(ISO_8859_1));
            socket.getOutputStream().write(body);
            return read(socket.getInputStream(), method);
        }
    }

    private static RawResponse read(InputStream in, String method) throws IOException {
        int status = Integer.parseInt(line(in).split(" ")[1]);
        Map<String, String> headers = new TreeMap<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            int colon = line.indexOf(':');
            String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
            headers.merge(name, line.substring(colon + 1).strip(), (one, other) -> one + ", " + other);
        }
        if (status == 100) return read(in, method);
        boolean bodiless = method.equals("HEAD") || status == 204 || status == 304;
        return new RawResponse(status, headers, bodiless ? new byte[0] : body(in, headers));
    }

    private static byte[] body(InputStream in, Map<String, String> headers) throws IOException {
        if (!headers.getOrDefault("transfer-encoding", "").equals("chunked")) {
            String length = headers.getOrDefault("content-length", "");
            if (length.isEmpty()) return in.readAllBytes();
            byte[] body = in.readNBytes(Integer.parseInt(length));
            if (body.length < Integer.parseInt(length))
                throw new EOFException("truncated body: got " + body.length + " of " + length + " bytes");
            return body;
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int size = Integer.parseInt(line(in), 16); size > 0; size = Integer.parseInt(line(in), 16)) {
            body.write(in.readNBytes(size));
            line(in);
        }
        return body.toByteArray();
    }

    private static String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) throw new EOFException("response ended in the middle of a line");
            if (c != '\r') line.write(c);
        }
        return line.toString(ISO_8859_1);
    }
}
