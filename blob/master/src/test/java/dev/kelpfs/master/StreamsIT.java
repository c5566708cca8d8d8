package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.FileId;
import dev.kelpfs.rpc.KelpPeerHeader;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.KeepConnectedResponse;
import dev.kelpfs.wire.master.ListClusterNodesRequest;
import dev.kelpfs.wire.master.ListClusterNodesResponse;
import dev.kelpfs.wire.master.LockRingUpdate;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.VolumeLocation;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests heartbeat, location and assign streams over a real port. */
class StreamsIT {
    private MasterHarness harness;

    @BeforeEach
    void start() throws Exception {
        harness = new MasterHarness();
    }

    @AfterEach
    void stop() {
        harness.close();
    }

    @Test
    void firstHeartbeatResponseIncludesSettings() throws Exception {
        FakeVolumeServer server = harness.server("a", "dc1", "r1", 10);
        server.connect(harness.address());
        HeartbeatResponse response = server.responses.poll(60, TimeUnit.SECONDS);
        assertThat(response)
                .isEqualTo(HeartbeatResponse.newBuilder()
                        .setVolumeSizeLimit(1024L << 20)
                        .setVolumeDigestSupported(true)
                        .build());
    }

    @Test
    void digestMismatchRequestsFullListAndResendsSettings() throws Exception {
        FakeVolumeServer server = harness.connected("a", "r1", 10);
        server.send(Heartbeat.newBuilder()
                .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10))
                .addLocationUuids("directory of a")
                .setVolumeDigest(1));
        HeartbeatResponse response = server.responses.poll(60, TimeUnit.SECONDS);
        assertThat(response.getResendFullVolumeList()).isTrue();
        assertThat(response.getVolumeSizeLimit()).isEqualTo(1024L << 20);
    }

    @Test
    void reportsDuplicateDirectoriesAndClosesStream() throws Exception {
        harness.connected("a", "r1", 10);
        FakeVolumeServer duplicate = harness.server("twin", "dc1", "r1", 10);
        duplicate.connect(harness.address());
        duplicate.responses.clear();
        FakeVolumeServer second = harness.server("second", "dc1", "r1", 10);
        second.join(harness.address());
        StreamObserver<Heartbeat> stream =
                harness.asyncGrpc().sendHeartbeat(new Recorder<>(second.responses, second.ends));
        stream.onNext(second.full()
                .setId("third")
                .setPort(7)
                .clearLocationUuids()
                .addLocationUuids("directory of a")
                .build());
        assertThat(second.responses.poll(60, TimeUnit.SECONDS).getDuplicatedUuidsList())
                .containsExactly("directory of a");
        assertThat(second.ends.poll(60, TimeUnit.SECONDS).getCode()).isEqualTo(Status.Code.ALREADY_EXISTS);
    }

    @Test
    void shutdownClosesStreams() throws Exception {
        FakeVolumeServer server = harness.connected("a", "r1", 10);
        harness.master.close();
        Status end = server.ends.poll(60, TimeUnit.SECONDS);
        assertThat(end.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        // Streams end with the term, whether or not the process continues.
        assertThat(end.getDescription()).isEqualTo("this master is no longer the leader");
    }

    @Test
    void subscribersGetLeaderSnapshotAndUpdates() throws Exception {
        FakeVolumeServer first = harness.connected("a", "r1", 100);
        BlockingQueue<KeepConnectedResponse> seen = new LinkedBlockingQueue<>();
        StreamObserver<KeepConnectedRequest> stream = follow("client", "me", seen);
        VolumeLocation snapshot = seen.poll(60, TimeUnit.SECONDS).getVolumeLocation();
        assertThat(snapshot.getLeader()).isEqualTo(harness.address().withBothPorts());
        assertThat(snapshot.getUrl()).isEqualTo(first.url());
        harness.grpc().assign(AssignRequest.getDefaultInstance());
        int grown = 0;
        while (grown < 7) {
            VolumeLocation created = seen.poll(60, TimeUnit.SECONDS).getVolumeLocation();
            assertThat(created.getNewVidsCount()).isPositive();
            assertThat(created.getLeader()).isEmpty();
            grown += created.getNewVidsCount();
        }
        first.disconnect();
        VolumeLocation gone = seen.poll(60, TimeUnit.SECONDS).getVolumeLocation();
        while (gone.getDeletedVidsCount() == 0)
            gone = seen.poll(60, TimeUnit.SECONDS).getVolumeLocation();
        assertThat(gone.getDeletedVidsCount()).isEqualTo(7);
        stream.onCompleted();
    }

    @Test
    void onlyKelpSubscribersGetSnapshotEndMarker() throws Exception {
        harness.connected("v1", "r1", 10);
        BlockingQueue<KeepConnectedResponse> kelpClient = new LinkedBlockingQueue<>();
        BlockingQueue<KeepConnectedResponse> seaweedClient = new LinkedBlockingQueue<>();
        harness.asyncGrpc()
                .withInterceptors(KelpPeerHeader.announcer())
                .keepConnected(new Recorder<>(kelpClient, new LinkedBlockingQueue<>()))
                .onNext(KeepConnectedRequest.newBuilder()
                        .setClientType("client")
                        .build());
        follow("client", "", seaweedClient);
        assertThat(kelpClient.poll(60, TimeUnit.SECONDS).getVolumeLocation().getUrl())
                .isNotEmpty();
        assertThat(kelpClient.poll(60, TimeUnit.SECONDS)).isEqualTo(KeepConnectedResponse.getDefaultInstance());
        assertThat(seaweedClient.poll(60, TimeUnit.SECONDS).getVolumeLocation().getUrl())
                .isNotEmpty();
        follow("filer", "f1:8888", new LinkedBlockingQueue<>());
        assertThat(seaweedClient.poll(60, TimeUnit.SECONDS).hasClusterNodeUpdate())
                .as("the next message is an update")
                .isTrue();
    }

    @Test
    void filersAreAnnouncedToAllAndListed() throws Exception {
        BlockingQueue<KeepConnectedResponse> seen = new LinkedBlockingQueue<>();
        follow("client", "me", seen);
        assertThat(seen.poll(60, TimeUnit.SECONDS).getVolumeLocation().getLeader())
                .isNotEmpty();
        StreamObserver<KeepConnectedRequest> filer = follow("filer", "10.0.0.9:8888", new LinkedBlockingQueue<>());
        var added = seen.poll(60, TimeUnit.SECONDS).getClusterNodeUpdate();
        assertThat(added.getAddress()).isEqualTo("10.0.0.9:8888");
        assertThat(added.getIsAdd()).isTrue();
        filer.onCompleted();
        assertThat(seen.poll(60, TimeUnit.SECONDS).getClusterNodeUpdate().getIsAdd())
                .isFalse();
    }

    @Test
    void sendsLockRingOnceFilerGroupIsStable() throws Exception {
        BlockingQueue<KeepConnectedResponse> seen = new LinkedBlockingQueue<>();
        follow("client", "me", seen);
        StreamObserver<KeepConnectedRequest> first = follow("filer", "10.0.0.9:8888", new LinkedBlockingQueue<>());
        follow("filer", "10.0.0.8:8888", new LinkedBlockingQueue<>());
        LockRingUpdate both = nextRingUpdate(seen);
        // The second filer may have connected after the update for the first one was sent.
        while (both.getServersCount() < 2) both = nextRingUpdate(seen);
        assertThat(both.getServersList()).containsExactly("10.0.0.8:8888", "10.0.0.9:8888");
        BlockingQueue<KeepConnectedResponse> late = new LinkedBlockingQueue<>();
        follow("s3", "10.0.0.7:8333", late);
        assertThat(nextRingUpdate(late)).isEqualTo(both);
        first.onCompleted();
        LockRingUpdate one = nextRingUpdate(seen);
        assertThat(one.getServersList()).containsExactly("10.0.0.8:8888");
        assertThat(one.getVersion()).isGreaterThan(both.getVersion());
    }

    @Test
    void memberListRespectsLimit() throws Exception {
        for (int i = 0; i < 5; i++) {
            BlockingQueue<KeepConnectedResponse> seen = new LinkedBlockingQueue<>();
            follow("filer", "10.0.0." + i + ":8888", seen);
            assertThat(seen.poll(60, TimeUnit.SECONDS)).isNotNull();
        }
        // Two clients without an address count as two.
        for (int i = 0; i < 2; i++) {
            BlockingQueue<KeepConnectedResponse> seen = new LinkedBlockingQueue<>();
            follow("broker", "", seen);
            assertThat(seen.poll(60, TimeUnit.SECONDS)).isNotNull();
        }
        Await.until(
                "all members are registered",
                Duration.ofSeconds(60),
                () -> members("filer", 0).size() == 5 && members("broker", 0).size() == 2);
        assertThat(members("filer", 3)).hasSize(3).doesNotHaveDuplicates();
        assertThat(members("filer", 9)).hasSize(5);
    }

    private List<String> members(String type, int limit) {
        return harness
                .grpc()
                .listClusterNodes(ListClusterNodesRequest.newBuilder()
                        .setClientType(type)
                        .setLimit(limit)
                        .build())
                .getClusterNodesList()
                .stream()
                .map(ListClusterNodesResponse.ClusterNode::getAddress)
                .toList();
    }

    private static LockRingUpdate nextRingUpdate(BlockingQueue<KeepConnectedResponse> seen)
            throws InterruptedException {
        while (true) {
            KeepConnectedResponse message = seen.poll(60, TimeUnit.SECONDS);
            assertThat(message).as("a lock ring update arrives").isNotNull();
            if (message.hasLockRingUpdate()) return message.getLockRingUpdate();
        }
    }

    @Test
    void assignStreamsRespondInOrderAndEndAfterInvalidRequests() throws Exception {
        harness.connected("a", "r1", 10);
        BlockingQueue<AssignResponse> seen = new LinkedBlockingQueue<>();
        BlockingQueue<Status> ends = new LinkedBlockingQueue<>();
        StreamObserver<AssignRequest> stream = harness.asyncGrpc().streamAssign(new Recorder<>(seen, ends));
        for (int i = 1; i <= 20; i++)
            stream.onNext(AssignRequest.newBuilder().setCount(i).build());
        for (int i = 1; i <= 20; i++)
            assertThat(seen.poll(60, TimeUnit.SECONDS).getCount()).isEqualTo(i);
        stream.onNext(AssignRequest.newBuilder().setReplication("xyz").build());
        assertThat(ends.poll(60, TimeUnit.SECONDS).getCode()).isEqualTo(Status.Code.UNKNOWN);
    }

    @Test
    void assignStreamAppliesBackpressure() throws Exception {
        FakeVolumeServer server = harness.server("a", "dc1", "r1", 10);
        server.setPublicUrl("x".repeat(100_000));
        server.join(harness.address());
        BlockingQueue<AssignResponse> seen = new LinkedBlockingQueue<>();
        AtomicReference<ClientCallStreamObserver<AssignRequest>> call = new AtomicReference<>();
        var stalledObserver = new ClientResponseObserver<AssignRequest, AssignResponse>() {
            @Override
            public void beforeStart(ClientCallStreamObserver<AssignRequest> requestStream) {
                call.set(requestStream);
                requestStream.disableAutoRequestWithInitial(0);
            }

            @Override
            public void onNext(AssignResponse response) {
                seen.add(response);
            }

            @Override
            public void onError(Throwable failed) {}

            @Override
            public void onCompleted() {}
        };
        StreamObserver<AssignRequest> stream = harness.asyncGrpc().streamAssign(stalledObserver);
        int requests = 2000;
        long before = newKey();
        for (int i = 0; i < requests; i++)
            stream.onNext(AssignRequest.newBuilder().setCount(1).build());
        AtomicLong probes = new AtomicLong();
        AtomicLong streamed = new AtomicLong();
        Await.until("the stream takes no key during 25 other requests", Duration.ofSeconds(60), () -> {
            long key = 0;
            for (int i = 0; i < 25; i++) key = newKey();
            long taken = key - before - probes.addAndGet(25);
            return streamed.getAndSet(taken) == taken && taken > 0;
        });
        assertThat(streamed.get()).isLessThan(requests);

        call.get().request(requests);
        for (int i = 0; i < requests; i++)
            assertThat(seen.poll(60, TimeUnit.SECONDS)).isNotNull();
        stream.onCompleted();
    }

    private long newKey() {
        return FileId.parse(harness.grpc()
                        .assign(AssignRequest.getDefaultInstance())
                        .getFid())
                .key()
                .bits();
    }

    private StreamObserver<KeepConnectedRequest> follow(
            String type, String address, BlockingQueue<KeepConnectedResponse> seen) {
        StreamObserver<KeepConnectedRequest> stream =
                harness.asyncGrpc().keepConnected(new Recorder<>(seen, new LinkedBlockingQueue<>()));
        stream.onNext(KeepConnectedRequest.newBuilder()
                .setClientType(type)
                .setClientAddress(address)
                .build());
        return stream;
    }
}
