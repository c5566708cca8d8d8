package dev.kelpfs.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.master.KeepConnectedResponse;
import dev.kelpfs.wire.master.VolumeLocation;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests how a client learns volume locations. */
class FollowTest {
    private static final Duration LIMIT = Await.MAX_TIMEOUT;
    private static final VolumeId THREE = new VolumeId(3);
    private static final ServerAddress M1 = ServerAddress.parse("m1:9333");
    private static final ServerAddress M2 = ServerAddress.parse("m2:9333");
    private static final ServerAddress M3 = ServerAddress.parse("m3:9333");

    private static VolumeLocation.Builder at(String url) {
        return VolumeLocation.newBuilder().setUrl(url).setGrpcPort(1);
    }

    private static List<String> urls(VolumeLocationMap map, int volume) {
        return map.find(new VolumeId(volume)).stream().map(Location::url).toList();
    }

    @Test
    void newStreamReplacesOldLocationsPerVolume() {
        VolumeLocationMap map = new VolumeLocationMap(100);
        map.begin();
        map.apply(at("a:1").addNewVids(3).addNewVids(4).build());
        map.apply(at("b:1").addNewVids(3).build());
        map.apply(at("b:1").addNewVids(3).build());
        assertThat(urls(map, 3)).containsExactly("a:1", "b:1");

        map.begin();
        assertThat(urls(map, 3))
                .as("still readable until the new stream reports it")
                .containsExactly("a:1", "b:1");
        map.apply(at("c:1").addNewVids(3).build());
        assertThat(urls(map, 3)).containsExactly("c:1");
        for (int i = 0; i < 5; i++) map.begin();
        assertThat(urls(map, 4)).as("last reported six streams ago").isEmpty();
    }

    @Test
    void completeSnapshotDropsStaleLocations() {
        VolumeLocationMap map = new VolumeLocationMap(100);
        map.begin();
        map.apply(at("a:1").addNewVids(3).addNewVids(4).addNewEcVids(5).build());
        map.begin();
        map.apply(at("b:1").addNewVids(3).build());
        assertThat(urls(map, 4)).containsExactly("a:1");
        map.complete();
        assertThat(urls(map, 3)).containsExactly("b:1");
        assertThat(urls(map, 4)).as("a volume that no longer exists").isEmpty();
        assertThat(urls(map, 5)).isEmpty();
    }

