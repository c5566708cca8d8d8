package dev.kelpfs.migrate;

import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.IoErrorText;
import dev.kelpfs.core.Ticker;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/**
 * Sends signed requests to one S3 endpoint. Documents and headers pass through unparsed, because the SDK's models would
 * silently drop what they do not know, such as MinIO's lifecycle extensions. Thread-safe.
 */
public final class Endpoint implements AutoCloseable {
    private static final int ATTEMPTS = 5;
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofMillis(500), Duration.ofSeconds(10));
    private static final int MAX_DOCUMENT_BYTES = 32 << 20;

    private final URI url;
    private final String region;
    private final AwsCredentialsIdentity key;
    private final Ticker ticker;
    private final AwsV4HttpSigner signer = AwsV4HttpSigner.create();
    private final SdkHttpClient http;

    /**
     * Creates a client without connecting.
     *
     * @param url the scheme, host and port
     * @param timeout how long the server may be silent during an attempt
     * @param ticker times the waits between attempts
     */
    public Endpoint(URI url, String region, String accessKey, String secretKey, Duration timeout, Ticker ticker) {
        this.http = UrlConnectionHttpClient.builder()
                .connectionTimeout(timeout)
                .socketTimeout(timeout)
                .build();
        this.url = url;
        this.region = region;
        this.key = AwsCredentialsIdentity.create(accessKey, secretKey);
        this.ticker = ticker;
    }

    /** A response whose body has not been read yet. */
    record Reply(Map<String, String> headers, InputStream body) implements AutoCloseable {
        /** Returns a header by its lowercase name, or an empty string if it is absent. */
        String header(String name) {
            return headers.getOrDefault(name, "");
        }

        @Override
        public void close() throws IOException {
            body.close();
        }
    }

    /** An operation that may be repeated. */
    @FunctionalInterface
    interface Attempt<T> {
        T run() throws IOException;
    }

    String accessKey() {
        return key.accessKeyId();
    }

    /** Repeats an operation a few times, unless it is rejected for a lasting reason. */
    <T> T retrying(Attempt<T> attempt) throws IOException {
        for (int failures = 1; ; failures++) {
            try {
                return attempt.run();
            } catch (IOException e) {
                if (failures == ATTEMPTS || (e instanceof RejectedException rejected && !rejected.isTransient()))
                    throw e;
                Interrupts.sleep(ticker, BACKOFF.after(failures), "interrupted while waiting for " + url);
            }
        }
    }

    /** Sends a request with retries, and reads the response into memory. */
    Reply call(Call call) throws IOException {
        return retrying(() -> buffered(open(call)));
    }

    /** Like {@link #call}, but returns the body. */
    byte[] bytes(Call call) throws IOException {
        return call(call).body().readAllBytes();
    }

    /** Sends a request once. The caller must close the reply. */
    Reply open(Call call) throws IOException {
        Optional<ContentStreamProvider> document = call.document().map(ContentStreamProvider::fromByteArrayUnsafe);
        return send(call, document, document);
    }

    /** Sends a request once, with a streamed body that is not signed. The caller verifies its MD5 instead. */
    Reply upload(Call call, InputStream content, long bytes) throws IOException {
        return buffered(send(
                call.header("content-length", Long.toString(bytes)), Optional.empty(), Optional.of(() -> content)));
    }

    private Reply send(Call call, Optional<ContentStreamProvider> signed, Optional<ContentStreamProvider> body)
            throws IOException {
        SdkHttpRequest.Builder request = SdkHttpRequest.builder()
                .uri(url)
                .method(call.method())
                .encodedPath(SdkHttpUtils.urlEncodeIgnoreSlashes(call.path()));
        call.parameters().forEach(request::putRawQueryParameter);
        call.headers().forEach(request::putHeader);
        SdkHttpRequest ready = signer.sign(signing -> signing.identity(key)
                        .request(request.build())
                        .payload(signed.orElse(null))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, call.service())
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)
                        .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, signed.isPresent() || body.isEmpty()))
                .request();
        HttpExecuteResponse response;
        try {
            response = http.prepareRequest(HttpExecuteRequest.builder()
                            .request(ready)
                            .contentStreamProvider(body.orElse(null))
                            .build())
                    .call();
        } catch (IOException | UncheckedIOException e) {
            throw new IOException("request to " + url + " failed: " + IoErrorText.of(e), e);
        }
        Map<String, String> headers = new TreeMap<>();
        // The client reads headers as Latin-1, but signs and writes them as UTF-8.
        response.httpResponse()
                .forEachHeader(
                        (name, values) -> headers.put(name.toLowerCase(Locale.ROOT), utf8(String.join(",", values))));
        Reply reply = new Reply(
                headers, response.responseBody().map(InputStream.class::cast).orElseGet(InputStream::nullInputStream));
        if (response.httpResponse().isSuccessful()) return reply;
        throw RejectedException.of(
                this,
                response.httpResponse().statusCode(),
                buffered(reply).body().readAllBytes());
    }

    private static String utf8(String header) {
        String text = new String(header.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return text.indexOf('\ufffd') < 0 ? text : header;
    }

    private Reply buffered(Reply reply) throws IOException {
        try (reply) {
            byte[] body = reply.body().readNBytes(MAX_DOCUMENT_BYTES + 1);
            if (body.length > MAX_DOCUMENT_BYTES)
                throw new IOException("a response from " + url + " exceeds " + MAX_DOCUMENT_BYTES + " bytes");
            return new Reply(reply.headers(), new ByteArrayInputStream(body));
        }
    }

    /** Returns the host, and the port if the URL has one. */
    String address() {
        return url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }

    @Override
    public String toString() {
        return url.toString();
    }

    @Override
    public void close() {
        http.close();
    }
}
