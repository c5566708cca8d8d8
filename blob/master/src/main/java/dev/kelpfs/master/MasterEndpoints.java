package dev.kelpfs.master;

import dev.kelpfs.consensus.bootstrap.LeaderWatchStreams;
import dev.kelpfs.consensus.bootstrap.MastersService;
import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.consensus.membership.MasterQuorum;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StartupQuietPeriod;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.Routes;
import dev.kelpfs.master.follower.FailedWriteForwarder;
import dev.kelpfs.master.follower.GrpcForwarder;
import dev.kelpfs.master.follower.HttpForwarder;
import dev.kelpfs.master.follower.LeaderResponseWaiter;
import dev.kelpfs.master.follower.LeaderTracker;
import dev.kelpfs.master.follower.LeaderWaitQueue;
import dev.kelpfs.master.follower.MasterLivenessProbe;
import dev.kelpfs.master.follower.PendingLeadership;
import dev.kelpfs.master.follower.RegistryLookup;
import dev.kelpfs.master.http.FollowerRoutes;
import dev.kelpfs.master.registry.EarlyPings;
import dev.kelpfs.master.registry.NodeRemoval;
import dev.kelpfs.master.registry.StandbyTopology;
import dev.kelpfs.master.rpc.FollowerService;
import dev.kelpfs.master.rpc.GrpcResponses;
import dev.kelpfs.master.rpc.HealthResponse;
import dev.kelpfs.master.rpc.HoldersResponse;
import dev.kelpfs.master.rpc.MembershipService;
import dev.kelpfs.master.topology.FaultyDiskReport;
import dev.kelpfs.master.topology.TopologySettings;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.FailedWrite;
import dev.kelpfs.wire.kelp.FilerGroupRecord;
import dev.kelpfs.wire.kelp.ForgetServerRequest;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.LeaderView;
import dev.kelpfs.wire.kelp.VolumeHolders;
import io.grpc.BindableService;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The components of a master that outlive terms: leader tracking, the follower's handlers, and routing between leader
 * and follower.
 */
final class MasterEndpoints {
    private final Ticker ticker;
    private final StateLog log;
    private final MasterQuorum masters;
    private final LeadershipStatus leadership;
    private final LeaderTracker leaderTracker;
    private final HttpForwarder httpForwarder;
    private final LeaderWatchStreams leaderStreams;
    private final FailedWriteForwarder failedWriteForwarder;
    private final StandbyTopology standby;
    private final EarlyPings pings;
    private final LeaderLifecycle lifecycle;
    private final LeaderRouter router;
    private volatile ServerAddress address;

