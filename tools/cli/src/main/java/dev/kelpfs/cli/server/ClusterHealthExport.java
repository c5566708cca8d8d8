package dev.kelpfs.cli.server;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.health.HealthMetrics;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import java.time.Duration;
import java.util.List;

/** Adds the health of the whole cluster to a master's metrics. */
final class ClusterHealthExport {
    /** How long a check looks for the leader; longer than an election normally takes. */
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(5);

    private ClusterHealthExport() {}

    static AutoCloseable start(Server master, ServerEnvironment environment) {
        RpcChannels channels = new RpcChannels(environment.rpc(), master.clientTls());
        MasterRpc masters = new MasterRpc(List.of(master.address()), channels, environment.ticker(), LEADER_TIMEOUT);
        HealthMetrics metrics = new HealthMetrics(masters, environment.ticker());
        environment.metrics().register(metrics);
        return () -> {
            environment.metrics().unregister(metrics);
            channels.close();
        };
    }
}
