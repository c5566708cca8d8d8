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
 * Announces the lock ring of a filer group: the list of filers that share the group's locks. Filers often connect or disconnect
 * together, so the ring is announced when there was no change for a second. Safe for all threads.
 */
final class LockRingNotifier {
    private static final Duration QUIET = Duration.ofSeconds(1);

    private final InstantSource clock;
    private final Function<String, List<String>> filersOf;
    private final Consumer<LockRingUpdate> announce;
    // All guarded by this.
    @GuardedBy("this")
    private final Map<String, Long> changes = new HashMap<>();
    @GuardedBy("this")
    private final Map<String, LockRingUpdate> rings = new HashMap<>();
    @GuardedBy("this")
    private long version;

    /**
     * @param filersOf returns the addresses of the filers of a group
     * @param announce sends the ring to all clients; called on a thread of its own
     */
    LockRingNotifier(InstantSource clock, Function<String, List<String>> filersOf, Consumer<LockRingUpdate> announce) {
        this.clock = clock;
        this.filersOf = filersOf;
        this.announce = announce;
    }

    /** Schedules an announcement after a filer of the group connected or disconnected. */
    void changed(String group) {
        long change;
        synchronized (this) {
            change = changes.merge(group, 1L, Long::sum);
        }
        Thread.ofVirtual().name("kelp-master-lock-ring").start(() -> notifyWhenStable(group, change));
    }

    /** The ring of a group that was last announced. */
    synchronized Optional<LockRingUpdate> last(String group) {
        return Optional.ofNullable(rings.get(group));
    }

    private void notifyWhenStable(String group, long change) {
        try {
            TimeUnit.NANOSECONDS.sleep(QUIET.toNanos());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return;
        }
        List<String> filers = filersOf.apply(group);
        LockRingUpdate ring;
        synchronized (this) {
            if (changes.getOrDefault(group, 0L) != change) return;
            ring = LockRingUpdate.newBuilder().setFilerGroup(group).addAllServers(filers).setVersion(nextVersion()).build();
            rings.put(group, ring);
            if (filers.isEmpty()) {
                changes.remove(group);
                rings.remove(group);
            }
        }
        announce.accept(ring);
    }

    /** Versions use the wall clock, so that they also increase when another master becomes leader. No version is used twice. */
    @GuardedBy("this")
    private long nextVersion() {
        version = Math.max(version + 1, EpochNanos.now(clock));
        return version;
    }
}
