package dev.kelpfs.master.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.wire.master.LockRingUpdate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Announces a filer group's lock ring, the list of filers that share the group's locks. Filers often connect or
 * disconnect together, so announcements are debounced by one second. Thread-safe.
 */
final class LockRingNotifier {
    private static final Duration DEBOUNCE_DELAY = Duration.ofSeconds(1);

    private final InstantSource clock;
    private final Function<String, List<String>> filersOf;
    private final Consumer<LockRingUpdate> announce;

    @GuardedBy("this")
    private final Map<String, Long> changes = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, LockRingUpdate> rings = new HashMap<>();

    @GuardedBy("this")
    private long version;

    /**
     * Creates the notifier.
     *
     * @param filersOf returns the addresses of a group's filers
     * @param announce sends the ring to all clients; called on a separate thread
     */
    LockRingNotifier(InstantSource clock, Function<String, List<String>> filersOf, Consumer<LockRingUpdate> announce) {
        this.clock = clock;
        this.filersOf = filersOf;
        this.announce = announce;
    }

    /** Schedules an announcement after a filer in the group connected or disconnected. */
    void changed(String group) {
        long change;
        synchronized (this) {
            change = changes.merge(group, 1L, Long::sum);
        }
        Thread.ofVirtual().name("kelp-master-lock-ring").start(() -> notifyWhenStable(group, change));
    }

    /** Returns the ring most recently announced for a group. */
    synchronized Optional<LockRingUpdate> last(String group) {
        return Optional.ofNullable(rings.get(group));
    }

    private void notifyWhenStable(String group, long change) {
        try {
            TimeUnit.NANOSECONDS.sleep(DEBOUNCE_DELAY.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        List<String> filers = filersOf.apply(group);
        LockRingUpdate ring;
        synchronized (this) {
            if (changes.getOrDefault(group, 0L) != change) return;
            ring = LockRingUpdate.newBuilder()
                    .setFilerGroup(group)
                    .addAllServers(filers)
                    .setVersion(nextVersion())
                    .build();
            rings.put(group, ring);
            if (filers.isEmpty()) {
                changes.remove(group);
                rings.remove(group);
            }
        }
        announce.accept(ring);
    }

    /**
     * Returns the next ring version. Versions are based on the wall clock, so that they keep increasing across leader
     * changes, and are never reused.
     */
    @GuardedBy("this")
    private long nextVersion() {
        version = Math.max(version + 1, EpochNanos.now(clock));
        return version;
    }
}
