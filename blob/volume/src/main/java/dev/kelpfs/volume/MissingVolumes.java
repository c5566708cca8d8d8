package dev.kelpfs.volume;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.IncompleteServer;
import dev.kelpfs.wire.kelp.MastersGrpc;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning if the masters expect volumes on this server that are not present, for example after a start with an
 * unmounted disk. Only Kelp masters track such volumes; SeaweedFS masters and the volume server itself do not. Not
 * thread-safe.
 */
final class MissingVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(MissingVolumes.class);
    private static final long DEADLINE_SECONDS = 2;

    private final Supplier<Optional<ServerAddress>> master;
    private final Supplier<String> self;
    private final RpcChannels channels;
    private String warned = "";

    /**
     * Creates the check.
     *
     * @param master supplies the master with which this server is registered
     * @param self supplies the {@code host:port} under which the masters list this server
     */
    MissingVolumes(Supplier<Optional<ServerAddress>> master, Supplier<String> self, RpcChannels channels) {
        this.master = master;
        this.self = self;
        this.channels = channels;
    }

    /** Queries the master and logs any change since the last call. */
    void check() {
        Optional<ServerAddress> leader = master.get();
        if (leader.isEmpty()) return;
        String missing;
        try {
            missing = MastersGrpc.newBlockingStub(channels.to(leader.get()))
                    .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                    .health(HealthRequest.getDefaultInstance())
                    .getIncompleteList()
                    .stream()
                    .filter(server -> server.getServer().equals(self.get()))
                    .map(MissingVolumes::text)
                    .findFirst()
                    .orElse("");
        } catch (StatusRuntimeException e) {
            return;
        }
        if (missing.equals(warned)) return;
        if (missing.isEmpty()) LOG.info("all missing volumes have been resolved");
        else
            LOG.warn(
                    "this server is missing {}: never deleted, but not present in any data directory. If a disk is not"
                            + " mounted, mount it and restart this server. If the data is permanently lost, run cluster.forget"
                            + " -missing -node={}",
                    missing,
                    self.get());
        warned = missing;
    }

    private static String text(IncompleteServer server) {
        int more = server.getVolumesInAll() - server.getVolumesCount();
        return (server.getVolumesInAll() == 1 ? "volume " : "volumes ")
                + server.getVolumesList().stream()
                        .map(Integer::toUnsignedString)
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
