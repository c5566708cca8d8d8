package dev.kelpfs.cli;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import javax.net.SocketFactory;

/** A keep-alive connection for {@link AotCacheTraining}. Supports fixed-length and chunked responses. */
final class TrainingConnection implements AutoCloseable {
    static final String HOST = "localhost";

    private final Socket socket;
    private final InputStream in;
    private String status = "";

    TrainingConnection(int port) throws IOException {
        this(SocketFactory.getDefault(), port);
    }

    TrainingConnection(SocketFactory sockets, int port) throws IOException {
        socket = sockets.createSocket(HOST, port);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
    }

    String call(String method, String path, String headers, String body) throws IOException {
        byte[] content = body.getBytes(StandardCharsets.ISO_8859_1);
        // Signed headers include the host.
        String host = headers.contains("host:") ? "" : "Host: " + HOST + "\r\n";
        String request = method + " " + path + " HTTP/1.1\r\n" + host + headers + "Content-Length: " + content.length
                + "\r\n\r\n" + body;
        socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
        int length = 0;
        boolean chunked = false;
        status = line();
        for (String line = line(); !line.isEmpty(); line = line()) {
            String header = line.toLowerCase(Locale.ROOT);
            if (header.startsWith("content-length:"))
                length = Integer.parseInt(header.substring(15).strip());
            if (header.startsWith("transfer-encoding:")) chunked = true;
        }
        return chunked ? chunks() : new String(in.readNBytes(length), StandardCharsets.ISO_8859_1);
    }

    /** Like {@link #call}, but returns whether the response status was 2xx. */
    boolean succeeds(String method, String path, String headers, String body) throws IOException {
        call(method, path, headers, body);
        return status.startsWith("HTTP/1.1 2");
    }

    private String chunks() throws IOException {
        StringBuilder text = new StringBuilder();
        for (int size = Integer.parseInt(line(), 16); size > 0; size = Integer.parseInt(line(), 16)) {
            text.append(new String(in.readNBytes(size), StandardCharsets.UTF_8));
            line();
        }
        line();
        return text.toString();
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) throw new IOException("the server closed the connection");
            if (c != '\r') line.append((char) c);
        }
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
