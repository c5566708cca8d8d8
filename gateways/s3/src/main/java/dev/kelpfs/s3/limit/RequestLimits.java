package dev.kelpfs.s3.limit;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.s3.S3CircuitBreakerConfig;
import dev.kelpfs.wire.s3.S3CircuitBreakerOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A circuit breaker that rejects requests while too many requests or bytes are in flight. The limits are stored in the
 * filer and can change at any time. Thread-safe.
 */
public final class RequestLimits {
    private static final Logger LOG = LoggerFactory.getLogger(RequestLimits.class);
    private static final EntryPath FILE = EntryPath.parse("/etc/s3/circuit_breaker.json");

    private final FileTree files;
    /** In-flight requests or bytes, by limit name. */
    private final Map<String, AtomicLong> inFlight = new ConcurrentHashMap<>();

    private final Map<Request, List<Permit>> permits = new ConcurrentHashMap<>();
    private volatile S3CircuitBreakerConfig limits = S3CircuitBreakerConfig.getDefaultInstance();

    private record Permit(AtomicLong counter, long amount) {}

    private RequestLimits(FileTree files) {
        this.files = files;
    }

    /** Loads the limits and watches them for changes. */
    public static RequestLimits open(FileTree files) throws IOException {
        RequestLimits limits = new RequestLimits(files);
        files.watch(FILE.parent(), limits::reload);
        files.addCache(List.of(FILE.parent()), limits::load);
        limits.load();
        return limits;
    }

    private void reload() {
        try {
            load();
        } catch (IOException e) {
            LOG.error("cannot read {}; keeping the previous limits: {}", FILE, e.getMessage());
        }
    }

    private synchronized void load() throws IOException {
        Optional<Entry> file = files.find(FILE);
        S3CircuitBreakerConfig.Builder read = S3CircuitBreakerConfig.newBuilder();
        if (file.isPresent()) {
            try {
                JsonFormat.parser().ignoringUnknownFields().merge(files.text(file.get()), read);
            } catch (InvalidProtocolBufferException e) {
                throw new IOException("invalid limits: " + e.getMessage(), e);
            }
        }
        limits = read.build();
    }

    /**
     * Counts a request as in flight until {@link #leave}.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception SlowDown if a bucket or gateway limit is reached
     */
    public void enter(Request request, ActionKind action, String bucket) {
        S3CircuitBreakerConfig now = limits;
        if (!now.getGlobal().getEnabled()) return;
        List<Permit> acquired = new ArrayList<>(2);
        permits.put(request, acquired);
        S3CircuitBreakerOptions bucketLimits =
                now.getBucketsOrDefault(bucket, S3CircuitBreakerOptions.getDefaultInstance());
        if (bucketLimits.getEnabled()) acquire(request, acquired, bucketLimits, action, bucket + "/");
        acquire(request, acquired, now.getGlobal(), action, "");
    }

    private void acquire(
            Request request, List<Permit> acquired, S3CircuitBreakerOptions options, ActionKind action, String scope) {
        acquire(acquired, options, action.text() + ":Count", scope, 1);
        acquire(acquired, options, action.text() + ":MB", scope, Math.max(0, request.contentLength()));
    }

    private void acquire(
            List<Permit> acquired, S3CircuitBreakerOptions options, String name, String scope, long amount) {
        long limit = options.getActionsOrDefault(name, 0);
        if (limit <= 0) return;
        AtomicLong counter = inFlight.computeIfAbsent(scope + name, _ -> new AtomicLong());
        acquired.add(new Permit(counter, amount));
        if (counter.addAndGet(amount) <= limit) return;
        throw S3Error.SLOW_DOWN.failure(
                "Please reduce your request rate: the limit for " + scope + name + " is " + limit);
    }

    /** Stops counting a request once its response has been sent. */
    public void leave(Request request) {
        List<Permit> acquired = permits.remove(request);
        if (acquired != null) acquired.forEach(each -> each.counter.addAndGet(-each.amount));
    }
}
