package dev.kelpfs.master;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.master.follower.FollowerVolumeMap;
import dev.kelpfs.master.http.MasterFollowerRoutes;
import dev.kelpfs.master.rpc.MasterFollowerService;
import dev.kelpfs.serving.RequestIdHeader;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.serving.ServerSettings;
import java.io.IOException;
import java.util.List;

/**
 * The {@code master.follower} server, which serves lookups from the locations streamed by the leader. It keeps no state
 * on disk and does not vote.
 */
public final class MasterFollowerServer {
    /**
     * The settings of {@code master.follower}. Source: docs/protocol/command-line.md, weed master.follower.
     *
     * @param masters the masters to follow; one is sufficient, but listing all is recommended
     */
    public record Config(ServerSettings server, List<ServerAddress> masters) {
        public Config {
            masters = List.copyOf(masters);
            if (masters.isEmpty())
                throw new IllegalArgumentException("master.follower requires at least one master address");
        }
    }

    private MasterFollowerServer() {}

    /**
     * Binds the ports and starts following the leader as soon as one is elected.
     *
     * @throws IOException if a port cannot be bound; the message includes the port
     */
    public static Server start(Config config, ServerEnvironment environment) throws IOException {
        return Server.start("master.follower", config.server(), environment, server -> {
            TokenKey writeTokens = server.access().volumeWrites();
            FollowerVolumeMap volumes = server.addComponent(FollowerVolumeMap.follow(
                    config.masters(), server.address(), server.channels(), environment.ticker()));
            server.grpc(new MasterFollowerService(
                    volumes, writeTokens, server.channels(), environment.clock(), server.threads()));
            server.http(
                    MasterFollowerRoutes.of(new MasterFollowerRoutes.Parts(
                            server::address,
                            volumes,
                            server.access(),
                            environment.random()::nextInt,
                            environment.tls().outgoing().scheme())),
                    options ->
                            options.withObserver(new RequestIdHeader(server.requestIds(), MasterServer.CLUSTER_PATHS)));
            server.listen();
        });
    }
}
