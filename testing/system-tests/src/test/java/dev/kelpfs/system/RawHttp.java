package dev.kelpfs.system;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Sends raw bytes, for testing invalid requests. */
final class RawHttp implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_RESPONSE_BYTES = 64 * 1024;

    private final Socket socket;

    RawHttp(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.setTcpNoDelay(true);
    }

    void send(String text) throws IOException {
        send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    void send(byte[] bytes) throws IOException {
        OutputStream out = socket.getOutputStream();
        out.write(bytes);
        out.flush();
    }

    /** Closes the sending side; the server can still respond. */
    void finish() throws IOException {
        socket.shutdownOutput();
    }

    /** Returns whether there is unread response data. */
    boolean hasResponse() throws IOException {
        return socket.getInputStream().available() > 0;
    }

    /** Returns the first line of the response, or whatever was received before the connection closed. */
    String statusLine() throws IOException {
        InputStream in = socket.getInputStream();
        StringBuilder line = new StringBuilder();
        while (line.length() < MAX_RESPONSE_BYTES) {
            int b = in.read();
            if (b < 0 || b == '\n') return line.toString().trim();
            line.append((char) b);
        }
        return line.toString();
    }

    /** Closes the connection with a reset, like a killed client. */
    void abort() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
