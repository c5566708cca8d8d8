package dev.kelpfs.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reads and deletes against overloaded servers. */
class BusyServerIT {
    private static final byte[] HELLO = "hello".getBytes(StandardCharsets.US_ASCII);

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(1);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void retriesReadUntilAccepted(int busy) throws IOException {
        try (KelpClient client = KelpClient.connect(ClientOptions.of(cluster.masterAddress()))) {
            StoredFile stored = client.put(NewFile.of(HELLO), Placement.DEFAULT);
            cluster.failures.addAll(Collections.nCopies(5, busy));
            assertThat(client.get(stored.id()).orElseThrow().readAll()).isEqualTo(HELLO);
            assertThat(cluster.failures).isEmpty();
        }
    }

    /** Regression test: the read waited for a master lookup even though the location was already known. */
    @ParameterizedTest
    @ValueSource(ints = {429, 500, 503})
    void readUsesCachedLocationsWhileMasterIsDown(int failure) throws IOException {
        try (KelpClient client = KelpClient.connect(ClientOptions.of(cluster.masterAddress()))) {
            StoredFile stored = client.put(NewFile.of(HELLO), Placement.DEFAULT);
            assertThat(client.get(stored.id()).orElseThrow().readAll()).isEqualTo(HELLO);
            cluster.stopMaster();
            // Two failures in the first round, one in the second. Each later round waits twice as long for a master.
            cluster.failures.addAll(Collections.nCopies(3, failure));
            assertThat(client.get(stored.id()).orElseThrow().readAll()).isEqualTo(HELLO);
            assertThat(cluster.failures).isEmpty();
        }
    }

    /** Regression test: every request waited for 30 seconds, and so did the clients of filers and gateways. */
    @Test
    void serverRequestsFailFastInLongOutage() throws IOException {
        AtomicLong nanos = new AtomicLong();
        ClientOptions defaults =
                ClientOptions.of(cluster.masterAddress()).forServer().withoutFollowing();
        // The clock advances one second on every read.
        ClientOptions options = new ClientOptions(
                defaults.masters(),
                defaults.retryTimeout(),
                defaults.requestTimeout(),
                defaults.chunks(),
                defaults.behavior(),
                () -> nanos.addAndGet(1_000_000_000));
        try (KelpClient client = KelpClient.connect(options)) {
            for (int outage = 0; outage < 2; outage++) {
                cluster.master.failures.addAll(Collections.nCopies(100, Status.UNAVAILABLE));
                assertThat(attemptsUntilFailure(client))
                        .as("the master may recover soon")
                        .isGreaterThan(1);
                assertThat(attemptsUntilFailure(client)).isEqualTo(1);
                cluster.master.failures.clear();
                client.assign(Placement.DEFAULT, 1);
            }
        }
    }

    private int attemptsUntilFailure(KelpClient client) {
        int before = cluster.master.assigns.size();
        assertThatThrownBy(() -> client.assign(Placement.DEFAULT, 1)).isInstanceOf(KelpException.class);
        return cluster.master.assigns.size() - before;
    }

    @Test
    void serverWithSigningKeyReadsWithoutMaster() throws IOException {
        try (KelpClient client = KelpClient.connect(ClientOptions.of(cluster.masterAddress()), id -> "signed here")) {
            StoredFile stored = client.put(NewFile.of(HELLO), Placement.DEFAULT);
            assertThat(client.get(stored.id()).orElseThrow().readAll()).isEqualTo(HELLO);
            cluster.stopMaster();
            cluster.token = "signed here";
            assertThat(client.get(stored.id()).orElseThrow().readAll()).isEqualTo(HELLO);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void retriesDeleteUntilAccepted(int busy) throws IOException {
        try (KelpClient client = KelpClient.connect(ClientOptions.of(cluster.masterAddress()))) {
            StoredFile stored = client.put(NewFile.of(HELLO), Placement.DEFAULT);
            cluster.failures.addAll(Collections.nCopies(5, busy));
            assertThat(client.delete(stored.id())).isTrue();
            assertThat(cluster.failures).isEmpty();
            assertThat(cluster.files).isEmpty();
        }
    }

    @Test
    void deleteRetriesTimeOut() throws IOException {
        ClientOptions shortRetry = ClientOptions.of(cluster.masterAddress()).withRetryTimeout(Duration.ofMillis(300));
        try (KelpClient client = KelpClient.connect(shortRetry)) {
            StoredFile stored = client.put(NewFile.of(HELLO), Placement.DEFAULT);
            cluster.failures.addAll(Collections.nCopies(100, 503));
            assertThatThrownBy(() -> client.delete(stored.id())).hasMessageContaining("returned 503");
            assertThat(cluster.failures).isNotEmpty();
            assertThat(cluster.files).hasSize(1);
        }
    }

    @Test
    void readRetriesTimeOut() throws IOException {
        ClientOptions shortRetry = ClientOptions.of(cluster.masterAddress()).withRetryTimeout(Duration.ofMillis(300));
        try (KelpClient client = KelpClient.connect(shortRetry)) {
            StoredFile stored = client.put(NewFile.of(HELLO), Placement.DEFAULT);
            cluster.failures.addAll(Collections.nCopies(100, 503));
            assertThatThrownBy(() -> client.get(stored.id())).hasMessageContaining("returned 503");
            assertThat(cluster.failures).isNotEmpty();
        }
    }
}
