package dev.kelpfs.volume.ec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ShardLocationsTest {
    private static final VolumeId VOLUME = new VolumeId(7);

    private final AtomicLong nowNanos = new AtomicLong();
    /** Permits for lookups that the master responds to. All other lookups block. */
    private final Semaphore answered = new Semaphore(1);
    private final AtomicInteger asked = new AtomicInteger();
    private final ShardLocations locations = new ShardLocations(_ -> {
        asked.incrementAndGet();
        answered.acquireUninterruptibly();
        return Optional.of(on(asked.get()));
    }, nowNanos::get);

    /** Returns locations with shard 0 on a server whose port is the lookup's sequence number. */
    private static Map<Integer, List<ServerAddress>> on(int port) {
        return Map.of(0, List.of(ServerAddress.of("10.0.0.1", port)));
    }

    @Test
    void readsDoNotWaitForAMasterThatHangs() throws Exception {
        assertThat(locations.holders(VOLUME)).isEqualTo(on(1));
        later(9);
        assertThat(locations.holders(VOLUME)).isEqualTo(on(1));
        later(2);
        for (int read = 0; read < 3; read++) assertThat(locations.holders(VOLUME)).as("while the master hangs").isEqualTo(on(1));
        answered.release();
        Await.until("the new location is known", Await.LONGEST, () -> locations.holders(VOLUME).equals(on(2)));
        assertThat(asked).hasValue(2);

        later(60);
        answered.release();
        assertThat(locations.holders(VOLUME)).as("after a minute without reads").isEqualTo(on(3));

        locations.suspect(VOLUME);
        assertThat(asked).as("lookup count, because the last lookup is too recent").hasValue(3);
        later(2);
        answered.release();
        locations.suspect(VOLUME);
        Await.until("the new location is known after a failed read", Await.LONGEST, () -> locations.holders(VOLUME).equals(on(4)));
    }

    /** Servers look up shards at startup, when another server may still be starting. */
    @Test
    void aFailedReadDoesNotGetTheSameHoldersAgain() throws Exception {
        answered.release(2);
        Map<Integer, List<ServerAddress>> wrong = locations.holders(VOLUME);
        assertThat(locations.holdersInsteadOf(VOLUME, wrong)).isEqualTo(on(2));
        assertThat(locations.holdersInsteadOf(VOLUME, wrong)).as("another read that failed with the same stale locations").isEqualTo(on(2));
    }

    @Test
    void aLookupThatBeganEarlierIsNotTakenForTheHoldersOfNow() throws Exception {
        answered.drainPermits();
        Thread.ofVirtual().start(() -> locations.holders(VOLUME));
        Await.until("the lookup has started", Await.LONGEST, () -> asked.get() == 1);
        FutureTask<Map<Integer, List<ServerAddress>>> now = new FutureTask<>(() -> locations.holdersNow(VOLUME));
        Thread caller = Thread.ofPlatform().start(now);
        Await.until("the caller blocks on that lookup", Await.LONGEST, () -> caller.getState() == Thread.State.BLOCKED);
        answered.release(2);
        assertThat(now.get()).isEqualTo(on(2));
    }

    @Test
    void notEveryDeletionWaitsForMastersThatDoNotRespond() {
        ShardLocations withoutMasters = new ShardLocations(_ -> {
            asked.incrementAndGet();
            return Optional.empty();
        }, nowNanos::get);
        for (int deletion = 0; deletion < 3; deletion++) withoutMasters.holdersNow(VOLUME);
        assertThat(asked).hasValue(1);
        later(1);
        withoutMasters.holdersNow(VOLUME);
        assertThat(asked).hasValue(2);
    }

    private void later(int seconds) {
        nowNanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }
}