    /**
     * Creates the endpoints.
     *
     * @param address this master's provisional address, used until the ports are bound
     */
    MasterEndpoints(LeaderTerm.Shared shared, MasterQuorum masters, ServerAddress address) {
        this.ticker = shared.ticker();
        this.log = masters.log();
        this.masters = masters;
        this.address = address;
        this.leadership = new LeadershipStatus(
                log,
                address,
                shared.ticker(),
                shared.config().get(MasterConfig.PEERS).electionTimeoutWarning());
        this.leaderTracker = new LeaderTracker(log, this::address, shared.ticker());
        LeaderWaitQueue waitQueue =
                new LeaderWaitQueue(leaderTracker, new MasterQuorumStatus(masters), shared.ticker());
        LeaderResponseWaiter responseWaiter = new LeaderResponseWaiter(
                leaderTracker, new MasterLivenessProbe(shared.channels())::isAlive, shared.threads(), shared.ticker());
        this.httpForwarder = new HttpForwarder(
                waitQueue, responseWaiter, new LocalLeadership(), address, shared.threads(), shared.outgoing());
        this.failedWriteForwarder = new FailedWriteForwarder(leaderTracker, shared.channels());
        this.leaderStreams = new LeaderWatchStreams(this::view, shared.ticker());
        this.standby = new StandbyTopology(log, topologySettings(shared.config()), shared.ticker());
        this.pings = new EarlyPings(log, new VolumeServerCalls(shared.channels()), shared.ticker(), shared.threads());
        this.lifecycle = new LeaderLifecycle(
                log,
                () -> {
                    LeaderTerm term = LeaderTerm.begin(shared, masters.inherit(), standby, pings, address());
                    shared.metrics().becameLeader(address().toString());
                    return term;
                },
                shared.ticker());
        RegistryLookup registry = new RegistryLookup(log);
        FollowerService service = new FollowerService(
                new GrpcResponses(
                        leadership,
                        new VolumeLocator(registry::locate, volume -> VolumeLocator.Holders.NONE, () -> false),
                        shared.access().volumeWrites()),
                new GrpcForwarder(waitQueue, responseWaiter, shared.channels(), address),
                LeaderTerm.configuration(shared.config()),
                shared.clock(),
                shared.threads());
        Routes routes = FollowerRoutes.of(new FollowerRoutes.Parts(
                leadership,
                registry::locate,
                httpForwarder,
                masters::waitReason,
                shared.access(),
                shared.keyRandom()::below,
                shared.config().get(MasterConfig.SERVES_HTTP),
                shared.outgoing().scheme()));
        MembershipService membership = new MembershipService(leadership, masters::members, masters.changes());
        this.router = new LeaderRouter(
                log, lifecycle, service.bindService(), routes, membership.bindService(), shared.threads());
        shared.metrics()
                .watch(
                        () -> lifecycle.current() != null,
                        () -> readFromTerm(controller -> controller.topology.layoutUse()));
        shared.metrics().watchLocks(() -> readFromTerm(controller -> List.copyOf(controller.locks.clients())));
        shared.metrics().watchDefects(() -> readFromTerm(controller -> controller.topology.defects()));
        shared.metrics().watchSpace(() -> readFromTerm(controller -> List.of(controller.shardRepair.space())));
        shared.metrics().watchDisks(() -> readFromTerm(controller -> FaultyDiskReport.of(controller.topology)));
    }

    private static TopologySettings topologySettings(MasterConfig config) {
        return new TopologySettings(
                config.volumeSizeLimitBytes(),
                config.get(MasterConfig.GROWTH).threshold(),
                config.get(MasterConfig.GROWTH).replicationIsMinimum());
    }

    private record MasterQuorumStatus(MasterQuorum masters) implements LeaderWaitQueue.QuorumStatus {
        @Override
        public String waitReason() {
            return masters.waitReason();
        }

        @Override
        public boolean needsAdministrator() {
            return masters.needsAdmission();
        }
    }

    private final class LocalLeadership implements PendingLeadership {
        @Override
        public boolean isTermStarting() {
            return lifecycle.isTermStarting();
        }

        @Override
        public void await() throws InterruptedException {
            lifecycle.awaitCurrentTerm();
        }

        @Override
        public boolean tryRespond(Exchange exchange) throws Exception {
            return router.respondsAsLeader(exchange);
        }
    }

    /**
     * Applies {@code reader} to the current term's controller, or returns an empty list if this master is not the
     * leader.
     */
    private <T> List<T> readFromTerm(Function<ClusterController, List<T>> reader) {
        LeaderTerm term = lifecycle.current();
        return term == null ? List.of() : reader.apply(term.controller);
    }

    /** Starts tracking leadership. If this master leads from startup, blocks until its term has started. */
    void start() throws InterruptedIOException {
        // Only announce a new leader. Volume servers detect leader loss on their own, and notifying thousands of them
        // would delay the election.
        leaderTracker.onChange(() -> {
            if (leaderTracker.current().isPresent()) leaderStreams.changed();
        });
        leaderStreams.start();
        pings.start();
        lifecycle.start();
        standby.start();
        try {
            lifecycle.awaitFirstCheck();
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while the master was becoming leader");
        }
    }

