package dev.kelpfs.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that clients report servers that failed a write to the master. */
class FailedWriteReporterTest {
    private static final int ROUNDS = 50;
    private static final NewFile FILE = NewFile.of(new byte[1]);

    private final AtomicLong nanos = new AtomicLong();
    private FakeCluster cluster;
    private KelpClient client;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(2);
        ClientOptions defaults = ClientOptions.of(cluster.masterAddress());
        client = KelpClient.connect(new ClientOptions(
                defaults.masters(),
                Duration.ZERO,
                defaults.requestTimeout(),
                defaults.chunks(),
                defaults.behavior(),
                nanos::get));
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    private void failToStore() {
        assertThatThrownBy(() -> client.put(FILE, Placement.DEFAULT)).isInstanceOf(KelpException.class);
    }

    @Test
    void reportsDeadServerAtMostOncePerSecond() throws Exception {
        cluster.server(0).stop();
        failToStore();
        failToStore();
        Await.until("the server is reported", Await.MAX_TIMEOUT, () -> !cluster.reported.isEmpty());
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        failToStore();
        Await.until(
                "the server is reported again a second later", Await.MAX_TIMEOUT, () -> cluster.reported.size() == 2);
        assertThat(cluster.reported).containsOnly(cluster.server(0).url());
    }

    @Test
    void reportsServerErrorsButNotRejections() throws Exception {
        cluster.failures.add(400);
        failToStore();
        cluster.master.holders = List.of(1, 0);
        cluster.failures.add(500);
        failToStore();
        Await.until("the failure is reported", Await.MAX_TIMEOUT, () -> !cluster.reported.isEmpty());
        assertThat(cluster.reported).containsExactly(cluster.server(1).url());
    }

    @Test
    void stopsReportingToSeaweedMaster() throws Exception {
        cluster.acceptsReports = false;
        cluster.server(0).stop();
        failToStore();
        Await.until("the master receives a report", Await.MAX_TIMEOUT, () -> !cluster.reported.isEmpty());
        for (int i = 0; i < ROUNDS; i++) {
            nanos.addAndGet(Duration.ofSeconds(2).toNanos());
            failToStore();
        }
        // Once the master has stopped, it has received all reports.
        cluster.stopMaster();
        assertThat(cluster.reported)
                .as("reporting stops after the UNIMPLEMENTED response")
                .hasSizeLessThan(ROUNDS);
    }
}
