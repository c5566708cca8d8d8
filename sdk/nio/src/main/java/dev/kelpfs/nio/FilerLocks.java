package dev.kelpfs.nio;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.PosixLockOp;
import dev.kelpfs.wire.filer.PosixLockRange;
import dev.kelpfs.wire.filer.PosixLockRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import java.io.IOException;
import java.nio.channels.OverlappingFileLockException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * File locks that this JVM holds on the filer, which also enforces them against mounts and other clients. Each lock is
 * a lease that is renewed until released and expires 15 seconds after this JVM exits. Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, File locks.
 */
final class FilerLocks implements AutoCloseable {
    private static final long END_OF_FILE = -1;
    private static final int READ = 1;
    private static final int WRITE = 2;
    private static final int RENEW_SECONDS = 4;
    private static final int RETRY_DELAY_MILLIS = 50;

    private final FilerClient client;
    private final long session = new SecureRandom().nextLong();
    /** Held locks by file path. */
    @GuardedBy("this")
    private final Map<String, List<PosixLockRange>> held = new HashMap<>();

    @GuardedBy("this")
    private long lastOwner;

    @GuardedBy("this")
    private @Nullable ScheduledExecutorService renewal;

    FilerLocks(FilerClient client) {
        this.client = client;
    }

    /**
     * Acquires a lock.
     *
     * @param size length of the range, or {@link Long#MAX_VALUE} for the rest of the file
     * @param waits whether to block while another client holds a conflicting lock
     * @return empty if another client holds a conflicting lock
     * @throws OverlappingFileLockException if this JVM already holds or is acquiring an overlapping lock
     */
    Optional<PosixLockRange> acquire(String path, long position, long size, boolean isShared, boolean waits)
            throws IOException, InterruptedException {
        long end = size > Long.MAX_VALUE - position ? END_OF_FILE : position + size - 1;
        PosixLockRange requested = reserve(
                path,
                PosixLockRange.newBuilder()
                        .setSid(session)
                        .setStart(position)
                        .setEnd(end)
                        .setType(isShared ? READ : WRITE)
                        .setPid((int) ProcessHandle.current().pid()));
        boolean isGranted = false;
        try {
            while (true) {
                PosixLockResponse response = send(PosixLockOp.TRY_LOCK, path, requested);
                isGranted = response.getGranted();
                if (isGranted) return Optional.of(requested);
                // A denial without a conflict means that the filer has just restarted and is in its grace period for
                // reclaiming locks, so keep retrying.
                if (response.getHasConflict() && !waits) return Optional.empty();
                Thread.sleep(RETRY_DELAY_MILLIS);
            }
        } finally {
            if (!isGranted) forget(path, requested);
        }
    }

    private synchronized PosixLockRange reserve(String path, PosixLockRange.Builder range) {
        PosixLockRange requested = range.setOwner(++lastOwner).build();
        List<PosixLockRange> others = held.computeIfAbsent(path, unlocked -> new ArrayList<>());
        boolean isFree = others.stream()
                .allMatch(other -> Long.compareUnsigned(other.getStart(), requested.getEnd()) > 0
                        || Long.compareUnsigned(requested.getStart(), other.getEnd()) > 0);
        if (!isFree) throw new OverlappingFileLockException();
        others.add(requested);
        if (renewal == null) {
            renewal = Executors.newSingleThreadScheduledExecutor(task -> {
                Thread thread = new Thread(task, "kelp-file-locks");
                thread.setDaemon(true);
                return thread;
            });
            renewal.scheduleWithFixedDelay(this::renew, RENEW_SECONDS, RENEW_SECONDS, TimeUnit.SECONDS);
        }
        return requested;
    }

    private synchronized void forget(String path, PosixLockRange lock) {
        List<PosixLockRange> others = held.getOrDefault(path, List.of());
        others.remove(lock);
        if (others.isEmpty()) held.remove(path);
    }

    void release(String path, PosixLockRange lock) throws IOException {
        forget(path, lock);
        send(PosixLockOp.UNLOCK, path, lock);
    }

    private PosixLockResponse send(PosixLockOp operation, String path, PosixLockRange lock) throws IOException {
        return client.lock(PosixLockRequest.newBuilder()
                .setOp(operation)
                .setKey(path)
                .setLock(lock)
                .build());
    }

    private void renew() {
        Map<String, List<PosixLockRange>> all = new HashMap<>();
        synchronized (this) {
            held.forEach((path, locks) -> all.put(path, List.copyOf(locks)));
        }
        all.forEach((path, locks) -> {
            try {
                client.lock(PosixLockRequest.newBuilder()
                        .setOp(PosixLockOp.KEEP_ALIVE)
                        .setKey(path)
                        .addAllLocks(locks)
                        .build());
            } catch (IOException e) {
                // Safe to ignore: the next renewal runs before the lease expires on the filer.
            }
        });
    }

    @Override
    public synchronized void close() {
        if (renewal != null) renewal.shutdownNow();
    }
}