    /**
     * Sends the leader a test request after startup. This initializes the HTTP client, so that the first request
     * forwarded after a failover is fast. Blocks.
     */
    void warmUpForwarding() {
        try {
            StartupQuietPeriod.await(log, ticker);
            httpForwarder.warmUp();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Updates the address once the bound ports are known. */
    void setListenAddress(ServerAddress bound) {
        address = bound;
        masters.setListenAddress(bound);
        leadership.setListenAddress(bound);
        LeaderTerm term = lifecycle.current();
        if (term != null) term.controller.leadership.setListenAddress(bound);
    }

    private ServerAddress address() {
        return address;
    }

    private LeaderView view() {
        LeaderView.Builder view = LeaderView.newBuilder()
                .setTerm(leaderTracker.term())
                .setClusterId(log.read(MasterState::clusterId))
                .setLeader(leadership.leader().map(ServerAddress::withBothPorts).orElse(""))
                .setSelf(address.withBothPorts());
        masters.members().forEach(member -> view.addMembers(member.withBothPorts()));
        return view.build();
    }

    /** Handles a client's report of a failed write to a volume server. */
    private void failedWrite(FailedWrite report) {
        LeaderTerm term = lifecycle.current();
        if (term != null) term.controller.failedWrites.report(report.getServer());
        else if (!report.getForwarded()) failedWriteForwarder.forward(report);
    }

    /** Delegates administrative requests to the current term's components. */
    private final class LeaderAdministration implements MastersService.Administration {
        private ClusterController leading() throws IOException {
            LeaderTerm term = lifecycle.current();
            if (term == null) throw new IOException(NotLeader.status().getDescription());
            return term.controller;
        }

        @Override
        public int forget(ForgetServerRequest request) throws IOException, InterruptedException {
            ClusterController leader = leading();
            if (request.getIsFiler()) {
                leader.filerStores.forget(request.getServer());
                return 0;
            }
            NodeRemoval removal = leader.nodeRemoval;
            return request.getOnlyMissing()
                    ? removal.forgetMissing(request.getServer())
                    : removal.forget(request.getServer(), request.getForce());
        }

        @Override
        public String changeRepairs(ChangeRepairsRequest request) throws IOException, InterruptedException {
            return leading().repairControl.change(request);
        }

        @Override
        public FilerGroupRecord updateFilerGroup(FilerGroupRecord record) throws IOException, InterruptedException {
            return leading().filerStores.updateGroup(record);
        }

        @Override
        public void pruneCollection(String collection) throws IOException, InterruptedException {
            leading().collections.prune(collection);
        }

        @Override
        public void pruneVolume(int volumeId) throws IOException {
            leading().collections.prune(new VolumeId(volumeId));
        }

        @Override
        public VolumeHolders holders(int volumeId) throws IOException {
            ClusterController leader = leading();
            VolumeId volume = new VolumeId(volumeId);
            return HoldersResponse.of(leader.topology, volume, leader.holders(volume));
        }

        @Override
        public boolean reopenVolume(int volumeId) throws IOException {
            return leading().shardRepair.reopen(new VolumeId(volumeId));
        }

        @Override
        public void expediteVacuum() throws IOException {
            leading().shardRepair.expediteVacuum();
        }
    }

    private ClusterHealth health(HealthRequest request) {
        Optional<LeaderTerm> term = Optional.ofNullable(lifecycle.current());
        ClusterHealth.Builder health = HealthResponse.of(
                leadership,
                term.map(leading -> leading.controller.topology),
                term.map(leading -> leading.controller.filerStores.list()).orElse(List.of()),
                term.map(leading -> leading.controller.repairControl.status()).orElse(List.of()),
                log.read(MasterState::repairs),
                masters.waitReason())
                .toBuilder();
        term.ifPresent(leading -> {
            health.addAllConflicts(leading.controller.collisions.current());
            health.setAutoEncodingObstacle(
                    leading.controller.shardRepair.autoEncodingObstacle().orElse(""));
            if (request.getWithSuspects()) health.setSuspects(leading.controller.topology.describeSuspects());
        });
        return health.build();
    }

    Routes http() {
        return router.http();
    }

    List<BindableService> services() {
        List<BindableService> services = new ArrayList<>(masters.services());
        services.add(router::grpc);
        services.add(new MastersService(
                masters::handleIntroduction,
                masters::admit,
                leaderStreams,
                this::failedWrite,
                this::health,
                new LeaderAdministration(),
                masters::noteClusterInUse));
        return services;
    }

    StandbyTopology standby() {
        return standby;
    }

    LeaderLifecycle terms() {
        return lifecycle;
    }

    LeaderWatchStreams leaderStreams() {
        return leaderStreams;
    }

    HttpForwarder forward() {
        return httpForwarder;
    }
}
