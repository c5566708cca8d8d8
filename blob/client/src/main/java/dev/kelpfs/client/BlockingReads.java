package dev.kelpfs.client;

import dev.kelpfs.client.VolumeServerClient.Response;
import dev.kelpfs.core.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads large file ranges over blocking plaintext sockets, directly into the caller's array. The {@code java.net.http}
 * client hands off every 16 KiB buffer between threads, which halves throughput, or cuts it to a quarter before JIT
 * warm-up.
 *
 * <p>Not suitable for small reads: the JDK keeps only five idle connections per server, so concurrent readers would
 * constantly reconnect. Thread-safe.
 */
final class BlockingReads {
    static final int MIN_BYTES = 1 << 20;

    private static final Authenticator NO_CREDENTIALS = new Authenticator() {};
    private static final int FIRST_ERROR = 400;

    private BlockingReads() {}

    /**
     * Sends a GET request.
     *
     * @param request the request; its timeout applies to the start of the response
     * @param idleTimeout maximum gap while reading the body
     * @throws HttpTimeoutException if the response does not start in time
     */
    static Response get(HttpRequest request, Duration connectTimeout, Duration idleTimeout, BodyTimeout bodyTimeout)
            throws IOException {
        requireNoInterrupt();
        // The socket has one timeout for the whole response, so a stall is also detected before the response starts.
        Duration limit = request.timeout().orElse(idleTimeout);
        if (bodyTimeout.stall().compareTo(idleTimeout) < 0) limit = TimeLimit.shorter(limit, bodyTimeout.stall());
        HttpURLConnection connection = (HttpURLConnection) request.uri().toURL().openConnection();
        connection.setConnectTimeout(millis(TimeLimit.shorter(limit, connectTimeout)));
        connection.setReadTimeout(millis(limit));
        connection.setUseCaches(false);
        // Follow redirects, as small reads do, even if the host application has disabled them globally.
        connection.setInstanceFollowRedirects(true);
        // Override any default authenticator that the host application has installed for other servers.
        connection.setAuthenticator(NO_CREDENTIALS);
        connection.setRequestProperty("Accept", "*/*");
        request.headers().map().forEach((name, values) -> connection.setRequestProperty(name, values.get(0)));
        try {
            int status = connection.getResponseCode();
            InputStream body = status < FIRST_ERROR ? connection.getInputStream() : connection.getErrorStream();
            HttpHeaders headers = headers(connection);
            long length = headers.firstValueAsLong("Content-Length").orElse(-1);
            InputStream checked = body == null
                    ? InputStream.nullInputStream()
                    : new Body(body, length, limit, bodyTimeout.of(headers, idleTimeout), bodyTimeout.onExpiry());
            return new Response(request, status, headers, checked);
        } catch (SocketTimeoutException e) {
            HttpTimeoutException timeout = new HttpTimeoutException("no response within " + limit.toMillis() + " ms");
            timeout.initCause(e);
            throw timeout;
        }
    }

    private static HttpHeaders headers(HttpURLConnection connection) {
        Map<String, List<String>> headers = new HashMap<>(connection.getHeaderFields());
        // The null key holds the status line.
        headers.remove(null);
        return HttpHeaders.of(headers, (name, value) -> true);
    }

    /** Converts a timeout to milliseconds, at least 1 because 0 would mean no timeout. */
    private static int millis(Duration limit) {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, limit.toMillis()));
    }

    /**
     * Throws if the thread has been interrupted. The check must be explicit, because blocking sockets ignore
     * interrupts.
     */
    private static void requireNoInterrupt() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("read was interrupted");
    }

    /**
     * A body stream that detects truncation, which {@link HttpURLConnection} treats as a normal EOF. The socket's read
     * timeout is still the response timeout, so timed-out reads are retried until the idle timeout has elapsed.
     */
    static final class Body extends BulkInputStream {
        private final InputStream in;
        private final Duration socketTimeout;
        private final Duration idleTimeout;
        private final Runnable onTimeout;
        /** Remaining bytes, or -1 if the length is unknown. */
        private long remaining;

        private boolean closed;

        Body(InputStream in, long length, Duration socketTimeout, Duration idleTimeout, Runnable onTimeout) {
            this.onTimeout = onTimeout;
            this.in = in;
            this.remaining = length;
            this.socketTimeout = socketTimeout;
            this.idleTimeout = idleTimeout;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (length == 0) return 0;
            if (closed) throw new IOException("the response was closed before it was read");
            int count = receive(to, offset, length);
            if (count < 0 && remaining > 0)
                throw new IOException("the response is truncated: " + remaining + " bytes missing");
            if (count > 0 && remaining >= 0) remaining -= count;
            return count;
        }

        private int receive(byte[] to, int offset, int length) throws IOException {
            Duration waited = Duration.ZERO;
            while (true) {
                requireNoInterrupt();
                try {
                    return in.read(to, offset, length);
                } catch (SocketTimeoutException e) {
                    waited = waited.plus(socketTimeout);
                    // Without a length the body uses chunked encoding, whose reader cannot resume after a timeout.
                    boolean expired = remaining < 0 || waited.compareTo(idleTimeout) >= 0;
                    if (!expired) continue;
                    onTimeout.run();
                    throw new IOException("no data received for " + waited.toMillis() + " ms", e);
                }
            }
        }

        @Override
        public int available() throws IOException {
            return closed ? 0 : in.available();
        }

        @Override
        public void close() throws IOException {
            closed = true;
            in.close();
        }
    }
}
