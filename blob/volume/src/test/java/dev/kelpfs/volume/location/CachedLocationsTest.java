package dev.kelpfs.volume.location;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests which volume locations are cached, for how long, and when a master is queried. */
class CachedLocationsTest {
    private static final VolumeId VOLUME = new VolumeId(7);
    private static final LocationResult ON_A = at("a:8080");
    private static final LocationResult ON_A_AND_B = at("a:8080", "b:8080");
    private static final LocationResult NO_MASTER = new LocationResult.Unknown("connection refused");

    private final AtomicLong nanos = new AtomicLong(5);
    private final AtomicInteger lookups = new AtomicInteger();
    private final Deque<Runnable> background = new ArrayDeque<>();
    private volatile LocationResult masterResult = ON_A;
    private final CachedLocations locations = new CachedLocations(
            _ -> {
                lookups.incrementAndGet();
                return masterResult;
            },
            nanos::get,
            background::add);

    private static LocationResult at(String... urls) {
        List<ReplicaLocation> holders = new ArrayList<>();
        for (String url : urls) holders.add(new ReplicaLocation(ServerAddress.parse(url), url, ""));
        return new LocationResult.Found(holders);
    }

    private void advance(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void freshEntriesNeedNoLookup() {
        assertThat(locations.cached(VOLUME)).isEmpty();
        assertThat(locations.locate(VOLUME)).isEqualTo(ON_A);
        advance(Duration.ofSeconds(9));
        assertThat(locations.locate(VOLUME)).isEqualTo(ON_A);
        assertThat(locations.cached(VOLUME)).isPresent();
        assertThat(lookups).hasValue(1);
    }

    @Test
    void ageingEntriesAreRefreshedInTheBackground() {
        locations.locate(VOLUME);
        masterResult = ON_A_AND_B;
        advance(Duration.ofSeconds(15));
        assertThat(locations.locate(VOLUME)).isEqualTo(ON_A);
        assertThat(locations.cached(VOLUME)).isPresent();
        assertThat(background).as("one lookup at a time").hasSize(1);
        background.remove().run();
        assertThat(locations.locate(VOLUME)).isEqualTo(ON_A_AND_B);
        assertThat(lookups).hasValue(2);
    }

    @Test
    void oldEntriesAreUsedOnlyWithoutAMaster() {
        locations.locate(VOLUME);
        advance(Duration.ofMinutes(2));
        masterResult = NO_MASTER;
        assertThat(locations.cached(VOLUME)).as("requires a lookup first").isEmpty();
        assertThat(locations.locate(VOLUME)).isEqualTo(ON_A);
        assertThat(locations.cached(VOLUME))
                .as("the stale entry is the best available")
                .isPresent();
        assertThat(lookups).hasValue(2);
        masterResult = ON_A_AND_B;
        advance(Duration.ofMinutes(1));
        assertThat(locations.locate(VOLUME)).isEqualTo(ON_A_AND_B);
    }

    @Test
    void entriesExpireAfterTenMinutes() {
        locations.locate(VOLUME);
        masterResult = NO_MASTER;
        for (int i = 0; i < 11; i++) {
            advance(Duration.ofSeconds(50));
            if (i < 10) assertThat(locations.locate(VOLUME)).isEqualTo(ON_A);
        }
        advance(Duration.ofSeconds(60));
        assertThat(locations.locate(VOLUME)).isEqualTo(NO_MASTER);
    }

    @Test
    void droppedEntriesAreLookedUpAgain() {
        locations.locate(VOLUME);
        masterResult = ON_A_AND_B;
        locations.invalidate(VOLUME);
        assertThat(locations.cached(VOLUME)).isEmpty();
        assertThat(locations.locate(VOLUME)).isEqualTo(ON_A_AND_B);
    }

    @Test
    void missingVolumesAreCachedForOneSecond() {
        masterResult = new LocationResult.NotFound();
        locations.locate(VOLUME);
        locations.locate(VOLUME);
        assertThat(lookups).hasValue(1);
        advance(Duration.ofSeconds(1));
        masterResult = ON_A;
        assertThat(locations.locate(VOLUME)).isEqualTo(ON_A);
    }

    @Test
    void concurrentLookupsShareOneRequest() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        AtomicInteger count = new AtomicInteger();
        CachedLocations slow = new CachedLocations(
                _ -> {
                    count.incrementAndGet();
                    started.countDown();
                    try {
                        assertThat(release.await(60, TimeUnit.SECONDS)).isTrue();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    return ON_A;
                },
                nanos::get,
                background::add);
        List<Thread> threads = new ArrayList<>();
        AtomicInteger correct = new AtomicInteger();
        threads.add(Thread.ofVirtual().start(() -> slow.locate(VOLUME)));
        assertThat(started.await(60, TimeUnit.SECONDS)).isTrue();
        for (int i = 0; i < 20; i++) {
            threads.add(Thread.ofVirtual().start(() -> {
                if (slow.locate(VOLUME).equals(ON_A)) correct.incrementAndGet();
            }));
        }
        release.countDown();
        for (Thread thread : threads) thread.join();
        assertThat(correct).hasValue(20);
        assertThat(count).hasValue(1);
    }
}
