package dev.kelpfs.s3.monitoring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.s3.monitoring.Monitor.Outcome;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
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
 * Each gateway stores at most 1,000 per hour, because more would add nothing and rejection must stay cheap.
 * Thread-safe.
 */
public final class RefusedRequests implements Monitor.Listener, AutoCloseable {
    /** Contains one JSON file per request, named by its request ID. */
    public static final EntryPath DIRECTORY = EntryPath.parse("/topics/.system/kelp/refused");
    private static final Logger LOG = LoggerFactory.getLogger(RefusedRequests.class);
    private static final Duration KEPT = Duration.ofHours(1);
    private static final int MOST_KEPT = 1000;
    private static final int MOST_WAITING = 100;
    private static final int MOST_REASON_CHARACTERS = 500;
    private static final int FILE_MODE = 0600;
    private static final int FORBIDDEN = 403;

    private record Refusal(String id, Instant time, String text) {}

    private final FileTree files;
    private final InstantSource clock;
    private final BlockingQueue<Refusal> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final Thread thread = Thread.ofVirtual().name("kelp-s3-refused").unstarted(this::run);
    /** So is the next field. */
    @GuardedBy("this")
    private Instant hour = Instant.EPOCH;
    @GuardedBy("this")
    private int inHour;

    private RefusedRequests(FileTree files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    public static RefusedRequests start(FileTree files, InstantSource clock) {
        RefusedRequests refused = new RefusedRequests(files, clock);
        refused.thread.start();
        return refused;
    }

    @Override
    public void handled(RequestContext exchange, Outcome outcome, long nanos) {
        if (outcome.errorCode().isEmpty() || exchange.request.isRead() || exchange.bucket().isEmpty()) return;
        Instant now = clock.instant();
        if (!hasRoom(now)) return;
        String reason = outcome.status() == FORBIDDEN && !exchange.why.isEmpty() ? exchange.why : outcome.reason();
        waiting.offer(new Refusal(exchange.id, now, JsonObject.of(json -> json
                .put("time", now.toString()).put("who", exchange.requester.map(identity -> identity.name()).orElse(""))
                .put("what", exchange.operation.map(S3Operation::name).orElseGet(() -> exchange.request.method().name()))
                .put("bucket", exchange.bucket()).put("key", exchange.address.map(address -> address.key()).orElse(""))
                .put("status", outcome.status()).put("code", outcome.errorCode())
                .put("reason", reason.substring(0, Math.min(reason.length(), MOST_REASON_CHARACTERS))))));
    }

    private synchronized boolean hasRoom(Instant now) {
        if (now.isAfter(hour.plus(KEPT))) {
            hour = now;
            inHour = 0;
        }
        return inHour++ < MOST_KEPT;
    }

    private void run() {
        try {
            while (true) {
                Refusal next = waiting.take();
                try {
                    store(next);
                } catch (IOException away) {
                    LOG.debug("failed to store rejected request {}: {}", next.id, away.getMessage());
                }
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void store(Refusal refusal) throws IOException {
        EntryPath path = DIRECTORY.child(refusal.id);
        ByteString text = ByteString.copyFromUtf8(refusal.text);
        long seconds = refusal.time.getEpochSecond();
        Entry entry = Entry.newBuilder().setContent(text).setAttributes(FuseAttributes.newBuilder().setFileMode(FILE_MODE)
                .setMtime(seconds).setCrtime(seconds).setTtlSec((int) KEPT.toSeconds()).setFileSize(text.size())).build();
        files.change(List.of(path), changes -> {
            changes.put(path, entry);
            return path;
        });
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
