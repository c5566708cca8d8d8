package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import dev.kelpfs.wire.master.RaftListClusterServersResponse.ClusterServers;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that share one three-master cluster and one volume server. They run in any order, so each must leave the
 * cluster intact.
 */
@ExtendWith(TestDirectories.class)
class ThreeMastersIT {
    private static final Set<String> IDS = new HashSet<>();

    private static ThreeMasters masters;
    private static FakeVolumeServer server;

    private int leader;
    /** One of the two followers. */
    private int follower;

    private int otherFollower;

    @BeforeAll
    static void start(TestDirectory directory) throws IOException {
        masters = new ThreeMasters(directory);
        server = new FakeVolumeServer(masters.rpc, "v1", "dc1", "r1", 20);
        for (int i = 0; i < 3; i++) masters.start(i, 0);
    }

    @AfterAll
    static void stop() {
        server.close();
        masters.close();
    }

    @BeforeEach
    void connect() throws InterruptedException {
        leader = masters.connectToLeader(server);
        follower = (leader + 1) % 3;
        otherFollower = (leader + 2) % 3;
    }

    @Test
    void loneMasterReportsMissingPeers(TestDirectory directory) throws Exception {
        try (ThreeMasters others = new ThreeMasters(directory)) {
            others.start(2, 0);
            Await.until(
                    "the status lists the first master as missing",
                    ThreeMasters.LIMIT,
                    () -> others.get(2, "/cluster/status")
                            .body()
                            .contains(others.address(0).http()));
            assertThat(others.get(2, "/readyz").statusCode()).isEqualTo(503);
        }
    }

    @Test
    void everyMasterAssignsAndLooksUp() throws Exception {
        for (int i = 0; i < 3; i++) {
            int index = i;
            String volume = assignOverHttp(i);
            assertThat(masters.get(i, "/dir/lookup?volumeId=" + volume).body()).contains(server.url());
            Await.until(
                    "the leader has reports from all servers",
                    ThreeMasters.LIMIT,
                    () -> masters.get(index, "/dir/lookup?volumeId=4000").statusCode() == 404);
        }
        String fid = masters.grpc(follower)
                .assign(AssignRequest.newBuilder().setCount(1).build())
                .getFid();
        assertThat(IDS.add(fid)).isTrue();
        assertThat(masters.grpc(follower)
                        .lookupVolume(LookupVolumeRequest.newBuilder()
                                .addVolumeOrFileIds(volumeOf(fid))
                                .build())
                        .getVolumeIdLocations(0)
                        .getLocations(0)
                        .getUrl())
                .isEqualTo(server.url());
    }

    @Test
    void followerReturnsSameErrorsAsLeader() throws Exception {
        assertThat(masters.post(follower, "/cluster/status").statusCode()).isEqualTo(405);
        assertThat(masters.get(follower, "/favicon.ico").headers().firstValue("Content-Type"))
                .contains("image/svg+xml");
        for (String odd : List.of(
                "/collection/info?collection=a|b",
                "/dir/assign?replication=\"{^}",
                "/vol/vacuum?garbageThreshold=%zz|",
                "/col/delete?collection=<\u00e4>&x=%")) {
            assertThat(rawResponse(masters.address(follower), odd))
                    .as(odd)
                    .isEqualTo(rawResponse(masters.address(leader), odd))
                    .startsWith("HTTP/1.1 ")
                    .doesNotStartWith("HTTP/1.1 500");
        }
    }

    @Test
    void anyMasterCanTransferLeadership() throws Exception {
        String volume = assignOverHttp(leader);
        masters.transferLeadership(otherFollower, follower);
        // The server has not connected to the new leader yet, but the leader knows it and assigns writes to it.
        assignOverHttp(otherFollower);
        assertThat(masters.get(follower, "/dir/lookup?volumeId=" + volume).body())
                .contains(server.url());
    }