    @Test
    void mapCompletesOnEndMarkerAndSurvivesLeaderLoss() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        RpcRuntime runtime = RpcRuntime.start(1, threads);
        AtomicLong nanos = new AtomicLong();
        try (FakeCluster cluster = new FakeCluster(1);
                RpcChannels channels = new RpcChannels(runtime)) {
            ClientOptions base = ClientOptions.of(cluster.masterAddress()).withRetryTimeout(Duration.ZERO);
            ClientOptions options = new ClientOptions(
                    base.masters(),
                    base.retryTimeout(),
                    base.requestTimeout(),
                    base.chunks(),
                    base.behavior(),
                    nanos::get);
            try (ClusterVolumeMap map = ClusterVolumeMap.follow(options, "mirror", "127.0.0.1:1", channels)) {
                Await.until(
                        "the leader's locations arrive",
                        LIMIT,
                        () -> map.cachedLocations(THREE).size() == 1);
                assertThat(map.leader()).contains(cluster.masterAddress());
                assertThat(map.isComplete())
                        .as("the leader has not marked the end of its snapshot")
                        .isFalse();
                Await.until("the client is registered as a follower", LIMIT, () -> cluster.master.followerCount() > 0);
                cluster.master.send(KeepConnectedResponse.getDefaultInstance());
                Await.until("the end of the snapshot arrives", LIMIT, map::isComplete);
                assertThat(map.volumes()).isEqualTo(1);
                ClusterVolumeMap.LookupResult result = map.lookUp(List.of(THREE, new VolumeId(5), new VolumeId(7)));
                assertThat(result.found().keySet()).containsExactly(THREE);
                assertThat(result.unavailable().keySet()).containsExactly(new VolumeId(5));

                cluster.stopMaster();
                Await.until("the leader is lost", LIMIT, () -> map.leader().isEmpty());
                assertThat(map.cachedLocations(THREE)).hasSize(1);
                assertThat(map.isComplete()).isTrue();
                assertThatThrownBy(() -> map.lookUp(List.of(new VolumeId(7)))).isInstanceOf(KelpException.class);
            }
        } finally {
            runtime.close();
            threads.shutdownNow();
        }
    }

    @Test
    void seaweedSnapshotIsCompleteAfterDelay() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        RpcRuntime runtime = RpcRuntime.start(1, threads);
        AtomicLong nanos = new AtomicLong();
        try (FakeCluster cluster = new FakeCluster(1);
                RpcChannels channels = new RpcChannels(runtime)) {
            ClientOptions defaults = ClientOptions.of(cluster.masterAddress());
            ClientOptions options = new ClientOptions(
                    defaults.masters(),
                    defaults.retryTimeout(),
                    defaults.requestTimeout(),
                    defaults.chunks(),
                    defaults.behavior(),
                    nanos::get);
            try (ClusterVolumeMap map = ClusterVolumeMap.follow(options, "mirror", "127.0.0.1:1", channels)) {
                Await.until(
                        "what the leader says is known",
                        LIMIT,
                        () -> map.cachedLocations(THREE).size() == 1);
                nanos.addAndGet(Duration.ofMillis(1900).toNanos());
                assertThat(map.isComplete()).isFalse();
                nanos.addAndGet(Duration.ofMillis(200).toNanos());
                assertThat(map.isComplete()).isTrue();
            }
        } finally {
            runtime.close();
            threads.shutdownNow();
        }
    }

    @Test
    void appliesChanges() {
        VolumeLocationMap map = new VolumeLocationMap(100);
        map.begin();
        map.apply(at("a:1").addNewVids(3).build());
        map.apply(at("b:1").addNewVids(3).build());
        map.apply(at("a:1").addDeletedVids(3).build());
        assertThat(urls(map, 3)).containsExactly("b:1");
        map.apply(at("b:1").addNewVids(3).addDeletedVids(3).build());
        assertThat(urls(map, 3))
                .as("added and deleted in one message counts as present")
                .containsExactly("b:1");
        map.apply(at("c:1").addNewEcVids(3).build());
        assertThat(urls(map, 3))
                .as("within one stream, the volume takes precedence over its shards")
                .containsExactly("b:1");
        map.apply(at("b:1").addDeletedVids(3).build());
        assertThat(urls(map, 3)).containsExactly("c:1");
        map.invalidate(THREE, map.find(THREE));
        assertThat(map.size()).isZero();
    }

    @Test
    void boundsMapSize() {
        VolumeLocationMap map = new VolumeLocationMap(10);
        map.begin();
        for (int i = 0; i < 100; i++) map.apply(at("a:1").addNewVids(i).build());
        assertThat(map.size()).isEqualTo(10);
        map.apply(at("b:1").addNewVids(0).build());
        assertThat(urls(map, 0)).as("existing entries are still updated").containsExactly("a:1", "b:1");
    }

    @Test
    void triesEachMasterOnceWithLeaderFirst() {
        MasterSelector round = new MasterSelector(List.of(M1, M2), Optional.of(M2), Set.of());
        assertThat(round.next()).contains(M2);
        round.tryLeader(M3);
        assertThat(round.next()).contains(M3);
        round.tryLeader(M2);
        assertThat(round.next()).contains(M1);
        assertThat(round.next()).isEmpty();
    }

    @Test
    void triesUnresponsiveMasterLast() {
        MasterSelector round = new MasterSelector(List.of(M1, M2, M3), Optional.empty(), Set.of(M1));
        assertThat(List.of(round.next(), round.next(), round.next()))
                .containsExactly(Optional.of(M2), Optional.of(M3), Optional.of(M1));
    }

    /**
     * On a busy machine the healthy master may also miss the first attempt's deadline and become suspect, so the test
     * retries.
     */
    @Test
    void triesHungLeaderOnce() throws Exception {
        List<Integer> expected = List.of(1, 3);
        List<Integer> calls = List.of();
        for (int attempt = 0; attempt < 3 && !calls.equals(expected); attempt++) calls = assignWhileTheLeaderHangs();
        assertThat(calls)
                .as("calls to the hung master, which is then suspect even with an open stream, and to the healthy one")
                .isEqualTo(expected);
    }

    /**
     * Assigns ids while the leader hangs.
     *
     * @return the number of requests received by the leader and by the other master
     */
    private static List<Integer> assignWhileTheLeaderHangs() throws Exception {
        try (FakeCluster paused = new FakeCluster(1);
                FakeCluster healthy = new FakeCluster(1);
                KelpClient kelp =
                        KelpClient.connect(ClientOptions.of(paused.masterAddress(), healthy.masterAddress()))) {
            kelp.locate(THREE);
            Await.until("the client follows the first master", LIMIT, () -> paused.master.followerCount() == 1);
            paused.master.hangs = true;
            for (int i = 0; i < 3; i++) kelp.assign(Placement.DEFAULT, 1);
            List<Integer> calls = List.of(paused.master.assigns.size(), healthy.master.assigns.size());
            Await.until("the client follows the other master", LIMIT, () -> healthy.master.followerCount() == 1);
            return calls;
        }
    }

    @Test
    void followingClientSkipsLookups() throws Exception {
        try (FakeCluster cluster = new FakeCluster(2);
                KelpClient client = KelpClient.connect(ClientOptions.of(cluster.masterAddress()))) {
            FileId id = client.put(NewFile.of(new byte[1]), Placement.DEFAULT).id();
            client.get(id).orElseThrow().readAll();
            Await.until("the client follows the master", LIMIT, () -> cluster.master.followerCount() == 1);
            // Announce repeatedly: on a busy machine, the client may have replaced this stream with a new one.
            Await.until("both changes arrive", LIMIT, () -> {
                cluster.master.announce(cluster.master.at(1).addDeletedVids(3));
                cluster.master.announce(cluster.master.at(0).addNewVids(8));
                return client.locate(new VolumeId(8)).size() == 1;
            });

            int before = cluster.master.lookups.get();
            assertThat(client.locate(THREE))
                    .singleElement()
                    .satisfies(server ->
                            assertThat(server.url()).isEqualTo(cluster.server(0).url()));
            assertThat(cluster.master.lookups).hasValue(before);
        }
    }

    @Test
    void nonFollowingClientLooksUpOnce() throws IOException {
        try (FakeCluster cluster = new FakeCluster(2);
                KelpClient client = KelpClient.connect(
                        ClientOptions.of(cluster.masterAddress()).withoutFollowing())) {
            FileId id = client.put(NewFile.of(new byte[1]), Placement.DEFAULT).id();
            for (int i = 0; i < 5; i++) client.get(id).orElseThrow().readAll();
            assertThat(cluster.master.lookups).hasValue(1);
            assertThat(cluster.master.followerCount()).isZero();
        }
    }

    @Test
    void relocatesMovedVolume() throws IOException {
        try (FakeCluster cluster = new FakeCluster(2);
                KelpClient client = KelpClient.connect(
                        ClientOptions.of(cluster.masterAddress()).withoutFollowing())) {
            cluster.master.holders = List.of(0);
            FileId id = client.put(NewFile.of(new byte[1]), Placement.DEFAULT).id();
            assertThat(client.get(id)).isPresent();
            cluster.server(0).stop();
            cluster.master.holders = List.of(1);

            assertThat(client.get(id).orElseThrow().readAll()).hasSize(1);
        }
    }

    /** Regression test: each round waited for the silent leader again, the later ones for 11 seconds. */
    @Test
    void keepsAskingOtherMasterWhileLeaderIsSilent() throws Exception {
        try (FakeCluster paused = new FakeCluster(1);
                FakeCluster electing = new FakeCluster(1);
                KelpClient kelp =
                        KelpClient.connect(ClientOptions.of(paused.masterAddress(), electing.masterAddress()))) {
            paused.master.hangs = true;
            electing.master.failures.addAll(List.of(Status.UNAVAILABLE, Status.UNAVAILABLE));
            assertThat(kelp.assign(Placement.DEFAULT, 1).servers().get(0).url())
                    .isEqualTo(electing.server(0).url());
            assertThat(paused.master.assigns).hasSizeLessThan(2);
        }
    }

    @Test
    void followsReportedLeader() throws Exception {
        try (FakeCluster follower = new FakeCluster(1);
                FakeCluster leading = new FakeCluster(1)) {
            follower.master.leader = leading.masterAddress().withBothPorts();
            try (KelpClient client = KelpClient.connect(ClientOptions.of(follower.masterAddress()))) {
                client.locate(THREE);
                Await.until("the client follows the leader", LIMIT, () -> leading.master.followerCount() == 1);
            }
            Await.until("the stream closes with the client", LIMIT, () -> leading.master.followerCount() == 0);
        }
    }

    /** If only the backoff were reset, the first call after a failure would race ahead of the reconnect and fail. */
    @Test
    void firstCallAfterMasterRestartSucceeds() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1)) {
            // A following client reconnects in the background, possibly just before the master is back, and the call
            // would share that failure.
            ClientOptions once = ClientOptions.of(cluster.masterAddress())
                    .withRetryTimeout(Duration.ZERO)
                    .withoutFollowing();
            try (KelpClient client = KelpClient.connect(once)) {
                for (int round = 0; round < 6; round++) {
                    client.assign(Placement.DEFAULT, 1);
                    cluster.stopMaster();
                    assertThatThrownBy(() -> client.assign(Placement.DEFAULT, 1))
                            .isInstanceOf(KelpException.class);
                    cluster.startMaster();
                }
            }
        }
    }

    @Test
    void failsOverToAnotherMaster() throws Exception {
        try (FakeCluster first = new FakeCluster(1);
                FakeCluster second = new FakeCluster(1);
                KelpClient client =
                        KelpClient.connect(ClientOptions.of(first.masterAddress(), second.masterAddress()))) {
            client.locate(THREE);
            Await.until("the client follows the first master", LIMIT, () -> first.master.followerCount() == 1);
            first.stopMaster();
            Await.until("the client follows the second master", LIMIT, () -> second.master.followerCount() == 1);
            assertThat(client.assign(Placement.DEFAULT, 1).servers().get(0).url())
                    .isEqualTo(second.server(0).url());
        }
    }
}
