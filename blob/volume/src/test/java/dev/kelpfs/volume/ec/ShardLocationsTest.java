package dev.kelpfs.volume.ec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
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
    private final Semaphore responsePermits = new Semaphore(1);

    private final AtomicInteger lookups = new AtomicInteger();
    private final ShardLocations locations = new ShardLocations(
            _ -> {
                lookups.incrementAndGet();
                responsePermits.acquireUninterruptibly();
                return Optional.of(on(lookups.get()));
            },
            nowNanos::get);

    /** Returns locations with shard 0 on a server whose port is the lookup's sequence number. */
    private static Map<Integer, List<ServerAddress>> on(int port) {
        return Map.of(0, List.of(ServerAddress.of("10.0.0.1", port)));
    }

    @Test
    void readsDoNotBlockOnHungMaster() throws Exception {
        assertThat(locations.holders(VOLUME)).isEqualTo(on(1));
        advanceSeconds(9);
        assertThat(locations.holders(VOLUME)).isEqualTo(on(1));
        advanceSeconds(2);
        for (int read = 0; read < 3; read++)
            assertThat(locations.holders(VOLUME)).as("while the master hangs").isEqualTo(on(1));
        responsePermits.release();
        Await.until(
                "the new location is known",
                Await.MAX_TIMEOUT,
                () -> locations.holders(VOLUME).equals(on(2)));
        assertThat(lookups).hasValue(2);

        advanceSeconds(60);
        responsePermits.release();
        assertThat(locations.holders(VOLUME)).as("after a minute without reads").isEqualTo(on(3));

        locations.suspect(VOLUME);
        assertThat(lookups)
                .as("lookup count, because the last lookup is too recent")
                .hasValue(3);
        advanceSeconds(2);
        responsePermits.release();
        locations.suspect(VOLUME);
        Await.until(
                "the new location is known after a failed read",
                Await.MAX_TIMEOUT,
                () -> locations.holders(VOLUME).equals(on(4)));
    }

    /** Servers look up shards at startup, when another server may still be starting. */
    @Test
    void failedReadGetsFreshHolders() throws Exception {
        responsePermits.release(2);
        Map<Integer, List<ServerAddress>> stale = locations.holders(VOLUME);
        assertThat(locations.refreshedHolders(VOLUME, stale)).isEqualTo(on(2));
        assertThat(locations.refreshedHolders(VOLUME, stale))
                .as("another read that failed with the same stale locations")
                .isEqualTo(on(2));
    }

    @Test
    void freshLookupDoesNotReuseEarlierInFlightLookup() throws Exception {
        responsePermits.drainPermits();
        Thread.ofVirtual().start(() -> locations.holders(VOLUME));
        Await.until("the lookup has started", Await.MAX_TIMEOUT, () -> lookups.get() == 1);
        FutureTask<Map<Integer, List<ServerAddress>>> now = new FutureTask<>(() -> locations.holdersNow(VOLUME));
        Thread caller = Thread.ofPlatform().start(now);
        Await.until(
                "the caller blocks on that lookup", Await.MAX_TIMEOUT, () -> caller.getState() == Thread.State.BLOCKED);
        responsePermits.release(2);
        assertThat(now.get()).isEqualTo(on(2));
    }

    @Test
    void rateLimitsLookupsWhileMastersAreUnresponsive() {
        ShardLocations withoutMasters = new ShardLocations(
                _ -> {
                    lookups.incrementAndGet();
                    return Optional.empty();
                },
                nowNanos::get);
        for (int deletion = 0; deletion < 3; deletion++) withoutMasters.holdersNow(VOLUME);
        assertThat(lookups).hasValue(1);
        advanceSeconds(1);
        withoutMasters.holdersNow(VOLUME);
        assertThat(lookups).hasValue(2);
    }

    private void advanceSeconds(int seconds) {
        nowNanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void failedLookupDoesNotRuleOutShards() {
        assertThat(new ShardLocations(_ -> Optional.empty(), Ticker.system()).mayHaveShards(VOLUME))
                .isTrue();
        assertThat(new ShardLocations(_ -> Optional.of(Map.of()), Ticker.system()).mayHaveShards(VOLUME))
                .isFalse();
    }
}
