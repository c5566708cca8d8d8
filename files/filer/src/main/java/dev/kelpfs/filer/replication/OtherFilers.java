package dev.kelpfs.filer.replication;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.GetFilerConfigurationRequest;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.master.ListClusterNodesRequest;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers the filers registered with the masters.
 *
 * @param group the filer group; empty for filers without one
 */
record OtherFilers(KelpClient masters, RpcChannels channels, String group) {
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

    /**
     * Returns an error message if another filer in the cluster has a different metadata store, or empty if there is no
     * such conflict.
     */
    Optional<String> conflict(int signature) {
        return list().stream()
                .filter(filer -> hasDifferentStore(filer, signature))
                .findFirst()
                .map(filer -> "filer " + filer
                        + " in this cluster has a separate metadata store, so neither filer would see the other's"
                        + " files. Start all filers with the same -filerGroup to replicate between them, or give"
                        + " this one a unique -filerGroup to run it standalone");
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
