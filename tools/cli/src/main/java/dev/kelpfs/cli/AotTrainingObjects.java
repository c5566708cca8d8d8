package dev.kelpfs.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kelpfs.core.Polling;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.token.S3Signer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import javax.net.SocketFactory;

/**
 * Uses an S3 gateway as the SDKs do, for {@link AotCacheTraining}: with signed headers, checksums, {@code aws-chunked}
 * bodies, multipart uploads and listings. Thread-safe.
 */
final class AotTrainingObjects {
    static final String ACCESS_KEY = "training";
    static final String SECRET_KEY = "training-secret";

    private static final String BUCKET = "/training";
    private static final int SMALL_BYTES = 1 << 10;
    private static final int MEDIUM_BYTES = 200 << 10;

    /** More than one chunk, and the minimum size of a part. */
    private static final int LARGE_BYTES = 5 << 20;

    private static final Polling READY = new Polling(Ticker.system(), Duration.ofMinutes(2), Duration.ofMillis(100));
    private static final int SMALL_REQUESTS_PER_MEDIUM = 20;
    private static final int TLS_CONNECTIONS = 20;
    private static final int REQUESTS_PER_TLS_CONNECTION = 50;
    private static final int LARGE_REQUESTS = 16;
    private static final int LISTINGS = 60;
    private static final int FRAME_BYTES = 64 << 10;
    private static final Pattern UPLOAD_ID = Pattern.compile("<UploadId>([^<]+)");
    private static final Pattern PART_ETAG = Pattern.compile("<ETag>([^<]+)");

    private final int port;
    private final S3Signer signer;
    private final byte[] content = new byte[LARGE_BYTES];

    AotTrainingObjects(int port, Instant now) {
        this.port = port;
        this.signer = new S3Signer(ACCESS_KEY, SECRET_KEY, now);
        new SplittableRandom(1).nextBytes(content);
    }

    /** Waits until the gateway can store an object, which in a new cluster takes elections and volume growth. */
    void awaitReady() throws IOException, InterruptedException {
        READY.retry(IOException.class::isInstance, () -> {
            try (TrainingConnection gateway = new TrainingConnection(port)) {
                send(gateway, "PUT", BUCKET, "");
                if (put(gateway, path(0), 0, SMALL_BYTES)) return true;
                throw new IOException("the gateway on port " + port + " does not store objects");
            }
        });
    }

    /**
     * Sends every kind of request.
     *
     * @param smallRequests the number of small uploads, and of small downloads
     */
    void run(int smallRequests) throws IOException, InterruptedException, ExecutionException {
        int stored = AotTrainingLoad.repeat(
                port, smallRequests, (gateway, number) -> put(gateway, path(number), number, SMALL_BYTES));
        AotTrainingLoad.repeat(port, stored, (gateway, number) -> send(gateway, "GET", path(number), ""));
        AotTrainingLoad.repeat(
                port, LISTINGS, (gateway, _) -> send(gateway, "GET", BUCKET + "?encoding-type=url&list-type=2", ""));
        AotTrainingLoad.repeat(
                port,
                smallRequests / SMALL_REQUESTS_PER_MEDIUM,
                (gateway, number) ->
                        put(gateway, path(number), number, MEDIUM_BYTES) && readAndDelete(gateway, path(number)));
        // One at a time, because the client's copies share the heap with the server.
        try (TrainingConnection gateway = new TrainingConnection(port)) {
            for (int number = 0; number < LARGE_REQUESTS; number++) useLargeObject(gateway, number);
        }
    }

    /** Sends small and large requests to the gateway's TLS port. */
    void runTls(SocketFactory sockets, int tlsPort) throws IOException {
        for (int connection = 0; connection < TLS_CONNECTIONS; connection++) {
            try (TrainingConnection gateway = new TrainingConnection(sockets, tlsPort)) {
                useLargeObject(gateway, connection);
                for (int number = 0; number < REQUESTS_PER_TLS_CONNECTION; number++) {
                    if (put(gateway, path(number), number, SMALL_BYTES)) send(gateway, "GET", path(number), "");
                }
            }
        }
    }

