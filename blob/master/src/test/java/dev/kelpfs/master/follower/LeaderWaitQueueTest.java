package dev.kelpfs.master.follower;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.follower.LeaderTracker.Leader;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeaderWaitQueueTest {
    private static final ServerAddress FIRST = ServerAddress.parse("10.0.0.1:9333");
    private static final ServerAddress SECOND = ServerAddress.parse("10.0.0.2:9333");
    private static final int MANY = 1500;
    private static final int TIMEOUT_SECONDS = 60;

    private final AtomicLong clockOffsetNanos = new AtomicLong();
    private final FollowerLog log = new FollowerLog(FIRST);
    private final Ticker ticker = () -> System.nanoTime() + clockOffsetNanos.get();
    private final LeaderTracker leaderTracker = new LeaderTracker(log, () -> FIRST, ticker);
    private final LeaderWaitQueue waitQueue = new LeaderWaitQueue(leaderTracker, FollowerLog.QUORUM_POSSIBLE, ticker);

    private void advanceClock(Duration time) {
        clockOffsetNanos.addAndGet(time.toNanos());
    }

    /** For example, an assign request that waited for a new volume. */
    @Test
    void timeSpentOnLeaderDoesNotCountAsWaiting() throws Exception {
        assertThat(waitQueue.callLeader(this::slowAtFirst)).isEqualTo(SECOND);
    }

    private ServerAddress slowAtFirst(Leader leader) throws LeaderWaitQueue.RetryableException {
        if (leader.address().equals(FIRST)) {
            advanceClock(Duration.ofSeconds(5));
            log.follow(SECOND);
            throw new LeaderWaitQueue.RetryableException("it died", null);
        }
        return leader.address();
    }

    @Test
    void retriesAreLimited() {
        assertThatThrownBy(() -> waitQueue.callLeader(leader -> {
                    advanceClock(Duration.ofSeconds(5));
                    log.follow(leader.address().equals(FIRST) ? SECOND : FIRST);
                    throw new LeaderWaitQueue.RetryableException("it died, too", null);
                }))
                .isInstanceOf(LeaderWaitQueue.NoLeaderException.class)
                .hasMessageContaining("it died, too");
    }

    @Test
    void inFlightRequestsDoNotCountTowardsWaitLimit() throws Exception {
        CountDownLatch arrived = new CountDownLatch(MANY);
        CountDownLatch done = new CountDownLatch(1);
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < MANY; i++) {
                clients.submit(() -> waitQueue.callLeader(leader -> {
                    arrived.countDown();
                    return done.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                }));
            }
            try {
                assertThat(arrived.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
                assertThat(waitQueue.callLeader(Leader::address)).isEqualTo(FIRST);
            } finally {
                done.countDown();
            }
        }
    }
}