    @Test
    void failedLeaderIsReplacedAndRejoinsWithEmptyDirectory() throws Exception {
        String volume = assignOverHttp(leader);
        int gone = leader;
        RegisteredFiler offline = registerOfflineFiler(gone);
        masters.stop(gone);
        int next = masters.leader();
        assertThat(next).isNotEqualTo(gone);
        Await.until(
                "the new leader remembers the filer",
                ThreeMasters.LIMIT,
                () -> filers(next).equals(List.of(offline)));
        assignOverHttp(next);
        // Reconnect now: a server that is only presumed up is marked down after a while, however slow this machine is.
        masters.connectToLeader(server);
        awaitReportedDown(gone);

        masters.start(gone, 1);
        Await.until(
                "the master is a member again",
                ThreeMasters.LIMIT,
                () -> masters.get(gone, "/readyz").statusCode() == 200
                        && !masters.get(gone, "/cluster/status").body().contains("WaitsFor"));
        assertThat(members(gone)).hasSize(3);
        Await.until("all masters have caught up", ThreeMasters.LIMIT, () -> {
            int now = masters.leader();
            String status = masters.get(now, "/cluster/status").body();
            return status.split("\"EntriesBehind\":0,\"SilentMillis\"", -1).length == 3
                    && !masters.get(now, "/ui/index.html").body().contains("not responding");
        });
        assignOverHttp(gone);
        assertThat(masters.get(gone, "/dir/lookup?volumeId=" + volume).body()).contains(server.url());
    }

    /** Connects and disconnects a filer, and returns the leader's record of it. */
    private static RegisteredFiler registerOfflineFiler(int leader) throws InterruptedException {
        StreamObserver<KeepConnectedRequest> filer = SeaweedGrpc.newStub(masters.channel(leader))
                .keepConnected(new Recorder<>(new LinkedBlockingQueue<>(), new LinkedBlockingQueue<>()));
        filer.onNext(KeepConnectedRequest.newBuilder()
                .setClientType("filer")
                .setFilerGroup("old")
                .setClientAddress("f:8888")
                .build());
        Await.until(
                "the filer is registered",
                ThreeMasters.LIMIT,
                () -> !filers(leader).isEmpty());
        filer.onCompleted();
        Await.until(
                "the filer is marked offline",
                ThreeMasters.LIMIT,
                () -> filers(leader).getFirst().getAwaySinceEpochSeconds() > 0);
        return filers(leader).getFirst();
    }

    private static List<RegisteredFiler> filers(int master) {
        return MastersGrpc.newBlockingStub(masters.channel(master))
                .health(HealthRequest.getDefaultInstance())
                .getFilersList()
                .stream()
                .map(KnownNames::getFiler)
                .toList();
    }

    private static void awaitReportedDown(int gone) throws InterruptedException {
        Await.until(
                "the leader's page shows the stopped master",
                ThreeMasters.LIMIT,
                () -> masters.get(masters.leader(), "/ui/index.html").body().contains("not responding"));
        Await.until("the leader's status shows the stopped master's lag", ThreeMasters.LIMIT, () -> {
            int now = masters.leader();
            String status = masters.get(now, "/cluster/status").body();
            return status.contains(
                            "{\"Address\":\"" + masters.address(now).http() + "\",\"Leads\":true,\"EntriesBehind\":0}")
                    && status.matches(
                            ".*\\{\"Address\":\"" + masters.address(gone).http() + "\",\"EntriesBehind\":[1-9].*");
        });
    }

    /** Sends the request target verbatim, where other clients would encode it, and returns the status line and body. */
    private static String rawResponse(ServerAddress master, String target) throws IOException {
        try (Socket socket = new Socket(master.host(), master.httpPort())) {
            socket.setSoTimeout((int) ThreeMasters.LIMIT.toMillis());
            String head = "GET " + target + " HTTP/1.1\r\nHost: " + master.http() + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return response.substring(0, response.indexOf('\r')) + response.substring(response.indexOf("\r\n\r\n"));
        }
    }

    /**
     * Assigns a file id over HTTP and checks that it is new.
     *
     * @return the volume of the file id
     */
    private static String assignOverHttp(int index) throws InterruptedException {
        String body = Await.value("master " + index + " assigns", ThreeMasters.LIMIT, () -> {
            var response = masters.get(index, "/dir/assign");
            return response.statusCode() == 200 ? Optional.of(response.body()) : Optional.<String>empty();
        });
        String fid = body.replaceAll(".*\"fid\":\"([^\"]+)\".*", "$1");
        assertThat(IDS.add(fid)).isTrue();
        return volumeOf(fid);
    }

    private static String volumeOf(String fid) {
        return fid.substring(0, fid.indexOf(','));
    }

    private static List<ClusterServers> members(int index) {
        return masters.grpc(index)
                .raftListClusterServers(RaftListClusterServersRequest.getDefaultInstance())
                .getClusterServersList();
    }
}
