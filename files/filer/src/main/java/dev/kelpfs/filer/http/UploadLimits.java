package dev.kelpfs.filer.http;

import dev.kelpfs.content.InFlightLimiter;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.serving.InFlightUploads;
import java.time.Duration;

/** Throttles requests with a body while too many are in flight. Thread-safe. */
final class UploadLimits {
    /**
     * Maximum time that an upload waits for admission. It is long because most clients do not retry a rejected upload.
     * The wait ends early if the client disconnects.
     */
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    private final InFlightLimiter uploads;
    private final InFlightUploads inFlight;

    UploadLimits(Settings settings, InFlightUploads inFlight) {
        this.inFlight = inFlight;
        uploads = new InFlightLimiter(
                settings.get(HttpSettings.CONCURRENT_UPLOAD_BYTES),
                settings.get(HttpSettings.CONCURRENT_UPLOADS),
                MAX_WAIT,
                () -> {});
    }

    /** Wraps a handler so that each upload waits until it fits within the in-flight limits. */
    BlockingHandler limiting(BlockingHandler unmeasured) {
        BlockingHandler handler = request -> {
            inFlight.began(request);
            try {
                return unmeasured.handle(request);
            } finally {
                inFlight.ended(request);
            }
        };
        if (!uploads.isLimited()) return handler;
        return request -> {
            if (request.isRead() || request.contentLength() == 0) return handler.handle(request);
            long bytes = InFlightLimiter.bytesOf(request);
            uploads.acquire(bytes, request::isAbandoned);
            try {
                return handler.handle(request);
            } finally {
                uploads.release(bytes);
            }
        };
    }
}
