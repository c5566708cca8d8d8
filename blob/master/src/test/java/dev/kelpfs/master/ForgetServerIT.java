package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.rpc.KelpPeerHeader;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.kelp.ForgetServerRequest;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import io.grpc.ClientInterceptor;
import io.grpc.stub.StreamObserver;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** Tests removing a permanently lost volume server, and attempts to remove a live one. */
class ForgetServerIT {
    @Test
    void removesOnlyDisconnectedServerAndAllowsRejoin() throws Exception {
        try (MasterHarness harness = new MasterHarness()) {
            FakeVolumeServer server = harness.connected("old", "r1", 100);
            assertThat(harness.get("/vol/grow?count=3").body()).isEqualTo("{\"count\":3}");
            harness.grpc().assign(AssignRequest.getDefaultInstance());
            assertRejected(harness, "10.0.0.9:8080", true, "unknown volume server 10.0.0.9:8080");
            assertRejected(harness, server.url(), true, "is connected; stop it first");

            server.disconnect();
            Await.until("the server is marked down", Await.MAX_TIMEOUT, () -> down(harness) == 1);
            assertRejected(harness, server.url(), false, "is still responding");
            assertThat(down(harness)).isEqualTo(1);
            // The master may not know about volumes that were being created when the server disconnected.
            assertThat(forget(harness, server.url(), true)).isBetween(1, server.volumes.size());
            assertThat(down(harness)).isZero();
            harness.restart();
            assertThat(down(harness)).as("the removal survives a restart").isZero();

            server.join(harness.address());
            int volume = server.volumes.keySet().iterator().next();
            Await.until(
                    "its volumes are found again",
                    Await.MAX_TIMEOUT,
                    () -> harness.get("/dir/lookup?volumeId=" + volume).body().contains(server.url()));
        }
    }

    @Test
    void removesOldIdOfRunningServer() throws Exception {
        try (MasterHarness harness = new MasterHarness()) {
            FakeVolumeServer server = harness.connected("old", "r1", 100);
            server.disconnect();
            Await.until("the server is marked down", Await.MAX_TIMEOUT, () -> down(harness) == 1);
            FakeVolumeServer again = harness.server("new", "dc1", "r1", 100);
            again.setHttpPort(
                    Integer.parseInt(server.url().substring(server.url().indexOf(':') + 1)));
            again.join(harness.address());
            forget(harness, server.url(), true);
            assertThat(down(harness)).isZero();
        }
    }

    /**
     * This is common with containers. Otherwise the old address would count as a lost server, and too many of those
     * stop all repairs.
     */
    @Test
    void recognizesServerAfterAddressChange() throws Exception {
        try (MasterHarness harness = new MasterHarness()) {
            FakeVolumeServer server = harness.server("old", "dc1", "r1", 100);
            for (int id = 5; id <= 6; id++)
                server.addVolume(VolumeInformationMessage.newBuilder().setId(id).setVersion(3));
            server.join(harness.address());
            Await.until(
                    "the server's volumes are committed",
                    Await.MAX_TIMEOUT,
                    () -> harness.get("/dir/assign").statusCode() == 200);
            server.disconnect();
            Await.until("the server is marked down", Await.MAX_TIMEOUT, () -> down(harness) == 1);
            FakeVolumeServer again = harness.server("new", "dc1", "r1", 100);
            again.useDirectoryOf("old");
            again.addVolume(VolumeInformationMessage.newBuilder().setId(5).setVersion(3));
            again.join(harness.address());
            Await.until("no server is down", Await.MAX_TIMEOUT, () -> down(harness) == 0);
            assertThat(harness.get("/dir/lookup?volumeId=5").body()).contains(again.url());
            HttpResponse<String> missing = harness.get("/dir/lookup?volumeId=6");
            assertThat(missing.statusCode()).as("the volume was never deleted").isEqualTo(503);
            assertThat(missing.body()).contains("is missing from new but was never deleted");
        }
    }

    /**
     * Also covers volumes that the server did not serve, and masters that restarted before the server was marked down.
     */
    @Test
    void removingSoleReplicaHolderRequiresForce() throws Exception {
        try (MasterHarness harness = new MasterHarness()) {
            String url;
            try (FakeVolumeServer server = new FakeVolumeServer(harness.rpc, "old", "dc1", "r1", 100)) {
                url = server.url();
                server.addVolume(VolumeInformationMessage.newBuilder()
                        .setId(5)
                        .setCollection("old")
                        .setVersion(3));
                server.addUnserved(7);
                server.join(harness.address());
                Await.until(
                        "the server's volumes are committed",
                        Await.MAX_TIMEOUT,
                        () -> harness.get("/dir/assign?collection=old").statusCode() == 200);
                harness.restart();
                assertThat(harness.get("/dir/lookup?volumeId=7").statusCode())
                        .as("the volume is not reported as deleted")
                        .isEqualTo(503);
            }
            Await.until("the server is marked down", Await.MAX_TIMEOUT, () -> down(harness) == 1);
            assertThat(harness.get("/dir/lookup?volumeId=7").statusCode())
                    .as("the volume is not reported as deleted")
                    .isEqualTo(503);
            assertRejected(harness, url, false, "no live server has volumes 5, 7 (not served by this server) from");
            assertThat(forget(harness, url, true)).isEqualTo(2);
            assertThat(down(harness)).isZero();
            assertThat(harness.get("/dir/lookup?volumeId=7").statusCode()).isEqualTo(404);
        }
    }

