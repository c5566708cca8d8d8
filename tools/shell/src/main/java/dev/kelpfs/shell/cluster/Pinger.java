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
    private final Consumer<PingCheck> tell;

    /**
     * Creates a pinger.
     *
     * @param onResult receives the result of each ping
     */
    Pinger(ShellSession session, Consumer<PingCheck> tell) {
        this.session = session;
        this.tell = tell;
    }

    void ping(ServerKind fromKind, String from, ServerKind toKind, String to) {
        try {
            Times times = ask(fromKind, ServerAddress.parse(from), toKind.wireName(), to);
            tell.accept(PingCheck.ok(fromKind, from, toKind, to, times));
        } catch (ServerCallException | IllegalArgumentException failed) {
            tell.accept(PingCheck.failed(fromKind, from, toKind, to, String.valueOf(failed.getMessage())));
        }
    }

    private Times ask(ServerKind fromKind, ServerAddress from, String type, String target) throws ServerCallException {
        String what = "ping";
        return switch (fromKind) {
            case MASTER -> {
                var answer = session.masters().callMaster(what, from, MasterRpc.SHORT,
                        stub -> stub.ping(PingRequest.newBuilder().setTarget(target).setTargetType(type).build()));
                yield new Times(answer.getStartTimeNs(), answer.getRemoteTimeNs(), answer.getStopTimeNs());
            }
            case VOLUME_SERVER -> {
                var answer = session.volumeServers().ask(what, from, MasterRpc.SHORT, stub -> stub.ping(
                        dev.kelpfs.wire.volume.PingRequest.newBuilder().setTarget(target).setTargetType(type).build()));
                yield new Times(answer.getStartTimeNs(), answer.getRemoteTimeNs(), answer.getStopTimeNs());
            }
            case FILER -> {
                var answer = session.filers().ask(what, from, MasterRpc.SHORT, stub -> stub.ping(
                        dev.kelpfs.wire.filer.PingRequest.newBuilder().setTarget(target).setTargetType(type).build()));
                yield new Times(answer.getStartTimeNs(), answer.getRemoteTimeNs(), answer.getStopTimeNs());
            }
        };
    }
}
