package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a server that sends heartbeats but is unreachable. No ids are wasted on it, and requests that can use other
 * servers do not wait.
 */
class UnreachableServerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private MasterHarness harness;
    /** A port where the kernel accepts connections but nothing responds. */
    private ServerSocket silentSocket;
    /** One thread per client, because the common pool has only one thread on a small machine. */
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    /** Sends heartbeats; without them, a server stops getting volumes after a few seconds. */
    private final ScheduledExecutorService heartbeatTimer = Executors.newSingleThreadScheduledExecutor();

    @BeforeEach
    void start() throws Exception {
        harness = new MasterHarness();
        silentSocket = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void stop() throws Exception {
        heartbeatTimer.shutdownNow();
        clients.shutdownNow();
        harness.close();
        silentSocket.close();
    }

    @Test
    void volumesAreCreatedOnOtherServersWithoutWastingIds() throws Exception {
        FakeVolumeServer a = harness.connected("a", "r1", 100);
        FakeVolumeServer b = harness.connected("b", "r1", 100);
        FakeVolumeServer silent = silent("silent", "r1");
        AssignResponse assigned = assignWithRetry("", "001");
        assertThat(Set.of(
                        assigned.getLocation().getUrl(), assigned.getReplicas(0).getUrl()))
                .containsExactlyInAnyOrder(a.url(), b.url());
        Await.until("all volumes are created", TIMEOUT, () -> a.volumes.size() == 6 && b.volumes.size() == 6);
        assertThat(new TreeSet<>(a.volumes.keySet())).containsExactly(1, 2, 3, 4, 5, 6);
        assertThat(silent.volumes).isEmpty();
    }

    @Test
    void layoutsGrowInParallelDespiteUnreachableServers() throws Exception {
        FakeVolumeServer good = harness.connected("good", "r1", 1000);
        List<FakeVolumeServer> sending = new ArrayList<>(List.of(good));
        for (int i = 0; i < 5; i++) sending.add(silent("silent" + i, "r1"));
        heartbeatTimer.scheduleWithFixedDelay(
                () -> sending.forEach(server -> server.send(server.full())), 1, 1, TimeUnit.SECONDS);
        List<Future<AssignResponse>> all = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            String collection = "c" + i;
            all.add(clients.submit(() -> assignWithRetry(collection, "000")));
        }
        for (Future<AssignResponse> one : all) {
            assertThat(one.get(60, TimeUnit.SECONDS).getLocation().getUrl()).isEqualTo(good.url());
        }
        Await.until("every layout has its volume", TIMEOUT, () -> good.volumes.size() == 8);
        assertThat(new TreeSet<>(good.volumes.keySet()).last())
                .as("no id was wasted")
                .isEqualTo(8);
    }

    @Test
    void errorNamesUnreachableServer() throws Exception {
        harness.connected("a", "r1", 100);
        silent("silent", "r1");
        // On a busy machine, the first response may report that volumes are still being created.
        Await.until("the error names the server", TIMEOUT, () -> {
            var response = harness.get("/dir/assign?replication=001");
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.headers().firstValue("Retry-After")).contains("1");
            return response.body().contains("silent is not responding");
        });
        assertThat(harness.get("/vol/grow?count=1&dataNode=silent").body()).contains("silent is not responding");
    }

    @Test
    void growthReportsUnresponsiveServers() throws Exception {
        for (int i = 0; i < 6; i++) silent("silent" + i, "r1");
        assertThat(harness.get("/vol/grow?count=1").body())
                .contains("is not responding")
                .contains("; and 2 more servers")
                .doesNotContain("free slot");
    }

    @Test
    void retriesServerAfterReconnect() throws Exception {
        FakeVolumeServer server = silent("a", "r1");
        assertThat(harness.get("/dir/assign").statusCode()).isEqualTo(503);
        server.disconnect();
        Await.until(
                "the server is disconnected",
                TIMEOUT,
                () -> harness.get("/dir/status").body().contains("\"DataCenters\":null"));
        server.reportGrpcPort(0);
        server.join(harness.address());
        assertThat(assignWithRetry("", "000").getFid()).isNotEmpty();
    }

    private AssignResponse assign(String collection, String replication) {
        return harness.grpc()
                .assign(AssignRequest.newBuilder()
                        .setCollection(collection)
                        .setReplication(replication)
                        .build());
    }

    /** Retries on retryable errors, because ten seconds may not be enough on a busy machine. */
    private AssignResponse assignWithRetry(String collection, String replication) {
        while (true) {
            try {
                return assign(collection, replication);
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.RESOURCE_EXHAUSTED) throw e;
            }
        }
    }

    private FakeVolumeServer silent(String id, String rack) throws Exception {
        FakeVolumeServer server = harness.server(id, "dc1", rack, 100);
        server.reportGrpcPort(silentSocket.getLocalPort());
        server.join(harness.address());
        return server;
    }
}