    /** Otherwise the data of its files would look orphaned. */
    @Test
    void tracksOfflineFilers() throws Exception {
        try (MasterHarness harness = new MasterHarness()) {
            harness.connected("v", "r1", 100);
            assertThat(harness.get("/vol/grow?count=1&collection=pics").statusCode())
                    .isEqualTo(200);
            StreamObserver<KeepConnectedRequest> kelp =
                    connect(harness, KelpPeerHeader.announcer(0xcafe), "main", "10.0.0.1:8888.18888");
            StreamObserver<KeepConnectedRequest> copy =
                    connect(harness, KelpPeerHeader.announcer(7), "main", "10.0.0.2:8888");
            StreamObserver<KeepConnectedRequest> seaweed =
                    connect(harness, KelpPeerHeader.announcer(), "", "10.0.0.3:8888");
            Await.until(
                    "all filers are registered",
                    Await.MAX_TIMEOUT,
                    () -> filers(harness, true).size() == 3);
            kelp.onCompleted();
            Await.until(
                    "one filer is offline",
                    Await.MAX_TIMEOUT,
                    () -> filers(harness, false).equals(List.of("10.0.0.1:8888.18888")));
            copy.onCompleted();
            seaweed.onCompleted();
            Await.until(
                    "all filers are offline",
                    Await.MAX_TIMEOUT,
                    () -> filers(harness, false).size() == 3);
            harness.restart();
            assertThat(filers(harness, false)).as("after a master restart").hasSize(3);
            HttpResponse<String> rejected = harness.get("/col/delete?collection=pics");
            assertThat(rejected.statusCode()).isEqualTo(409);
            assertThat(rejected.body())
                    .contains("10.0.0.1:8888 in group main", "10.0.0.3:8888,", "cluster.forget -filer=");

            // A filer is identified by its store, regardless of its address and group.
            connect(harness, KelpPeerHeader.announcer(0xcafe), "moved", "10.0.0.9:8888");
            Await.until(
                    "the filer is back online",
                    Await.MAX_TIMEOUT,
                    () -> filers(harness, true).equals(List.of("10.0.0.9:8888")));
            assertThatThrownBy(() -> forgetFiler(harness, "10.0.0.9:8888"))
                    .hasMessageContaining("is connected; stop it first");
            assertThatThrownBy(() -> forgetFiler(harness, "10.0.0.1:8888"))
                    .hasMessageContaining("unknown filer 10.0.0.1:8888");
            forgetFiler(harness, "7");
            forgetFiler(harness, "10.0.0.3:8888");
            assertThat(harness.get("/col/delete?collection=pics").statusCode()).isEqualTo(204);
        }
    }

    private static StreamObserver<KeepConnectedRequest> connect(
            MasterHarness harness, ClientInterceptor headers, String group, String address) {
        StreamObserver<KeepConnectedRequest> stream = harness.asyncGrpc()
                .withInterceptors(headers)
                .keepConnected(new Recorder<>(new LinkedBlockingQueue<>(), new LinkedBlockingQueue<>()));
        stream.onNext(KeepConnectedRequest.newBuilder()
                .setClientType("filer")
                .setFilerGroup(group)
                .setClientAddress(address)
                .build());
        return stream;
    }

    private static List<String> filers(MasterHarness harness, boolean served) {
        return harness.masters().health(HealthRequest.getDefaultInstance()).getFilersList().stream()
                .filter(store -> store.getServed() == served)
                .map(store -> store.getFiler().getAddress())
                .sorted()
                .toList();
    }

    private static void forgetFiler(MasterHarness harness, String filer) {
        harness.masters()
                .forgetServer(ForgetServerRequest.newBuilder()
                        .setServer(filer)
                        .setIsFiler(true)
                        .build());
    }

    private static void assertRejected(MasterHarness harness, String server, boolean force, String reason) {
        assertThatThrownBy(() -> forget(harness, server, force))
                .hasMessageContaining("FAILED_PRECONDITION")
                .hasMessageContaining(reason);
    }

    private static int forget(MasterHarness harness, String server, boolean force) {
        return harness.masters()
                .forgetServer(ForgetServerRequest.newBuilder()
                        .setServer(server)
                        .setForce(force)
                        .build())
                .getVolumes();
    }

    private static int down(MasterHarness harness) {
        return harness.masters().health(HealthRequest.getDefaultInstance()).getDownInAll();
    }
}
