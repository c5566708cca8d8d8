package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Verifies that a server that stops sending heartbeats gets no volumes. Requests that need it get a retryable error,
 * because it may come back.
 */
class SilentServerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private MasterHarness harness;
    private FakeVolumeServer a;
    private FakeVolumeServer b;

    @BeforeEach
    void start() throws Exception {
        harness = new MasterHarness();
        a = harness.connected("a", "r1", 100);
        b = harness.server("b", "dc1", "r1", 100);
        b.sendsOneHeartbeat = true;
        b.join(harness.address());
        harness.skip(Duration.ofSeconds(20));
        a.send(a.full());
        // Both servers count as silent until the heartbeat from a arrives.
        Await.until(
                "only b counts as silent",
                TIMEOUT,
                () -> harness.get("/ui/index.html").body().split("<td>silent</td>").length == 2);
    }

    @AfterEach
    void stop() {
        harness.close();
    }

    @Test
    void requestsNeedingSilentServerAreRetryable() throws Exception {
        var rejected = harness.get("/dir/assign?replication=001");
        assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(503);
        assertThat(rejected.headers().firstValue("Retry-After")).contains("1");
        assertThat(rejected.body()).containsPattern("volume server b has not sent a heartbeat for [2-5]\\d s");
        assertThat(harness.get("/vol/grow?count=1&replication=001").body())
                .containsPattern("volume server b has not sent a heartbeat for [2-5]\\d s");
        assertThat(harness.get("/dir/assign").statusCode())
                .as("requests that do not need it succeed")
                .isEqualTo(200);
        assertThat(b.volumes).isEmpty();
    }

    @Test
    void resumesWritesAfterNextHeartbeat() throws Exception {
        assertThat(harness.get("/dir/assign?replication=001").statusCode()).isEqualTo(503);
        b.send(b.full());
        Await.until(
                "b receives writes",
                TIMEOUT,
                () -> harness.get("/dir/assign?replication=001").statusCode() == 200);
        assertThat(b.volumes).isNotEmpty();
    }

    @Test
    void leavesTopologyAfterTimeout() throws Exception {
        // Pass one minute without heartbeats from b, leaving enough time for a's next heartbeat even on a busy machine.
        harness.skip(Duration.ofSeconds(42));
        a.send(a.full());
        Await.until(
                "b is removed",
                TIMEOUT,
                () -> harness.get("/dir/assign?replication=001").statusCode() == 406);
        assertThat(harness.get("/dir/assign?replication=001").body())
                .contains("replication 001 needs 2 servers in one rack, but only 1 is known");
    }
}
