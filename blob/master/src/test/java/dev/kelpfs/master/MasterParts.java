package dev.kelpfs.master;

import dev.kelpfs.consensus.bootstrap.MemberChanges;
import dev.kelpfs.consensus.membership.ClusterBootstrap;
import dev.kelpfs.consensus.membership.MasterQuorum;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.master.assign.StripedRandom;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.master.http.UploadForwarder;
import dev.kelpfs.master.metrics.MasterMetrics;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.JoinResponse;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.random.RandomGenerator;

/**
 * A master without sockets or Raft: everything between the log and the gRPC services, wired as in {@link MasterServer}.
 * Intended for simulations, which supply the clock, the network and the log.
 */
public final class MasterParts {
    private static final int VOLUME_SIZE_LIMIT_MIB = 64;
    private static final GrowthSettings GROWTH = new GrowthSettings(2, 2, 1, 1, 0.9, false, false);

    private final World world;
    private final MasterEndpoints router;

    /**
     * The master's environment.
     *
     * @param clusterId the id to use for a new cluster
     * @param channels channels to masters and volume servers
     * @param handOver transfers leadership to another master
     */
    public record World(
            StateLog log,
            ServerAddress address,
            List<ServerAddress> members,
            String clusterId,
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random,
            RpcChannels channels,
            ExecutorService threads,
            Runnable handOver) {}

    /**
     * Creates the components. Must be called on a thread of the simulated process, because new threads inherit its
     * scheduler.
     */
    public MasterParts(World world) {
        this.world = world;
        MasterConfig config = MasterConfig.defaults(world.address.host(), Path.of("/master"))
                .with(MasterConfig.VOLUME_SIZE_LIMIT_MIB, VOLUME_SIZE_LIMIT_MIB)
                .with(MasterConfig.GROWTH, GROWTH);
        RandomGenerator random = new SynchronizedRandom(world.random);
        this.router = new MasterEndpoints(
                new LeaderTerm.Shared(
                        config,
                        world.clock,
                        world.ticker,
                        world.log,
                        world::members,
                        () -> "",
                        random,
                        new StripedRandom(random, 1),
                        world.channels,
                        new UploadForwarder(world.threads, random, PeerHttpSettings.PLAIN),
                        new MasterMetrics(new PrometheusRegistry(), world.clock.instant()),
                        world.threads,
                        new AccessControl(SecuritySettings.OPEN, world.clock),
                        PeerHttpSettings.PLAIN),
                new SimulatedQuorum(world),
                world.address);
    }

    /** Starts tracking leadership, and takes over when elected. */
    public void start() throws IOException {
        router.start();
    }

    public List<ServerServiceDefinition> services() {
        return router.services().stream().map(BindableService::bindService).toList();
    }

    /**
     * Stops the components in the same order as a real master: leadership is transferred before the streams are closed.
     */
    public void stop() {
        world.handOver.run();
        router.standby().close();
        router.terms().close();
        router.leaderStreams().close();
    }

    private static final class FixedMembership implements MemberChanges {
        private static final String REASON = "membership changes are not supported in simulations";

        @Override
        public void add(ServerAddress newcomer) throws IOException {
            throw new IOException(REASON);
        }

        @Override
        public void remove(ServerAddress member) throws IOException {
            throw new IOException(REASON);
        }

        @Override
        public ServerAddress transferTo(ServerAddress member) throws IOException {
            throw new IOException(REASON);
        }

        @Override
        public ServerAddress transfer() throws IOException {
            throw new IOException(REASON);
        }
    }

    /** The quorum of a master with a simulated Raft group. */
    private record SimulatedQuorum(World world) implements MasterQuorum {
        @Override
        public StateLog log() {
            return world.log;
        }

        @Override
        public void start() {}

        @Override
        public Inheritance inherit() throws IOException {
            return new Inheritance(ClusterBootstrap.createIfAbsent(world.log, world.clusterId, 0), false);
        }

        @Override
        public Introduction handleIntroduction(Introduction other) {
            return Introduction.newBuilder()
                    .setClusterId(world.log.read(MasterState::clusterId))
                    .build();
        }

        @Override
        public JoinResponse admit(MemberId newcomer, List<ServerAddress> peers) {
            return JoinResponse.newBuilder().setRefusal(FixedMembership.REASON).build();
        }

        @Override
        public List<ServerAddress> members() {
            return world.members;
        }

        @Override
        public MemberChanges changes() {
            return new FixedMembership();
        }

        @Override
        public String waitReason() {
            return "";
        }

        @Override
        public boolean needsAdmission() {
            return false;
        }

        @Override
        public List<BindableService> services() {
            return List.of();
        }

        @Override
        public void transferLeadership() {
            world.handOver.run();
        }

        @Override
        public void close() {}
    }
}
