package dev.kelpfs.client;

import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.GetMasterConfigurationRequest;
import dev.kelpfs.wire.master.GetMasterConfigurationResponse;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.KeepConnectedResponse;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.LookupVolumeResponse.VolumeIdLocation;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.VolumeLocation;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The master of a {@link FakeCluster}. Assigns ids in volume 3, which is on all of the cluster's servers. */
final class FakeMaster extends SeaweedGrpc.SeaweedImplBase implements AutoCloseable {
    /** Failures to return for the next requests; each is used once. */
    final Queue<Status> failures = new ConcurrentLinkedQueue<>();

    final List<AssignRequest> assigns = Collections.synchronizedList(new ArrayList<>());
    final AtomicInteger lookups = new AtomicInteger();
    final AtomicInteger streams = new AtomicInteger();
    /** If true, assign requests get no response, as with a paused process. */
    volatile boolean hangs;
    /** Master reported as the leader, or empty for none. */
    volatile String leader = "";
    /** If true, streaming assignment is supported. */
    volatile boolean streaming = true;
    /** Token returned by lookups, if it differs from the cluster's. */
    volatile String writeToken = "";
    /** Indexes of the servers reported for volume 3. */
    volatile List<Integer> holders;

    private final FakeCluster cluster;
    private final HttpServer http;
    private final AtomicInteger nextKey = new AtomicInteger(1);
    private final List<StreamObserver<KeepConnectedResponse>> followers = new CopyOnWriteArrayList<>();

    FakeMaster(FakeCluster cluster) throws IOException {
        this.cluster = cluster;
        List<Integer> all = new ArrayList<>();
        for (int i = 0; i < cluster.size(); i++) all.add(i);
        holders = List.copyOf(all);
        http = HttpServer.create(FakeCluster.loopback(), 0);
        http.createContext("/dir/lookup", exchange -> {
            boolean reading =
                    String.valueOf(exchange.getRequestURI().getQuery()).contains("read=yes");
            if (reading) exchange.getResponseHeaders().add("Authorization", "Bearer " + cluster.token);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        http.start();
    }

    int httpPort() {
        return http.getAddress().getPort();
    }

    int followerCount() {
        return followers.size();
    }

    /** Sends a message to all followers. */
    void announce(VolumeLocation.Builder change) {
        followers.forEach(follower -> follower.onNext(message(change)));
    }

    void send(KeepConnectedResponse message) {
        followers.forEach(follower -> follower.onNext(message));
    }

    void endStreams() {
        followers.forEach(follower -> follower.onError(Status.UNAVAILABLE.asRuntimeException()));
        followers.clear();
    }

    @Override
    public void close() {
        http.stop(0);
    }

    @Override
    public void assign(AssignRequest request, StreamObserver<AssignResponse> response) {
        assigns.add(request);
        if (hangs) return;
        Status failure = failures.poll();
        if (failure != null) {
            response.onError(failure.asRuntimeException());
            return;
        }
        response.onNext(assigned(request));
        response.onCompleted();
    }

    @Override
    public StreamObserver<AssignRequest> streamAssign(StreamObserver<AssignResponse> responses) {
        if (!streaming) return super.streamAssign(responses);
        streams.incrementAndGet();
        return new StreamObserver<>() {
            private boolean over;

            @Override
            public void onNext(AssignRequest request) {
                if (over) return;
                assigns.add(request);
                Status failure = failures.poll();
                if (failure == null) {
                    responses.onNext(assigned(request));
                } else if (failure.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
                    responses.onNext(AssignResponse.newBuilder()
                            .setError(failure.toString())
                            .build());
                } else {
                    over = true;
                    responses.onError(failure.asRuntimeException());
                }
            }

            @Override
            public void onError(Throwable cut) {
                over = true;
            }

            @Override
            public void onCompleted() {
                if (!over) responses.onCompleted();
            }
        };
    }

    private AssignResponse assigned(AssignRequest request) {
        String fid = String.format("3,%02x637037d6", nextKey.getAndIncrement());
        AssignResponse.Builder response = AssignResponse.newBuilder()
                .setFid(fid)
                .setCount(request.getCount())
                .setAuth(cluster.token)
                .setLocation(cluster.server(holders.get(0)).location());
        holders.stream()
                .skip(1)
                .forEach(server -> response.addReplicas(cluster.server(server).location()));
        return response.build();
    }

    @Override
    public void lookupVolume(LookupVolumeRequest request, StreamObserver<LookupVolumeResponse> response) {
        lookups.incrementAndGet();
        LookupVolumeResponse.Builder found = LookupVolumeResponse.newBuilder();
        for (String requested : request.getVolumeOrFileIdsList()) {
            String volume = requested.split(",")[0];
            VolumeIdLocation.Builder entry = VolumeIdLocation.newBuilder().setVolumeOrFileId(volume);
            if (volume.equals("3"))
                holders.forEach(
                        server -> entry.addLocations(cluster.server(server).location()));
            else
                entry.setError(
                        volume.equals("5")
                                ? "volume id 5 is only on disconnected servers (10.0.0.9:8080); start one of them"
                                : "volume id " + volume + " not found");
            if (requested.contains(",")) entry.setAuth(writeToken.isEmpty() ? cluster.token : writeToken);
            found.addVolumeIdLocations(entry);
        }
        response.onNext(found.build());
        response.onCompleted();
    }

    @Override
    public void getMasterConfiguration(
            GetMasterConfigurationRequest request, StreamObserver<GetMasterConfigurationResponse> response) {
        response.onNext(
                GetMasterConfigurationResponse.newBuilder().setLeader(leader).build());
        response.onCompleted();
    }

    @Override
    public StreamObserver<KeepConnectedRequest> keepConnected(StreamObserver<KeepConnectedResponse> responses) {
        return new StreamObserver<>() {
            @Override
            public void onNext(KeepConnectedRequest hello) {
                responses.onNext(message(VolumeLocation.newBuilder().setLeader(leader)));
                if (!leader.isEmpty()) {
                    responses.onCompleted();
                    return;
                }
                for (int server : holders) responses.onNext(message(at(server).addNewVids(3)));
                followers.add(responses);
            }

            @Override
            public void onError(Throwable cut) {
                followers.remove(responses);
            }

            @Override
            public void onCompleted() {
                if (followers.remove(responses)) responses.onCompleted();
            }
        };
    }

    /** Returns a location message for one server. */
    VolumeLocation.Builder at(int server) {
        return VolumeLocation.newBuilder()
                .setUrl(cluster.server(server).url())
                .setGrpcPort(cluster.server(server).grpcPort())
                .setDataCenter(cluster.server(server).dataCenter());
    }

    private static KeepConnectedResponse message(VolumeLocation.Builder location) {
        return KeepConnectedResponse.newBuilder().setVolumeLocation(location).build();
    }
}
