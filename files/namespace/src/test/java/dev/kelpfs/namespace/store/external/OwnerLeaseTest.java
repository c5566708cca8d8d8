package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Interleaves filers on one thread and a virtual clock. A filer that does not run counts as paused. */
class OwnerLeaseTest {
    private static final List<RowChange> CHANGE = List.of(new RowChange.Put("/", "f", new byte[1], 0));
    private static final ServerAddress ADDRESS = ServerAddress.parse("filer:8888");

    private final MemoryRows rows = new MemoryRows(100);
    private final List<String> fenced = new ArrayList<>();
    private final List<OwnerLease> acquired = new ArrayList<>();
    private long nanos;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Step duringSleep = () -> {};

    private interface Step {
        void run() throws IOException;
    }

    private final Ticker ticker = new Ticker() {
        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void sleep(Duration time) {
            nanos += time.toNanos();
            succeeds(duringSleep);
        }
    };

    private static boolean succeeds(Step step) {
        try {
            step.run();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private FilerStore connect() {
        return rows.connect(Long.MAX_VALUE);
    }

    /** Returns a connection that runs a step just before its request with the given zero-based number. */
    private FilerStore interruptedAt(int request, Step step) {
        int[] requests = new int[1];
        return interruptedIf(_ -> requests[0]++ == request, step);
    }

    /** Returns a connection that runs a step just before each call whose method name matches. */
    private FilerStore interruptedIf(Predicate<String> matches, Step step) {
        FilerStore connection = connect();
        return (FilerStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {FilerStore.class}, (_, method, arguments) -> {
                    if (matches.test(method.getName())) succeeds(step);
                    try {
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private StoreOwner owner(long seed) {
        return new StoreOwner(Optional.of(ADDRESS), ticker, new Random(seed), fenced::add);
    }

    private OwnerLease acquire(FilerStore database, long seed) throws IOException {
        OwnerLease lease = OwnerLease.acquire(database, () -> now, owner(seed));
        acquired.add(lease);
        return lease;
    }

    @Test
    void exactlyOneOfTwoConcurrentStartsOwnsTheDatabase() throws IOException {
        // The seeds decide which claim is the later one.
        for (long[] seeds : new long[][] {{1, 2}, {2, 1}}) {
            for (int request = 0; request < 3; request++) {
                connect().write(List.of(new RowChange.Clear("kelp.filer")));
                acquired.clear();
                FilerStore slow = interruptedAt(request, () -> acquire(connect(), seeds[0]));
                succeeds(() -> acquire(slow, seeds[1]));
                assertThat(acquired)
                        .as("second start before request %d", request)
                        .filteredOn(lease -> succeeds(lease::confirm))
                        .hasSize(1);
            }
        }
    }

    @Test
    void renewedLeaseRejectsOtherFilers() throws IOException {
        duringSleep = acquire(connect(), 1)::maintain;
        assertThatThrownBy(() -> acquire(connect(), 2))
                .isInstanceOfSatisfying(
                        DatabaseInUseException.class, e -> assertThat(e.owner()).contains(ADDRESS));
        assertThat(fenced).isEmpty();
    }

    @Test
    void renewalJustBeforeTheTakeoverIsWaitedOut() throws IOException {
        OwnerLease old = acquire(connect(), 1);
        int[] writes = new int[1];
        acquire(interruptedIf(method -> method.equals("write") && writes[0]++ == 0, old::maintain), 2);
        assertThat(nanos).isGreaterThanOrEqualTo(Duration.ofSeconds(8).toNanos());
        assertThatThrownBy(old::confirm).hasMessageContaining("fenced");
    }

    @Test
    void successorsDoNotClaimInLockstep() throws IOException {
        acquire(connect(), 0);
        List<Duration> delays = new ArrayList<>();
        for (long seed = 1; seed <= 5; seed++) {
            long startNanos = nanos;
            acquire(connect(), seed);
            delays.add(ticker.since(startNanos));
        }
        assertThat(delays)
                .doesNotHaveDuplicates()
                .allMatch(delay -> delay.toMillis() >= 4000 && delay.toMillis() < 5500);
    }

    @Test
    void deposedOwnerStaysFencedAfterItsSuccessorHasStopped() throws IOException {
        OwnerLease old = acquire(connect(), 1);
        acquire(connect(), 2).release();
        assertThatThrownBy(() -> old.write(CHANGE)).hasMessageContaining("fenced");
        assertThat(connect().find("/", "f")).isEmpty();
        assertThat(fenced).hasSize(1);
    }

    @Test
    void writeThatOverlapsATakeoverIsNotAcknowledged() throws IOException {
        OwnerLease old = acquire(interruptedAt(3, () -> acquire(connect(), 2)), 1);
        assertThatThrownBy(() -> old.write(CHANGE)).hasMessageContaining("fenced");
    }

    @Test
    void delayedWriteDoesNotReplaceThatOfASuccessorWhoseClockIsBehind() throws IOException {
        List<RowChange> newer = List.of(new RowChange.Put("/", "f", new byte[] {2}, 0));
        OwnerLease old = acquire(
                interruptedAt(3, () -> {
                    now = now.minusSeconds(3600);
                    acquire(connect(), 2).release();
                    acquire(connect(), 3).write(newer);
                }),
                1);

        assertThatThrownBy(() -> old.write(CHANGE)).hasMessageContaining("fenced");

        assertThat(connect().find("/", "f").orElseThrow()).containsExactly(2);
    }

    @Test
    void deposedOwnerReturnsNoRows() throws IOException {
        // The old owner's renewal thread sleeps in real time, and is paused by the broken connection.
        MemoryRows.Connection connection = rows.connect(Long.MAX_VALUE);
        StoreOwner paused = new StoreOwner(() -> nanos, new Random(1));
        try (OwnedDatabase old = OwnedDatabase.acquire(connection, () -> now, paused)) {
            connection.breakAfter(0);
            acquire(connect(), 2);
            List<Step> reads = List.of(
                    () -> old.find("/", "f"),
                    () -> old.findAll(List.of()),
                    () -> old.list("/", "", true, 1),
                    () -> old.value(new byte[1]));
            for (Step read : reads) assertThatThrownBy(read::run).hasMessageContaining("fenced");
        }
    }

    @Test
    void expiredLeaseWithoutSuccessorStillServes() throws IOException {
        MemoryRows.Connection connection = rows.connect(Long.MAX_VALUE);
        OwnerLease lease = acquire(connection, 1);
        connection.breakAfter(0);
        nanos += Duration.ofHours(1).toNanos();
        assertThat(succeeds(lease::maintain)).isFalse();
        lease.confirm();
        connection.repair();
        lease.write(CHANGE);
        assertThat(fenced).isEmpty();
    }

    @Test
    void releasedLeaseIsAcquiredWithoutWaiting() throws IOException {
        acquire(connect(), 1).release();
        acquire(connect(), 2);
        assertThat(nanos).isZero();
        assertThat(OwnerClaim.readAll(connect())).hasSize(1);
    }

    @Test
    void ownerFromAnEarlierReleaseIsRespected() throws IOException {
        duringSleep = () -> connect()
                .write(List.of(new RowChange.Put(
                        "kelp.filer", "owner", ("id " + nanos).getBytes(StandardCharsets.US_ASCII), 0)));
        duringSleep.run();
        assertThatThrownBy(() -> acquire(connect(), 1)).isInstanceOf(DatabaseInUseException.class);
    }
}
