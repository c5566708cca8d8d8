package dev.kelpfs.s3.monitoring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.s3.monitoring.Monitor.Outcome;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores rejected write requests as small filer files for an hour, so that users can look up the reason by request ID.
 * Each gateway stores at most 1,000 per hour to keep rejections cheap. Thread-safe.
 */
public final class RejectedRequests implements Monitor.Listener, AutoCloseable {
    /** Directory that holds one JSON file per rejected request, named by request ID. */
    public static final EntryPath DIRECTORY = EntryPath.parse("/topics/.system/kelp/refused");

    private static final Logger LOG = LoggerFactory.getLogger(RejectedRequests.class);
    private static final Duration RETENTION = Duration.ofHours(1);
    private static final int MAX_PER_HOUR = 1000;
    private static final int MAX_QUEUED = 100;
    private static final int MAX_REASON_LENGTH = 500;
    private static final int FILE_MODE = 0600;
    private static final int FORBIDDEN = 403;

    private record RejectedRequest(String id, Instant time, String text) {}

    private final FileTree files;
    private final InstantSource clock;
    private final BlockingQueue<RejectedRequest> queue = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final Thread thread = Thread.ofVirtual().name("kelp-s3-refused").unstarted(this::run);
    /** Start of the current rate-limit window. */
    @GuardedBy("this")
    private Instant windowStart = Instant.EPOCH;

    @GuardedBy("this")
    private int countInWindow;

    private RejectedRequests(FileTree files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    public static RejectedRequests start(FileTree files, InstantSource clock) {
        RejectedRequests log = new RejectedRequests(files, clock);
        log.thread.start();
        return log;
    }

    @Override
    public void handled(RequestContext exchange, Outcome outcome, long nanos) {
        if (outcome.errorCode().isEmpty()
                || exchange.request.isRead()
                || exchange.bucket().isEmpty()) return;
        Instant now = clock.instant();
        if (!tryAcquire(now)) return;
        String reason = outcome.status() == FORBIDDEN && !exchange.denialReason.isEmpty()
                ? exchange.denialReason
                : outcome.reason();
        queue.offer(new RejectedRequest(
                exchange.id,
                now,
                JsonObject.of(json -> json.put("time", now.toString())
                        .put(
                                "who",
                                exchange.requester
                                        .map(identity -> identity.name())
                                        .orElse(""))
                        .put(
                                "what",
                                exchange.operation
                                        .map(S3Operation::name)
                                        .orElseGet(
                                                () -> exchange.request.method().name()))
                        .put("bucket", exchange.bucket())
                        .put(
                                "key",
                                exchange.address.map(address -> address.key()).orElse(""))
                        .put("status", outcome.status())
                        .put("code", outcome.errorCode())
                        .put("reason", reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH))))));
    }

    private synchronized boolean tryAcquire(Instant now) {
        if (now.isAfter(windowStart.plus(RETENTION))) {
            windowStart = now;
            countInWindow = 0;
        }
        return countInWindow++ < MAX_PER_HOUR;
    }

    private void run() {
        try {
            while (true) {
                RejectedRequest next = queue.take();
                try {
                    store(next);
                } catch (IOException | S3Exception e) {
                    LOG.debug("failed to store rejected request {}: {}", next.id, e.getMessage());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void store(RejectedRequest rejection) throws IOException {
        EntryPath path = DIRECTORY.child(rejection.id);
        ByteString text = ByteString.copyFromUtf8(rejection.text);
        Entry.Builder entry = NewEntries.inline(text, FILE_MODE, rejection.time);
        entry.getAttributesBuilder().setTtlSec((int) RETENTION.toSeconds());
        files.change(List.of(path), changes -> {
            changes.put(path, entry.build());
            return path;
        });
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
