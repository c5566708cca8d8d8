package dev.kelpfs.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadBalancerDrainTest {
    private Duration now = Duration.ZERO;
    private long requests;
    private Runnable traffic = () -> {};

    private final LoadBalancerDrain drain = new LoadBalancerDrain(new Ticker() {
        @Override
        public long nanos() {
            return now.toNanos();
        }

        @Override
        public void sleep(Duration time) {
            now = now.plus(time);
            traffic.run();
        }
    });

    @Test
    void serverThatWasOnlyAwaitedAtStartupStopsImmediately() throws InterruptedException {
        for (int i = 0; i < 10; i++)
            assertThat(drain.probe(() -> Optional.of("no quorum"))).contains("no quorum");
        assertThat(probe()).isEmpty();
        assertThat(stop()).isZero();
    }

    @Test
    void serverThatIsNoLongerProbedStopsImmediately() throws InterruptedException {
        addLoadBalancer();
        now = now.plusMinutes(1);
        assertThat(stop()).isZero();
    }

    @Test
    void waitsUntilOnlyProbesArrive() throws InterruptedException {
        addLoadBalancer();
        traffic = () -> {
            assertThat(probe()).contains("this server is shutting down");
            if (now.toMillis() <= 2000) requests++;
        };
        assertThat(stop()).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void idleServerWaitsForAProbe() throws InterruptedException {
        addLoadBalancer();
        traffic = () -> {
            if (now.toSeconds() == 4) probe();
        };
        assertThat(stop()).isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void clientsThatIgnoreReadinessDelayTheStopUntilTheTimeout() throws InterruptedException {
        addLoadBalancer();
        traffic = () -> {
            probe();
            requests++;
        };
        assertThat(stop()).isEqualTo(LoadBalancerDrain.TIMEOUT);
    }

    private void addLoadBalancer() {
        for (int i = 0; i < 3; i++) probe();
    }

    private Optional<String> probe() {
        requests++;
        return drain.probe(Optional::empty);
    }

    /** Returns how long the drain took. */
    private Duration stop() throws InterruptedException {
        Duration start = now;
        drain.begin();
        drain.await(() -> requests);
        return now.minus(start);
    }
}
