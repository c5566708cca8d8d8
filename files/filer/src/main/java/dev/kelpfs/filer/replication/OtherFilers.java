package dev.kelpfs.filer.replication;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.GetFilerConfigurationRequest;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.kelp.FilerGroupGrpc;
import dev.kelpfs.wire.kelp.FilerGroupStatus;
import dev.kelpfs.wire.kelp.FilerGroupStatusRequest;
import dev.kelpfs.wire.master.ListClusterNodesRequest;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers the filers registered with the masters.
 *
 * @param group the filer group; empty for filers without one
 */
public record OtherFilers(KelpClient masters, RpcChannels channels, String group) {
    private static final Logger LOG = LoggerFactory.getLogger(OtherFilers.class);
    private static final int RPC_TIMEOUT_SECONDS = 2;

    /** Returns the registered filers, or an empty list if no master responds. */
    List<ServerAddress> list() {
        ListClusterNodesRequest request = ListClusterNodesRequest.newBuilder()
                .setClientType("filer")
                .setFilerGroup(group)
                .build();
        try {
            return masters
                    .callLeader("filer listing", master -> master.listClusterNodes(request))
                    .getClusterNodesList()
                    .stream()
                    .map(node -> ServerAddress.parse(node.getAddress()))
                    .toList();
        } catch (KelpException e) {
            LOG.debug("failed to list filers on the masters", e);
            return List.of();
        }
    }

    /** Returns an error message if a running filer of the group has a different metadata store. */
    public Optional<String> conflict(int signature, Predicate<ServerAddress> isSelf) {
        return withOtherStore(signature, List.of(), isSelf).stream().findFirst().map(OtherFilers::conflictWith);
    }

    /** Returns the error for two filers that cannot share their metadata. */
    static String conflictWith(String filer) {
        return "filer " + ServerAddress.parse(filer).http()
                + " in this cluster has a separate metadata store, so neither filer would see the other's files."
                + " Configure the same store for both, or give this one a unique -filerGroup to run it standalone";
    }

    /**
     * Returns the running filers of the group whose store has a different signature.
     *
     * @param more filers to check besides those that are connected to the masters
     */
    List<String> withOtherStore(int signature, List<String> more, Predicate<ServerAddress> isSelf) {
        return Stream.concat(list().stream(), more.stream().map(ServerAddress::parse))
                .distinct()
                .filter(filer -> !isSelf.test(filer) && hasDifferentStore(filer, signature))
                .map(ServerAddress::withBothPorts)
                .toList();
    }

    /** Returns one of the filers that is serving a standalone store with this signature. */
    Optional<String> servingCopy(int signature, List<String> filers, Predicate<ServerAddress> isSelf) {
        return filers.stream()
                .map(ServerAddress::parse)
                .filter(filer -> !isSelf.test(filer)
                        && status(filer)
                                .filter(status -> status.getStore() == signature && isStandalone(status))
                                .isPresent())
                .map(ServerAddress::http)
                .findFirst();
    }

    private static boolean isStandalone(FilerGroupStatus status) {
        return status.getRaftGroup().isEmpty() && status.getProblem().isEmpty();
    }

    /** Returns the metadata leader, if one of the filers is in contact with it or serves standalone. */
    Optional<String> leaderAmong(List<String> filers) {
        return filers.stream()
                .flatMap(
                        filer -> status(ServerAddress.parse(filer))
                                .map(status -> isStandalone(status) ? filer : status.getLeader())
                                .stream())
                .filter(leader -> !leader.isEmpty())
                .findFirst();
    }

    private Optional<FilerGroupStatus> status(ServerAddress filer) {
        try {
            return Optional.of(FilerGroupGrpc.newBlockingStub(channels.to(filer))
                    .withDeadlineAfter(RPC_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .status(FilerGroupStatusRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    private boolean hasDifferentStore(ServerAddress filer, int signature) {
        try {
            return SeaweedFilerGrpc.newBlockingStub(channels.to(filer))
                            .withDeadlineAfter(RPC_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                            .getFilerConfiguration(GetFilerConfigurationRequest.getDefaultInstance())
                            .getSignature()
                    != signature;
        } catch (StatusRuntimeException e) {
            // The masters may still list a filer that just died, such as this filer's previous process.
            return false;
        }
    }
}
