package dev.kelpfs.s3.notification;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filesystem.ChangesExpiredException;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.event.EventRule;
import dev.kelpfs.s3.event.EventRules;
import dev.kelpfs.s3.event.ObjectChanges;
import dev.kelpfs.s3.event.ObjectEvent;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.setting.BucketSettings;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Streams a bucket's events to MinIO-style listeners, one JSON line per event. Clients receive only the events that
 * occur while they are connected. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Events.
 */
public final class NotificationStreams implements AutoCloseable {
    private static final int MAX_LISTENERS = 200;
    private static final Duration RETRY_BACKOFF = Duration.ofSeconds(2);
    private static final long KEEP_ALIVE_NANOS = Duration.ofSeconds(4).toNanos();
    /** Maximum stream duration. Clients must then reconnect and be authorized again. */
    private static final long MAX_STREAM_NANOS = Duration.ofHours(1).toNanos();
    /**
     * Keep-alive byte, which line and JSON parsers skip. It keeps proxies from timing out and lets the gateway detect
     * disconnected clients.
     */
    private static final byte[] KEEP_ALIVE = {' '};

    private final BucketSettings settings;
    private final FileTree files;
    private final Ticker ticker;
    private final Semaphore slots = new Semaphore(MAX_LISTENERS);
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    /** One connected client. Confined to the thread that writes to it. */
    private final class Listener implements FileTree.Follower {
        private final BodySink sink;
        private final Entry bucket;
        private final EventRule rule;
        private final ObjectChanges changes = new ObjectChanges(files.buckets());
        private final long startNanos = ticker.nanos();
        private long writtenNanos;
        private long position;
        /** The write error that ended the stream, if any. */
        private @Nullable IOException failure;

        Listener(BodySink sink, Entry bucket, EventRule rule, long position) {
            this.sink = sink;
            this.bucket = bucket;
            this.rule = rule;
            this.position = position;
        }

        boolean isFinished() {
            return isClosed || ticker.nanos() - startNanos >= MAX_STREAM_NANOS;
        }

        void run() throws IOException, InterruptedException {
            while (!isFinished()) {
                write(KEEP_ALIVE);
                try {
                    files.follow(position, this);
                } catch (ChangesExpiredException e) {
                    return;
                } catch (IOException | RuntimeException e) {
                    if (failure != null) throw failure;
                }
                if (!isFinished()) ticker.sleep(RETRY_BACKOFF);
            }
        }

        @Override
        public void next(SubscribeMetadataResponse message) throws IOException {
            if (isFinished()) throw new InterruptedIOException("the stream has ended; the client must reconnect");
            for (ObjectEvent event : changes.of(message)) {
                boolean isMatch = event.bucket().equals(bucket.getName()) && rule.wants(event.type(), event.key());
                if (isMatch) write((event.listenerMessage(bucket) + "\n").getBytes(StandardCharsets.UTF_8));
            }
            if (ticker.nanos() - writtenNanos >= KEEP_ALIVE_NANOS) write(KEEP_ALIVE);
            position = message.getTsNs();
        }

        private void write(byte[] bytes) throws IOException {
            try {
                sink.write(ByteBuffer.wrap(bytes));
                writtenNanos = ticker.nanos();
            } catch (InterruptedException e) {
                throw Interrupts.asIoException("the gateway is shutting down");
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }

    public NotificationStreams(BucketSettings settings, FileTree files, Ticker ticker) {
        this.settings = settings;
        this.files = files;
        this.ticker = ticker;
    }

    /** Streams events until the client disconnects, an hour has passed or the gateway stops. */
    public Response listen(S3Call call) throws IOException {
        Entry bucket = settings.bucket(call.bucket());
        EventRule rule = EventRules.ofListener(
                call.parameters().all("events"),
                new EventRule.Filter(call.parameter("prefix"), call.parameter("suffix")));
        long start = files.latestChange();
        return Response.of(200)
                .header("Content-Type", "text/event-stream")
                .header("Cache-Control", "no-cache")
                // Keeps nginx from buffering events.
                .header("X-Accel-Buffering", "no")
                .stream(sink -> write(new Listener(sink, bucket, rule, start)));
    }

    private void write(Listener listener) throws IOException {
        if (!slots.tryAcquire())
            throw S3Error.SLOW_DOWN.failure("this gateway already has the maximum of " + MAX_LISTENERS + " listeners");
        Thread self = Thread.currentThread();
        threads.add(self);
        try {
            listener.run();
        } catch (InterruptedException | InterruptedIOException e) {
            // End the response normally; the client reconnects to another gateway.
        } finally {
            threads.remove(self);
            slots.release();
        }
    }

    /** Ends all streams. */
    @Override
    public void close() {
        isClosed = true;
        threads.forEach(Thread::interrupt);
    }
}
