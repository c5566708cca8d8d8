package dev.kelpfs.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.FileId;
import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests uploads whose first write does not end until the test lets it. */
class HedgedUploadsTest {
    private static final Assignment FIRST = on(1, "a:1", "b:1");

    private static FakeCluster cluster;
    private static KelpClient client;

    @BeforeAll
    static void start() throws IOException {
        cluster = new FakeCluster(1);
        ClientOptions defaults = ClientOptions.of(cluster.masterAddress());
        // With a stopped clock, every write has a latency of zero and the delay stays at its minimum.
        client = KelpClient.connect(new ClientOptions(
                defaults.masters(),
                defaults.retryTimeout(),
                defaults.requestTimeout(),
                defaults.chunks(),
                defaults.behavior(),
                () -> 0));
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    private static Assignment on(int volume, String... servers) {
        List<Location> locations =
                Arrays.stream(servers).map(url -> new Location(url, url, 2, "")).toList();
        return new Assignment(FileId.parse(volume + ",01637037d6"), 0, 1, locations, "", Placement.DEFAULT);
    }

    private abstract static class Steps implements UploadSteps<Assignment> {
        final CompletableFuture<Void> firstWriteEnds = new CompletableFuture<>();
        final AtomicInteger assignments = new AtomicInteger();
        final List<Assignment> written = new CopyOnWriteArrayList<>();
        final List<Assignment> discarded = new CopyOnWriteArrayList<>();

        @Override
        public Assignment store(Assignment id, Duration timeout) throws KelpException {
            written.add(id);
            if (id.equals(FIRST)) firstWriteEnds.join();
            return id;
        }

        @Override
        public void discard(Assignment id) {
            discarded.add(id);
        }
    }

    @Test
    void overdueWriteMovesToOtherServersAndIsDeletedOnceItEnds() throws Exception {
        Assignment elsewhere = on(3, "a:1", "c:1");
        Steps steps = new Steps() {
            @Override
            public Assignment assign() {
                return assignments.incrementAndGet() == 1 ? on(2, "b:1", "a:1") : elsewhere;
            }
        };
        assertThat(client.put(FIRST, 10, steps)).isEqualTo(elsewhere);
        assertThat(steps.written).containsExactlyInAnyOrder(FIRST, elsewhere);
        assertThat(steps.discarded).as("a deletion could overtake the write").isEmpty();
        Await.until(
                "both replicas are reported",
                Await.MAX_TIMEOUT,
                () -> cluster.reported.containsAll(List.of("a:1", "b:1")));

        steps.firstWriteEnds.complete(null);
        Await.until("the late write is deleted", Await.MAX_TIMEOUT, () -> steps.discarded.equals(List.of(FIRST)));
    }

    @Test
    void slowWriteSucceedsWithoutMastersOrOtherServers() throws Exception {
        Steps steps = new Steps() {
            @Override
            public Assignment assign() throws KelpException {
                if (assignments.incrementAndGet() == 1) throw KelpException.unavailable("no master");
                if (assignments.get() == 3) firstWriteEnds.complete(null);
                return on(2, "a:1", "b:1");
            }
        };
        assertThat(client.put(FIRST, 10, steps)).isEqualTo(FIRST);
        assertThat(steps.written).containsExactly(FIRST);
        assertThat(steps.discarded).isEmpty();
    }

    @Test
    void slowWriteSucceedsAlthoughItsHedgeFails() throws Exception {
        Steps steps = new Steps() {
            @Override
            public Assignment assign() {
                return on(2 + assignments.getAndIncrement(), "c:1");
            }

            @Override
            public Assignment store(Assignment id, Duration timeout) throws KelpException {
                if (!id.equals(FIRST)) throw new KelpException("disk error", 500);
                return super.store(id, timeout);
            }

            @Override
            public void discard(Assignment id) {
                super.discard(id);
                firstWriteEnds.complete(null);
            }
        };
        assertThat(client.put(FIRST, 10, steps)).isEqualTo(FIRST);
        assertThat(steps.discarded).contains(on(2, "c:1")).doesNotContain(FIRST);
    }

    @Test
    void bugInStepReachesCaller() {
        Steps steps = new Steps() {
            @Override
            public Assignment assign() {
                return FIRST;
            }

            @Override
            public Assignment store(Assignment id, Duration timeout) {
                throw new IllegalStateException("bug");
            }
        };
        assertThatThrownBy(() -> client.put(FIRST, 10, steps)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void delayFollowsOverloadButNotOutliers() {
        HedgeDelay delay = new HedgeDelay();
        for (int i = 0; i < 100; i++) delay.record(i % 4 == 0 ? Duration.ofMinutes(1) : Duration.ofMillis(2));
        assertThat(delay.current()).isEqualTo(HedgeDelay.MIN);
        for (int i = 0; i < 20; i++) delay.record(Duration.ofSeconds(2));
        assertThat(delay.current()).isEqualTo(Duration.ofSeconds(6));
    }

    @Test
    void unconfirmedWriteIsDeletedAgainForHours() {
        AtomicLong nanos = new AtomicLong();
        List<Duration> deletions = new CopyOnWriteArrayList<>();
        try (AbandonedIds abandoned =
                new AbandonedIds(ids -> deletions.add(Duration.ofNanos(nanos.get())), nanos::get)) {
            abandoned.add(FIRST.id());
            for (int seconds = 0; seconds < 200_000; seconds += 5) {
                nanos.addAndGet(Duration.ofSeconds(5).toNanos());
                abandoned.deleteDue();
            }
        }
        assertThat(new ArrayList<>(deletions)).hasSize(7).anyMatch(time -> time.toHours() >= 7);
    }
}
