package dev.kelpfs.s3.monitoring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.monitoring.LogDelivery.LogSource;
import dev.kelpfs.s3.monitoring.Monitor.Outcome;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.object.ObjectWriter;
import dev.kelpfs.s3.object.UploadAttributes;
import dev.kelpfs.s3.setting.BucketConfiguration;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Buffers access log records for buckets that have logging enabled and writes them as log objects. The first object
 * appears within seconds, so that users can verify their setup; under sustained traffic, one is written every five
 * minutes. Delivery is best effort, as in S3: buffered records are lost if the gateway is killed. Thread-safe.
 */
public final class AccessLogs implements Monitor.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AccessLogs.class);
    private static final int MAX_BUFFERED_CHARS = 16 << 20;
    private static final int MAX_OBJECT_CHARS = 4 << 20;
    private static final long MIN_DELAY_NANOS = Duration.ofSeconds(3).toNanos();
    private static final long MAX_DELAY_NANOS = Duration.ofMinutes(5).toNanos();
    /** The flush delay is the duration of the bucket's current period of activity divided by this value. */
    private static final int DELAY_DIVISOR = 10;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final LogDelivery delivery;
    private final InstantSource clock;
    private final Ticker ticker;
    /** Logged requests whose response is not complete yet. */
    private final Map<Request, AccessRecord> running = new ConcurrentHashMap<>();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed;

    @GuardedBy("lock")
    private final Map<LogSource, Batch> batches = new HashMap<>();

    private final Thread thread = Thread.ofVirtual().name("kelp-s3-access-logs").unstarted(this::run);

    @GuardedBy("lock")
    private long bufferedChars;

    @GuardedBy("lock")
    private long dropped;

    @GuardedBy("lock")
    private boolean isClosed;

    /** Buffered records for one log source. Times come from the ticker. */
    private static final class Batch {
        private final StringBuilder lines = new StringBuilder();
        private long activeSince;
        private long latest;
        private long due;
    }

    private record DueBatch(LogSource source, String lines) {}

    private AccessLogs(LogDelivery delivery, InstantSource clock, Ticker ticker) {
        this.delivery = delivery;
        this.clock = clock;
        this.ticker = ticker;
        this.changed = ticker.newCondition(lock);
    }

    public static AccessLogs start(
            ObjectTree objects,
            UploadAttributes attributes,
            Encryption encryption,
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random) {
        ObjectWriter writer = new ObjectWriter(objects, clock);
        AccessLogs logs =
                new AccessLogs(new LogDelivery(objects, writer, attributes, encryption, clock, random), clock, ticker);
        logs.thread.start();
        return logs;
    }

    @Override
    public void handled(RequestContext exchange, Outcome outcome, long nanos) {
        Optional<Entry> bucket = exchange.settings();
        if (bucket.isEmpty() || !bucket.get().containsExtended(LoggingHandlers.ATTRIBUTE)) return;
        Request request = exchange.request();
        running.put(request, AccessRecord.of(exchange, bucket.get(), outcome, nanos));
        // If the client has disconnected, the completion callback may already have run.
        if (request.isAbandoned()) completed(request, nanos);
    }

    /** Records the response to a request just before it is sent. */
    public void responding(Request request, Response response) {
        if (running.isEmpty()) return;
        running.computeIfPresent(request, (unchanged, record) -> record.with(response));
    }

    /**
     * Adds a request to its log after the response has been sent.
     *
     * @param nanos the time since the request arrived
     */
    public void completed(Request request, long nanos) {
        if (running.isEmpty()) return;
        AccessRecord record = running.remove(request);
        if (record == null) return;
        Instant begin = clock.instant().minusNanos(nanos);
        Entry bucket = record.bucket();
        ByteString target = bucket.getExtendedOrThrow(LoggingHandlers.ATTRIBUTE);
        String owner = ObjectAttributes.owner(bucket);
        LogSource source = new LogSource(
                bucket.getName(),
                owner,
                BucketConfiguration.region(bucket),
                target,
                begin.atZone(ZoneOffset.UTC).toLocalDate());
        add(source, record.lines(owner, begin, nanos));
    }

    private void add(LogSource source, String lines) {
        long now = ticker.nanos();
        lock.lock();
        try {
            if (bufferedChars + lines.length() > MAX_BUFFERED_CHARS) {
                dropped++;
                return;
            }
            boolean isNew = !batches.containsKey(source);
            Batch batch = batches.computeIfAbsent(source, unknown -> new Batch());
            if (isNew || now - batch.latest > MAX_DELAY_NANOS) batch.activeSince = now;
            batch.latest = now;
            boolean isFirst = batch.lines.isEmpty();
            if (isFirst)
                batch.due =
                        now + Math.clamp((now - batch.activeSince) / DELAY_DIVISOR, MIN_DELAY_NANOS, MAX_DELAY_NANOS);
            batch.lines.append(lines);
            bufferedChars += lines.length();
            boolean isFull = batch.lines.length() >= MAX_OBJECT_CHARS;
            if (isFull) batch.due = now;
            if (isFirst || isFull) changed.signal();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            for (Optional<DueBatch> due = next(); due.isPresent(); due = next()) write(due.get());
        } catch (InterruptedException e) {
            LOG.warn("timed out writing access logs; some records are lost");
        }
    }

    /** Waits for the next batch that is due and removes it. Returns empty once closed and fully drained. */
    private Optional<DueBatch> next() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (true) {
                long now = ticker.nanos();
                batches.values().removeIf(batch -> batch.lines.isEmpty() && now - batch.latest > MAX_DELAY_NANOS);
                Optional<Map.Entry<LogSource, Batch>> first = batches.entrySet().stream()
                        .filter(each -> !each.getValue().lines.isEmpty())
                        .min(Comparator.comparingLong(each -> each.getValue().due - now));
                if (first.isEmpty()) {
                    if (isClosed) return Optional.empty();
                    changed.await();
                    continue;
                }
                Batch batch = first.get().getValue();
                long wait = batch.due - now;
                if (wait <= 0 || isClosed)
                    return Optional.of(new DueBatch(first.get().getKey(), take(batch)));
                changed.awaitNanos(wait);
            }
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private String take(Batch batch) {
        String lines = batch.lines.toString();
        batch.lines.setLength(0);
        batch.lines.trimToSize();
        bufferedChars -= lines.length();
        if (dropped > 0) LOG.error("dropped {} requests from access logs because the buffer was full", dropped);
        dropped = 0;
        return lines;
    }

    private void write(DueBatch due) {
        try {
            delivery.write(due.source, due.lines.getBytes(StandardCharsets.UTF_8));
        } catch (IOException | RuntimeException e) {
            LOG.error(
                    "failed to write the access log of bucket {}; records are lost: {}",
                    due.source.bucket(),
                    e.getMessage());
        }
    }

    /** Flushes buffered records and stops. */
    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
        try {
            if (!thread.join(STOP_TIMEOUT)) thread.interrupt();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
