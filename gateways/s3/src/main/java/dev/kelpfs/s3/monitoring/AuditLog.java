package dev.kelpfs.s3.monitoring;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.s3.monitoring.Monitor.Outcome;
import dev.kelpfs.s3.operation.S3Operation;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one audit record per request. Records are queued in memory; if the target is unreachable for a long time, the
 * newest are dropped and their count is logged. Thread-safe.
 */
public final class AuditLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final int MAX_QUEUED = 10_000;
    private static final int BATCH_SIZE = 1000;
    private static final Duration RETRY_BACKOFF = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    /** A destination for records. Used by a single thread. */
    interface Sink extends AutoCloseable {
        /** Writes a batch of records. If this throws, the whole batch is retried. */
        void write(List<Map<String, Object>> records) throws IOException;

        @Override
        void close();
    }

    private final Sink sink;
    private final InstantSource clock;
    private final String hostId;
    private final BlockingQueue<Map<String, Object>> queue = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final AtomicLong dropped = new AtomicLong();
    private final Thread thread = Thread.ofVirtual().name("kelp-s3-audit").unstarted(this::run);
    private volatile boolean closed;

    private AuditLog(Sink sink, InstantSource clock, String hostId) {
        this.sink = sink;
        this.clock = clock;
        this.hostId = hostId;
    }

    /**
     * Starts the log.
     *
     * @param hostId identifies this gateway in the records
     */
    static AuditLog start(Sink sink, InstantSource clock, String hostId) {
        AuditLog log = new AuditLog(sink, clock, hostId);
        log.thread.start();
        return log;
    }

    void add(RequestContext exchange, Outcome outcome) {
        Map<String, Object> record = record(exchange, outcome);
        put(record);
        for (String key : exchange.deletions) {
            Map<String, Object> keyRecord = new LinkedHashMap<>(record);
            keyRecord.put("key", key);
            keyRecord.put("operation", "BATCH.DELETE.OBJECT");
            keyRecord.put("status", 204L);
            put(keyRecord);
        }
    }

    private void put(Map<String, Object> record) {
        if (!queue.offer(record)) dropped.incrementAndGet();
    }

    private Map<String, Object> record(RequestContext exchange, Outcome outcome) {
        String requester = exchange.requester.map(identity -> identity.name()).orElse("");
        Map<String, Object> record = new LinkedHashMap<>();
        record.put("bucket", exchange.bucket());
        record.put("time", clock.instant().getEpochSecond());
        record.put("remote_ip", exchange.remoteAddress());
        record.put("requester", requester);
        record.put("requester_arn", exchange.requesterArn().orElse("*"));
        record.put("request_id", exchange.id);
        record.put(
                "operation",
                exchange.call.orElseGet(
                        () -> "REST." + exchange.request.method().name() + "." + kind(exchange)));
        record.put("key", exchange.address.map(address -> address.key()).orElse(""));
        record.put("error_code", outcome.errorCode());
        record.put("host_id", hostId);
        record.put(
                "host_header",
                exchange.request
                        .header("x-forwarded-host")
                        .or(() -> exchange.request.header("host"))
                        .orElse(""));
        record.put("user_agent", exchange.request.header("user-agent").orElse(""));
        record.put("status", (long) outcome.status());
        record.put("signature_version", exchange.signatureVersion());
        return record;
    }

    private static String kind(RequestContext exchange) {
        String name = exchange.operation.map(S3Operation::name).orElse("");
        boolean hasKey = exchange.address.filter(address -> address.hasKey()).isPresent();
        if (name.endsWith("_TAGGING")) return hasKey ? "OBJECTTAGGING" : "BUCKETTAGGING";
        if (name.endsWith("_ACL")) return "ACCESSCONTROLPOLICY";
        if (name.endsWith("_LIFECYCLE")) return "LIFECYCLECONFIGURATION";
        if (name.endsWith("_BUCKET_POLICY")) return "BUCKETPOLICY";
        return hasKey ? "OBJECT" : "BUCKET";
    }

    private void run() {
        List<Map<String, Object>> batch = new ArrayList<>();
        boolean isFailing = false;
        while (!closed || !queue.isEmpty()) {
            try {
                if (batch.isEmpty()) {
                    batch.add(queue.take());
                    queue.drainTo(batch, BATCH_SIZE);
                }
                sink.write(batch);
                batch.clear();
                isFailing = false;
                long lost = dropped.getAndSet(0);
                if (lost > 0)
                    LOG.error("dropped {} audit records because the target was unreachable for too long", lost);
            } catch (IOException e) {
                if (!isFailing) LOG.error("cannot write the audit log; queueing records: {}", e.getMessage());
                isFailing = true;
                if (closed || !backOff()) return;
            } catch (InterruptedException e) {
                // If closing, drain the queue before exiting.
                if (!closed) return;
            }
        }
    }

    private static boolean backOff() {
        try {
            Thread.sleep(RETRY_BACKOFF);
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** Flushes queued records and stops. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        Interrupts.join(thread, STOP_TIMEOUT);
        sink.close();
    }
}
