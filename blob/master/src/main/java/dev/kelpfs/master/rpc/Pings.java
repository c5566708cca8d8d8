package dev.kelpfs.master.rpc;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.master.watch.ClusterMembers;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.PingResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Responds to pings and pings other servers on behalf of clients. Only members of this cluster are valid targets, so
 * that the master cannot be used to scan the network. Source: docs/protocol/master.md, Ping.
 */
public final class Pings {
    private static final int DEADLINE_SECONDS = 5;

    private final LeadershipStatus leadership;
    private final Supplier<List<ServerAddress>> masters;
    private final LiveTopology topology;
    private final ClusterMembers members;
    private final RpcChannels channels;
    private final InstantSource clock;

    /**
     * Creates the handler.
     *
     * @param masters supplies all masters in the cluster; must not block
     */
    public Pings(
            LeadershipStatus leadership,
            Supplier<List<ServerAddress>> masters,
            LiveTopology topology,
            ClusterMembers members,
            RpcChannels channels,
            InstantSource clock) {
        this.leadership = leadership;
        this.masters = masters;
        this.topology = topology;
        this.members = members;
        this.channels = channels;
        this.clock = clock;
    }

    /**
     * Responds to a ping, first pinging the target if there is one.
     *
     * @throws StatusRuntimeException if the target is unknown or does not respond
     */
    PingResponse ping(PingRequest request) {
        PingResponse.Builder response = PingResponse.newBuilder().setStartTimeNs(nanos());
        if (!request.getTarget().isEmpty())
            response.setRemoteTimeNs(remoteTime(request.getTargetType(), request.getTarget()));
        return response.setStopTimeNs(nanos()).build();
    }

    private long remoteTime(String type, String target) {
        try {
            return switch (type) {
                case "volumeServer" ->
                    VolumeServerGrpc.newBlockingStub(channelTo(volumeServer(target), type, target))
                            .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                            .ping(dev.kelpfs.wire.volume.PingRequest.getDefaultInstance())
                            .getStartTimeNs();
                case "filer" ->
                    SeaweedFilerGrpc.newBlockingStub(channelTo(member(type, target), type, target))
                            .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                            .ping(dev.kelpfs.wire.filer.PingRequest.getDefaultInstance())
                            .getStartTimeNs();
                case "master" ->
                    SeaweedGrpc.newBlockingStub(channelTo(master(target), type, target))
                            .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                            .ping(PingRequest.getDefaultInstance())
                            .getStartTimeNs();
                // These server types have no ping RPC, so only check that the target is registered.
                case "broker", "s3" -> {
                    if (member(type, target).isEmpty()) throw unknown(type, target);
                    yield 0;
                }
                default -> throw unknown(type, target);
            };
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT) throw e;
            throw Status.UNKNOWN
                    .withDescription("ping " + type + " " + target + ": " + GrpcStatusText.of(e.getStatus()))
                    .asRuntimeException();
        }
    }

    private ManagedChannel channelTo(Optional<ServerAddress> address, String type, String target) {
        return channels.to(address.orElseThrow(() -> unknown(type, target)));
    }

    private Optional<ServerAddress> volumeServer(String target) {
        return topology.locations().stream()
                .map(VolumeServerCalls::address)
                .filter(known -> matches(known, target))
                .findAny();
    }

    private Optional<ServerAddress> master(String target) {
        return masters.get().stream()
                .filter(known -> matches(known, target))
                .findAny()
                .or(() -> leadership.leader().filter(known -> matches(known, target)))
                .or(() -> Optional.of(leadership.address()).filter(known -> matches(known, target)));
    }

    private Optional<ServerAddress> member(String type, String target) {
        return members.find(type, target).flatMap(ServerAddress::tryParse);
    }

    /** Returns whether the target refers to this server, comparing HTTP addresses. */
    private static boolean matches(ServerAddress known, String target) {
        return ServerAddress.tryParse(target)
                .filter(requested -> requested.http().equals(known.http()))
                .isPresent();
    }

    private static StatusRuntimeException unknown(String type, String target) {
        return Status.INVALID_ARGUMENT
                .withDescription("no " + type + " " + target
                        + " in this cluster; the target type must be filer, broker, s3, volumeServer or master, and the"
                        + " target must be the address of a connected server")
                .asRuntimeException();
    }

    private long nanos() {
        return EpochNanos.now(clock);
    }
}
