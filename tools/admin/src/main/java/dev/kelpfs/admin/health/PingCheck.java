package dev.kelpfs.admin.health;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerRpc;
import dev.kelpfs.core.ServerAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The result of one ping between two servers.
 *
 * @param roundTripNanos as measured by the source server; 0 if the ping failed
 * @param clockDeltaNanos how far the target's clock is ahead
 * @param error empty if the ping succeeded
 */
public record PingCheck(
        Kind fromKind, String from, Kind toKind, String to, long roundTripNanos, long clockDeltaNanos, String error) {
    private static final double NANOS_PER_MILLI = 1e6;

    /** Server types that take part in pings. */
    public enum Kind {
        MASTER("master", "master"),
        VOLUME_SERVER("volume server", "volumeServer"),
        FILER("filer", "filer");

        private final String label;
        private final String wireName;

        Kind(String label, String wireName) {
            this.label = label;
            this.wireName = wireName;
        }
    }

    /** Timestamps since the epoch: start and stop by the source's clock, and the remote time by the target's. */
    private record Times(long startNanos, long remoteNanos, long stopNanos) {}

    /** Has each server ping the servers that it talks to. A failed ping is a result, not an exception. */
    public static void all(ServerRpc rpc, Map<Kind, List<ServerAddress>> servers, Consumer<PingCheck> onResult) {
        BiConsumer<Kind, Kind> round = (fromKind, toKind) -> {
            for (ServerAddress from : servers.getOrDefault(fromKind, List.of())) {
                for (ServerAddress to : servers.getOrDefault(toKind, List.of())) {
                    if (fromKind != Kind.MASTER || toKind != Kind.MASTER || !from.equals(to))
                        onResult.accept(of(rpc, fromKind, from, toKind, to.toString()));
                }
            }
        };
        round.accept(Kind.MASTER, Kind.VOLUME_SERVER);
        for (Kind from : Kind.values()) round.accept(from, Kind.MASTER);
        round.accept(Kind.FILER, Kind.VOLUME_SERVER);
        round.accept(Kind.FILER, Kind.FILER);
    }

    private static PingCheck of(ServerRpc rpc, Kind fromKind, ServerAddress from, Kind toKind, String to) {
        try {
            Times times = send(rpc, fromKind, from, toKind.wireName, to);
            long roundTrip = times.stopNanos - times.startNanos;
            return new PingCheck(
                    fromKind,
                    from.toString(),
                    toKind,
                    to,
                    roundTrip,
                    times.remoteNanos - (times.startNanos + roundTrip / 2),
                    "");
        } catch (ServerCallException e) {
            return new PingCheck(fromKind, from.toString(), toKind, to, 0, 0, String.valueOf(e.getMessage()));
        }
    }

    private static Times send(ServerRpc rpc, Kind fromKind, ServerAddress from, String type, String target)
            throws ServerCallException {
        return switch (fromKind) {
            case MASTER -> {
                var request = dev.kelpfs.wire.master.PingRequest.newBuilder()
                        .setTarget(target)
                        .setTargetType(type);
                var response = rpc.master("ping", from, MasterRpc.SHORT_TIMEOUT, stub -> stub.ping(request.build()));
                yield new Times(response.getStartTimeNs(), response.getRemoteTimeNs(), response.getStopTimeNs());
            }
            case VOLUME_SERVER -> {
                var request = dev.kelpfs.wire.volume.PingRequest.newBuilder()
                        .setTarget(target)
                        .setTargetType(type);
                var response =
                        rpc.volumeServer("ping", from, MasterRpc.SHORT_TIMEOUT, stub -> stub.ping(request.build()));
                yield new Times(response.getStartTimeNs(), response.getRemoteTimeNs(), response.getStopTimeNs());
            }
            case FILER -> {
                var request = dev.kelpfs.wire.filer.PingRequest.newBuilder()
                        .setTarget(target)
                        .setTargetType(type);
                var response = rpc.filer("ping", from, MasterRpc.SHORT_TIMEOUT, stub -> stub.ping(request.build()));
                yield new Times(response.getStartTimeNs(), response.getRemoteTimeNs(), response.getStopTimeNs());
            }
        };
    }

    public boolean isOk() {
        return error.isEmpty();
    }

    @Override
    public String toString() {
        return "checking " + fromKind.label + " " + from + " to " + (fromKind == toKind ? to : toKind.label + " " + to)
                + " ... "
                + (isOk()
                        ? String.format(
                                Locale.ROOT,
                                "ok round trip %.3fms clock delta %.3fms",
                                roundTripNanos / NANOS_PER_MILLI,
                                clockDeltaNanos / NANOS_PER_MILLI)
                        : error);
    }
}
