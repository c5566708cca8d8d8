package dev.kelpfs.s3.limit;

import dev.kelpfs.content.InFlightLimiter;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.protocol.S3Error;
import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * Limits in-flight request bodies by count and total size. A request over the limit waits up to 10 seconds and then
 * fails with SlowDown. Thread-safe.
 */
public final class UploadLimits {
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private final InFlightLimiter uploads;

    /** Creates the limits; 0 stands for none. */
    public UploadLimits(long maxBytes, int maxRequests) {
        uploads = new InFlightLimiter(maxBytes, maxRequests, MAX_WAIT, () -> {});
    }

    /**
     * Handles a request as soon as the limits allow it.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception SlowDown
     */
    public Response admit(Request request, Callable<Response> handling) throws Exception {
        if (!uploads.isLimited() || request.isRead() || request.contentLength() == 0) return handling.call();
        long bytes = InFlightLimiter.bytesOf(request);
        try {
            uploads.acquire(bytes, request::isAbandoned);
        } catch (HttpException e) {
            throw S3Error.SLOW_DOWN.failure(e.reason());
        }
        try {
            return handling.call();
        } finally {
            uploads.release(bytes);
        }
    }
}
