package dev.kelpfs.core.tls;

import dev.kelpfs.core.Interrupts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends requests to services outside the cluster. Thread-safe. */
public final class HttpCalls {
    private HttpCalls() {}

    /**
     * Sends a request and waits for the whole response. Unlike {@link HttpClient#send}, the timeout also covers the
     * body, so a server that stalls after its headers cannot block the caller.
     *
     * @param body must complete only once it has received the whole body
     * @throws HttpTimeoutException if the response is not complete in time
     * @throws InterruptedIOException if the thread is interrupted; its interrupt status stays set
     */
    public static <T> HttpResponse<T> send(
            HttpClient client, HttpRequest.Builder request, HttpResponse.BodyHandler<T> body, Duration timeout)
            throws IOException {
        CompletableFuture<HttpResponse<T>> response =
                client.sendAsync(request.timeout(timeout).build(), body);
        try {
            return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new HttpTimeoutException("request timed out");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("request was interrupted");
        } finally {
            response.cancel(true);
        }
    }
}