    private void useLargeObject(TrainingConnection gateway, int number) throws IOException {
        String path = BUCKET + "/large";
        boolean isStored = number % 4 == 3 ? putInParts(gateway, path) : put(gateway, path, number, LARGE_BYTES);
        if (!isStored || !readAndDelete(gateway, path)) throw new IOException("large upload " + number + " failed");
    }

    private static String path(int number) {
        return BUCKET + "/" + number % 100 + "/" + number;
    }

    private boolean readAndDelete(TrainingConnection gateway, String path) throws IOException {
        return send(gateway, "GET", path, "") && send(gateway, "DELETE", path, "");
    }

    /** Uploads an object in one of the three forms that SDKs use, depending on the number. */
    private boolean put(TrainingConnection gateway, String path, int number, int bytes) throws IOException {
        String body = new String(content, 0, bytes, ISO_8859_1);
        CRC32 crc = new CRC32();
        crc.update(content, 0, bytes);
        String checksum = Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(Integer.BYTES)
                        .putInt((int) crc.getValue())
                        .array());
        if (number % 3 == 0) {
            S3Signer.Headers signed = sign("PUT", path, Map.of("x-amz-checksum-crc32", checksum), hash(body));
            return gateway.succeeds("PUT", path, signed.lines(), body);
        }
        boolean signsFrames = number % 3 == 1;
        Map<String, String> headers = new HashMap<>(
                Map.of("content-encoding", "aws-chunked", "x-amz-decoded-content-length", Integer.toString(bytes)));
        if (!signsFrames) headers.put("x-amz-trailer", "x-amz-checksum-crc32");
        S3Signer.Headers signed = sign(
                "PUT",
                path,
                headers,
                signsFrames ? "STREAMING-AWS4-HMAC-SHA256-PAYLOAD" : "STREAMING-UNSIGNED-PAYLOAD-TRAILER");
        StringBuilder frames = new StringBuilder();
        String signature = signed.signature();
        String frame;
        int offset = 0;
        do {
            frame = body.substring(offset, Math.min(bytes, offset + FRAME_BYTES));
            offset += frame.length();
            frames.append(Integer.toHexString(frame.length()));
            if (signsFrames) {
                signature = signer.chunkSignature(signature, frame.getBytes(ISO_8859_1));
                frames.append(";chunk-signature=").append(signature);
            }
            frames.append("\r\n").append(frame);
            if (frame.isEmpty() && !signsFrames)
                frames.append("x-amz-checksum-crc32:").append(checksum).append("\r\n");
            frames.append("\r\n");
        } while (!frame.isEmpty());
        return gateway.succeeds("PUT", path, signed.lines(), frames.toString());
    }

    private boolean putInParts(TrainingConnection gateway, String path) throws IOException {
        Matcher id = UPLOAD_ID.matcher(call(gateway, "POST", path + "?uploads="));
        if (!id.find()) return false;
        String upload = "uploadId=" + id.group(1);
        for (int part = 1; part <= 2; part++) {
            if (!put(gateway, path + "?partNumber=" + part + "&" + upload, part, LARGE_BYTES)) return false;
        }
        StringBuilder parts = new StringBuilder("<CompleteMultipartUpload>");
        Matcher etag = PART_ETAG.matcher(call(gateway, "GET", path + "?" + upload));
        for (int part = 1; etag.find(); part++)
            parts.append("<Part><PartNumber>" + part + "</PartNumber><ETag>" + etag.group(1) + "</ETag></Part>");
        return send(gateway, "POST", path + "?" + upload, parts + "</CompleteMultipartUpload>");
    }

    private boolean send(TrainingConnection gateway, String method, String target, String body) throws IOException {
        return gateway.succeeds(
                method, target, sign(method, target, Map.of(), hash(body)).lines(), body);
    }

    private String call(TrainingConnection gateway, String method, String target) throws IOException {
        return gateway.call(
                method, target, sign(method, target, Map.of(), hash("")).lines(), "");
    }

    private S3Signer.Headers sign(String method, String target, Map<String, String> headers, String payload) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("host", TrainingConnection.HOST);
        return signer.sign(method, target, all, payload);
    }

    private static String hash(String body) {
        return S3Signer.hash(body.getBytes(ISO_8859_1));
    }
}
