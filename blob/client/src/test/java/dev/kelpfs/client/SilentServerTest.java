package dev.kelpfs.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.client.MasterClient.VolumeLookup;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests servers that accept requests but never respond, like a paused process. */
class SilentServerTest {
    private static final VolumeId THREE = new VolumeId(3);
    private static final List<Location> SERVERS = List.of(new Location("a:1", "a:1", 2, ""));

    private static final VolumeLookup FOUND = new VolumeLookup(Map.of(THREE, SERVERS), Map.of());

    private final AtomicLong nanos = new AtomicLong();
    private final ClientOptions options =
            withTestClock(ClientOptions.of(List.of(new ServerAddress("127.0.0.1", 1, 2))));

    private ClientOptions withTestClock(ClientOptions defaults) {
        return new ClientOptions(
                defaults.masters(),
                defaults.retryTimeout(),
                defaults.requestTimeout(),
                defaults.chunks(),
                defaults.behavior(),
                nanos::get);
    }

    /** Regression test: the server stalled every read that tried it first, over and over. */
    @Test
    void readersAvoidUnresponsiveServer() throws IOException {
        try (FakeCluster cluster = new FakeCluster(2)) {
            ClientOptions near = ClientOptions.of(cluster.masterAddress())
                    .withRequestTimeout(Duration.ofSeconds(3))
                    .near(cluster.server(0).dataCenter());
            try (KelpClient client = KelpClient.connect(near)) {
                StoredFile stored = client.put(NewFile.of(new byte[10]), Placement.DEFAULT);
                cluster.server(0).hangs = true;
                for (int i = 0; i < 4; i++)
                    assertThat(client.get(stored.id()).orElseThrow().readAll()).hasSize(10);
                assertThat(cluster.server(0).hungRequests.get()).isPositive().isLessThan(4);
            }
        }
    }

    /** Regression test: the first server used up the client's entire retry timeout. */
    @Test
    void uploadFailsOverDespiteShortRetryTimeout() throws IOException {
        try (FakeCluster cluster = new FakeCluster(2)) {
            cluster.failures.add(500);
            cluster.master.holders = List.of(0);
            ClientOptions defaults = ClientOptions.of(cluster.masterAddress());
            // The clock advances one second on every read.
            ClientOptions shortRetry = new ClientOptions(
                    defaults.masters(),
                    Duration.ofMillis(200),
                    defaults.requestTimeout(),
                    defaults.chunks(),
                    defaults.behavior(),
                    () -> nanos.addAndGet(TimeUnit.SECONDS.toNanos(1)));
            try (KelpClient client = KelpClient.connect(shortRetry)) {
                StoredFile stored = client.put(
                        NewFile.of(new byte[10]), Placement.DEFAULT, first -> cluster.master.holders = List.of(1));
                assertThat(stored.url()).contains(cluster.server(1).url());
            }
        }
    }

    @Test
    void splitsTimeBudgetAcrossSteps() {
        TimeLimit time = TimeLimit.ofRead(options);
        Duration max = Duration.ofMinutes(1);
        assertThat(time.share(3, max)).isEqualTo(Duration.ofSeconds(10));
        assertThat(time.share(3, Duration.ofSeconds(2))).isEqualTo(Duration.ofSeconds(2));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
        assertThat(time.share(2, max)).isEqualTo(Duration.ofSeconds(10));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(21));
        assertThat(time.remaining()).isZero();
        assertThat(time.share(1, max)).as("final attempt").isEqualTo(Duration.ofSeconds(1));
    }

    /** Regression test: readers of one volume queued behind each other's lookups. */
    @Test
    void sharedLookupRespectsReaderDeadline() throws Exception {
        CountDownLatch lookupStarted = new CountDownLatch(1);
        CountDownLatch lookupReleased = new CountDownLatch(1);
        VolumeLocations locations = locations(() -> {
            lookupStarted.countDown();
            lookupReleased.await();
            return FOUND;
        });
        CompletableFuture<List<Location>> first = CompletableFuture.supplyAsync(() -> {
            try {
                return locations.find(THREE, TimeLimit.ofRead(options));
            } catch (KelpException e) {
                throw new IllegalStateException(e);
            }
        });
        lookupStarted.await();
        TimeLimit late = TimeLimit.ofRead(options);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(31));
        assertThatThrownBy(() -> locations.find(THREE, late))
                .isInstanceOfSatisfying(
                        KelpException.class,
                        failed -> assertThat(failed.reason()).isEqualTo(KelpException.Reason.UNAVAILABLE));
        lookupReleased.countDown();
        assertThat(first.get()).isEqualTo(SERVERS);
        assertThat(locations.find(THREE, late)).isEqualTo(SERVERS);
    }

    /**
     * Regression test: one failed read dropped a volume's locations until a master was back, even though its server had
     * recovered.
     */
    @Test
    void keepsCachedLocationsWhileMasterIsDown() throws KelpException {
        int[] lookups = new int[1];
        VolumeLocations locations = locations(() -> {
            if (lookups[0]++ == 0) return FOUND;
            throw KelpException.unavailable("no master");
        });
        TimeLimit time = TimeLimit.ofRead(options);
        assertThat(locations.find(THREE, time)).isEqualTo(SERVERS);
        assertThatThrownBy(() -> locations.refresh(THREE, time)).hasMessage("no master");
        assertThat(locations.find(THREE, time)).isEqualTo(SERVERS);
    }

    private interface Response {
        VolumeLookup get() throws KelpException, InterruptedException;
    }

    private VolumeLocations locations(Response response) {
        return new VolumeLocations(
                options,
                new VolumeLocationMap(10),
                (volume, time) -> {
                    try {
                        return response.get();
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                },
                new Random(1));
    }
}
