package dev.kelpfs.master;

import dev.kelpfs.consensus.bootstrap.PeerList;
import dev.kelpfs.consensus.membership.MasterQuorum;
import dev.kelpfs.consensus.membership.MasterRecovery;
import dev.kelpfs.consensus.membership.QuorumSetting;
import dev.kelpfs.consensus.raft.RaftTransportService;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.assign.StripedRandom;
import dev.kelpfs.master.http.UploadForwarder;
import dev.kelpfs.master.metrics.MasterMetrics;
import dev.kelpfs.master.rpc.SeaweedService;
import dev.kelpfs.serving.RequestIdHeader;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a master, creating and wiring all of its components. */
public final class MasterServer {
    private static final Logger LOG = LoggerFactory.getLogger(MasterServer.class);

    /** Path prefix whose responses carry no request id. Source: docs/protocol/master.md, HTTP conventions. */
    static final String CLUSTER_PATHS = "/cluster/";

    private MasterServer() {}

    /**
     * Loads the state and binds the ports. A standalone master becomes leader immediately; otherwise the master
     * discovers its peers and joins the election. On shutdown, a leader first transfers leadership to a peer, if it has
     * any.
     *
     * @throws IOException if the state cannot be read or is in use, or a port cannot be bound; the message names the
     *     file or port
     */
    public static Server start(MasterConfig config, ServerEnvironment environment) throws IOException {
        return Server.start("master", config.server(), environment, server -> wire(server, config, environment));
    }

    private static void wire(ServerBuilder server, MasterConfig config, ServerEnvironment environment)
            throws IOException {
        ServerAddress address = server.address();
        Path directory = MasterRecovery.stateDirectory(
                config.get(MasterConfig.DIRECTORY), config.server().listeners().httpPort());
        List<ServerAddress> peers = peers(address, config.get(MasterConfig.PEERS));
        QuorumSetting setting = new QuorumSetting(
                directory,
                address,
                peers,
                config.get(MasterConfig.PEERS).bootstrap(),
                config.get(MasterConfig.PEERS).election(),
                environment.disk(),
                environment.ticker(),
                environment.random(),
                server.dedicatedChannels(),
                server.threads());
        boolean standalone = setting.isStandalone();
        MasterQuorum masters = server.addComponent(MasterQuorum.open(setting));
        UploadForwarder uploads = server.addComponent(new UploadForwarder(
                server.threads(), environment.random(), environment.tls().outgoing()));
        MasterEndpoints endpoints = new MasterEndpoints(
                new LeaderTerm.Shared(
                        config,
                        environment.clock(),
                        environment.ticker(),
                        masters.log(),
                        masters::members,
                        masters::waitReason,
                        environment.random(),
                        new StripedRandom(environment.random()),
                        server.channels(),
                        uploads,
                        new MasterMetrics(
                                environment.metrics(), environment.clock().instant()),
                        server.threads(),
                        server.access(),
                        environment.tls().outgoing()),
                masters,
                address);
        server.addComponent(endpoints.forward());
        server.addComponent(endpoints.standby());
        endpoints.start();
        server.addComponent(endpoints.terms());
        server.addComponent(endpoints.leaderStreams());

        server.nonBlocking(SeaweedService.NON_BLOCKING);
        server.nonBlocking(RaftTransportService.NON_BLOCKING);
        server.heavy(SeaweedService.HEAVY);
        endpoints.services().forEach(server::grpc);
        server.http(
                endpoints.http(),
                options -> options.withObserver(new RequestIdHeader(server.requestIds(), CLUSTER_PATHS)));
        endpoints.setListenAddress(server.listen());
        masters.start();
        // Shutdown order: transfer leadership, then close the streams, so that closing the ports does not have to wait
        // for them.
        server.addComponent(endpoints.leaderStreams());
        server.addComponent(endpoints.terms());
        server.addComponent(masters::transferLeadership);
        server.onLeave(masters::transferLeadership);

        if (!standalone) server.threads().execute(endpoints::warmUpForwarding);
        LOG.info(
                "The master {}; its state is in {}",
                standalone
                        ? "leads cluster " + masters.log().read(MasterState::clusterId)
                        : "is one of the peers " + peers,
                directory);
    }

    private static List<ServerAddress> peers(ServerAddress self, PeerSettings settings) throws IOException {
        List<ServerAddress> peers;
        try {
            peers = PeerList.of(self, settings.addresses(), MasterServer::resolve);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        if (peers.size() % 2 == 0) {
            LOG.warn(
                    "{} masters tolerate the loss of only {}, the same as a cluster of {};"
                            + " use an odd number, usually three or five",
                    peers.size(),
                    peers.size() / 2 - 1,
                    peers.size() - 1);
        }
        if (!settings.electionTimeoutWarning().isEmpty()) LOG.warn("{}", settings.electionTimeoutWarning());
        return peers;
    }

    private static Set<String> resolve(String host) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .collect(Collectors.toSet());
        } catch (UnknownHostException e) {
            return Set.of();
        }
    }
}
