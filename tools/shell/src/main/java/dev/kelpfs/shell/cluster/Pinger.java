package dev.kelpfs.shell.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.cluster.PingCheck.Times;
import dev.kelpfs.shell.command.ShellSession;
import dev.kelpfs.wire.master.PingRequest;
import java.util.function.Consumer;

/** Asks servers to ping each other. A failed ping is reported as a result, not thrown. */
final class Pinger {
    private final ShellSession session;
    private final Consumer<PingCheck> onResult;

    /**
     * Creates a pinger.
     *
     * @param onResult receives the result of each ping
     */
    Pinger(ShellSession session, Consumer<PingCheck> onResult) {
        this.session = session;
        this.onResult = onResult;
    }

    void ping(ServerKind fromKind, String from, ServerKind toKind, String to) {
        try {
            Times times = send(fromKind, ServerAddress.parse(from), toKind.wireName(), to);
            onResult.accept(PingCheck.ok(fromKind, from, toKind, to, times));
        } catch (ServerCallException | IllegalArgumentException e) {
            onResult.accept(PingCheck.failed(fromKind, from, toKind, to, String.valueOf(e.getMessage())));
        }
    }

    private Times send(ServerKind fromKind, ServerAddress from, String type, String target) throws ServerCallException {
        String operation = "ping";
        return switch (fromKind) {
            case MASTER -> {
                var response = session.masters()
                        .callMaster(
                                operation,
                                from,
                                MasterRpc.SHORT_TIMEOUT,
                                stub -> stub.ping(PingRequest.newBuilder()
                                        .setTarget(target)
                                        .setTargetType(type)
                                        .build()));
                yield new Times(response.getStartTimeNs(), response.getRemoteTimeNs(), response.getStopTimeNs());
            }
            case VOLUME_SERVER -> {
                var response = session.volumeServers()
                        .send(
                                operation,
                                from,
                                MasterRpc.SHORT_TIMEOUT,
                                stub -> stub.ping(dev.kelpfs.wire.volume.PingRequest.newBuilder()
                                        .setTarget(target)
                                        .setTargetType(type)
                                        .build()));
                yield new Times(response.getStartTimeNs(), response.getRemoteTimeNs(), response.getStopTimeNs());
            }
            case FILER -> {
                var response = session.filers()
                        .send(
                                operation,
                                from,
                                MasterRpc.SHORT_TIMEOUT,
                                stub -> stub.ping(dev.kelpfs.wire.filer.PingRequest.newBuilder()
                                        .setTarget(target)
                                        .setTargetType(type)
                                        .build()));
                yield new Times(response.getStartTimeNs(), response.getRemoteTimeNs(), response.getStopTimeNs());
            }
        };
    }
}
