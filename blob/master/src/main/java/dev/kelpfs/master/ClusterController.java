package dev.kelpfs.master;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.consensus.membership.MasterQuorum;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.assign.AssignParameters;
import dev.kelpfs.master.assign.AssignWaitPolicy;
import dev.kelpfs.master.assign.Assigner;
import dev.kelpfs.master.assign.StripedRandom;
import dev.kelpfs.master.collection.CollectionRemover;
import dev.kelpfs.master.growth.GrowthReadiness;
import dev.kelpfs.master.growth.ProactiveGrowth;
import dev.kelpfs.master.growth.RemoteVolumeCreator;
import dev.kelpfs.master.growth.ReplicatedVolumeCreation;
import dev.kelpfs.master.growth.VolumeGrower;
import dev.kelpfs.master.ids.FileKeys;
import dev.kelpfs.master.ids.VolumeIds;
import dev.kelpfs.master.lock.AdminLocks;
import dev.kelpfs.master.metrics.MasterMetrics;
import dev.kelpfs.master.registry.EarlyPings;
import dev.kelpfs.master.registry.FailedWriteReports;
import dev.kelpfs.master.registry.FilerStoreTracker;
import dev.kelpfs.master.registry.MovedServers;
import dev.kelpfs.master.registry.NodeRecovery;
import dev.kelpfs.master.registry.NodeRemoval;
import dev.kelpfs.master.registry.RegistryUpdater;
import dev.kelpfs.master.registry.StandbyTopology;
import dev.kelpfs.master.repair.AutoRepair;
import dev.kelpfs.master.repair.CollisionReports;
import dev.kelpfs.master.repair.ErasureCodedCluster;
import dev.kelpfs.master.repair.NetworkLoss;
import dev.kelpfs.master.repair.Rebalancer;
import dev.kelpfs.master.repair.RepairControl;
import dev.kelpfs.master.repair.ShardRepair;
import dev.kelpfs.master.rpc.HeartbeatStreams;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.LocationChange;
import dev.kelpfs.master.topology.NodeLiveness;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.Suspicions;
import dev.kelpfs.master.topology.VolumeFilter;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.master.vacuum.AutoVacuum;
import dev.kelpfs.master.vacuum.VacuumSwitch;
import dev.kelpfs.master.vacuum.Vacuumer;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.master.watch.ClusterMembers;
import dev.kelpfs.master.watch.LocationSubscriptions;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.ec.ReportedRatios;
import dev.kelpfs.repair.step.VolumeIdCollisions;
import dev.kelpfs.rpc.RpcChannels;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.ExecutorService;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and wires all components that a leader needs during its term, except request routing. These components do not
 * depend on HTTP, and use gRPC only for streams and calls to volume servers.
 */
final class ClusterController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterController.class);
    private static final Duration TICK_INTERVAL = Duration.ofSeconds(2);
    /**
     * SeaweedFS servers need up to 11 s to reconnect to a new leader. Servers that have not reconnected within this
     * time are considered down.
     */
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(30);

    /** Name of the lock that an admin server holds while it is running. */
    private static final String ADMIN_SERVER_LOCK = "admin-server";

    final LeadershipStatus leadership;
    final LiveTopology topology;
    final Assigner assigner;
    final VolumeGrower grower;
    final LocationSubscriptions watchers;
    final HeartbeatStreams heartbeats;
    final FailedWriteReports failedWrites;
    final NodeRemoval nodeRemoval;
    final FilerStoreTracker filerStores;
    private final MovedServers movedServers;
    final CollectionRemover collections;
    final AdminLocks locks;
    final VacuumSwitch autoVacuumSwitch;
    final Vacuumer vacuumer;
    final AssignParameters.Defaults defaults;
    final StripedRandom keyRandom;

    final RepairControl repairControl;
    final CollisionReports collisions;
    private final AutoRepair autoRepair;
    final ShardRepair shardRepair;
    private final Rebalancer rebalancer;
    private final ShardRatios shardRatios;
    private final AutoVacuum autoVacuum;
    private final ProactiveGrowth proactiveGrowth;
    private final FileKeys keys;
    private final VolumeIds volumeIds;
    private final RegistryUpdater registryUpdater;
    private final NodeRecovery nodeRecovery;
    private final boolean founded;
    /**
     * True if the cluster was created from SeaweedFS state, so volume servers have yet to report the existing volumes.
     */
    private final boolean inherited;

    private final List<String> registeredUp;
    private final Ticker ticker;
    private final StateLog log;
    private final long term;
    private final PeriodicTask periodicCheck;
    /** Confined to the periodic check's thread. */
    private boolean isComparisonDue = true;
    /** Time at which a server last joined the topology. */
    private volatile long lastJoinNanos;

    private volatile boolean closed;
    /** Set once every server that was up at the start of this term has reconnected or been marked down. */
    private volatile boolean allServersAccountedFor;

    /**
     * Creates the components for a term.
     *
     * @param log the state log, owned by the caller
     * @param inheritance describes the state inherited at the start of this term
     * @param standby supplies the initial topology
     * @param pings the volume server pings sent during the election
     * @param keyRandom generates file id cookies
     * @param threads runs blocking work; owned by the caller
     */
    ClusterController(
            MasterConfig config,
            InstantSource clock,
            Ticker ticker,
            StateLog log,
            MasterQuorum.Inheritance inheritance,
            StandbyTopology standby,
            EarlyPings pings,
            ServerAddress address,
            RandomGenerator random,
            StripedRandom keyRandom,
            RpcChannels channels,
            MasterMetrics metrics,
            ExecutorService threads) {
        this.ticker = ticker;
        this.periodicCheck = new PeriodicTask(
                "checking the topology",
                Thread.ofVirtual().name("kelp-master-pulse").factory(),
                ticker,
                TICK_INTERVAL,
                this::tick);
        this.log = log;
        this.term = log.leadership().term();
        this.founded = inheritance.founded();
        this.inherited = founded && log.read(MasterState::highestVolumeId) > 0;
        this.lastJoinNanos = ticker.nanos();
        this.keyRandom = keyRandom;
        this.leadership = new LeadershipStatus(
                log, address, ticker, config.get(MasterConfig.PEERS).electionTimeoutWarning());
        this.topology = standby.take(new Announcer());
        ClusterMembers members = new ClusterMembers(clock, random);
        this.filerStores = new FilerStoreTracker(log, members::filers, clock);
        this.watchers = new LocationSubscriptions(
                leadership,
                topology,
                members,
                () -> filerStores.reconcile(false),
                clock,
                random,
                metrics::clientTooSlow);
        this.keys = new FileKeys(
                log,
                config.get(MasterConfig.SEQUENCER).numbering(config.server().ip() + ':' + address.httpPort(), clock),
                topology.maxCountedKey(),
                topology.changeSignal()::advance);
        this.volumeIds = new VolumeIds(log);
        // Start reserving file keys now, in parallel with the rest of the setup, so that the first clients wait less.
        if (inheritance.tailTruncated()) skipReservedIds();
        keys.start();
        this.registryUpdater = new RegistryUpdater(
                log,
                () -> keys.awaitReportedKeysCommitted() && volumeIds.awaitReportedIdsCommitted(),
                topology,
                clock,
                ticker);
        this.registeredUp = registryUpdater.registeredUp();
        VolumeServerCalls servers = new VolumeServerCalls(channels);
        this.nodeRecovery = new NodeRecovery(log, topology, pings, ticker, threads);
        this.failedWrites = new FailedWriteReports(topology, servers, ticker, threads);
        this.movedServers = new MovedServers(log, topology, clock);
        this.nodeRemoval = new NodeRemoval(log, topology, servers, registryUpdater);
        ReplicatedVolumeCreation factory = new ReplicatedVolumeCreation(
                topology,
                new RemoteVolumeCreator(servers),
                ticker,
                metrics::volumeCreated,
                metrics::volumeCreationFailed);
        this.grower = new VolumeGrower(
                config.get(MasterConfig.GROWTH),
                topology,
                volumeIds,
                factory,
                this::growthFacts,
                ticker,
                random,
                threads);
        this.proactiveGrowth = new ProactiveGrowth(
                config.get(MasterConfig.GROWTH),
                topology,
                grower,
                leadership::isLeader,
                config.get(MasterConfig.PREALLOCATES_VOLUMES) ? config.volumeSizeLimitBytes() : 0,
                random,
                ticker,
                threads,
                registryUpdater::absentCollections,
                ProactiveGrowth.defaultInterval(random));
        this.assigner = new Assigner(
                topology,
                keys,
                grower,
                AssignWaitPolicy.DEFAULT,
                leadership::leaderAge,
                this::mayAssign,
                ticker,
                random,
                keyRandom,
                metrics::assignmentFailed);
        this.collections = new CollectionRemover(
                topology, grower, servers, registryUpdater::disconnectedHolders, filerStores::unserved, threads);
        this.locks = new AdminLocks(ticker, clock, random, leadership::term);
        this.autoVacuumSwitch =
                new VacuumSwitch(() -> locks.holder(ADMIN_SERVER_LOCK).isPresent());
        this.vacuumer = new Vacuumer(
                topology,
                servers,
                threads,
                leadership::isLeader,
                config.get(MasterConfig.PARALLEL_VACUUMS),
                config.volumeSizeLimitBytes(),
                config.get(MasterConfig.PREALLOCATES_VOLUMES) ? config.volumeSizeLimitBytes() : 0);
        this.autoVacuum = new AutoVacuum(
                vacuumer,
                autoVacuumSwitch,
                leadership::isLeader,
                config.get(MasterConfig.GARBAGE_THRESHOLD),
                ticker,
                AutoVacuum.defaultInterval(random));
        this.shardRatios = new ReportedRatios(channels);
        this.repairControl = new RepairControl(log, config.get(MasterConfig.REPAIR), ticker, clock);
        this.collisions = new CollisionReports(
                () -> ClusterView.of(topology.describeSuspects(), ShardRatios.DEFAULT),
                new VolumeIdCollisions(channels, random),
                threads);
        this.autoRepair = new AutoRepair(
                config.get(MasterConfig.REPAIR),
                new AutoRepair.Cluster(
                        topology::hasAllReplicas,
                        () -> ClusterView.of(topology.describeRepairable(), shardRatios),
                        () -> ClusterView.of(topology.describe(VolumeFilter.ALL), shardRatios),
                        volume -> !registryUpdater.holders(volume).absent().isEmpty(),
                        topology::placementDoubt,
                        this::repairPauseReason),
                repairControl,
                leadership::isLeader,
                locks,
                channels,
                random,
                ticker);

        this.shardRepair = new ShardRepair(
                config.get(MasterConfig.REPAIR),
                config.get(MasterConfig.ENCODING),
                new ShardRepair.Cluster(
                        new ErasureCodedCluster(
                                topology, shardRatios, log, registryUpdater::holders, this::expectsUnknownVolumes),
                        this::repairPauseReason,
                        () -> Optional.of(config.get(MasterConfig.GARBAGE_THRESHOLD))
                                .filter(_ -> autoVacuumSwitch.isEnabled()),
                        config.volumeSizeLimitBytes(),
                        clock),
                repairControl,
                leadership::isLeader,
                locks,
                ticker,
                channels,
                random);
        this.rebalancer = new Rebalancer(
                config.get(MasterConfig.REBALANCE),
                config.get(MasterConfig.REPAIR),
                new Rebalancer.Cluster(
                        () -> leadership.isLeader() && leadership.down().isEmpty(),
                        topology::hasAllReplicas,
                        () -> topology.describe(VolumeFilter.ALL),
                        shardRatios),
                repairControl,
                locks,
                channels,
                random,
                ticker);
        this.heartbeats = new HeartbeatStreams(
                leadership,
                topology,
                keys,
                volumeIds,
                metrics,
                config.volumeSizeLimitBytes(),
                config.get(MasterConfig.PREALLOCATES_VOLUMES));
        this.defaults = new AssignParameters.Defaults(
                config.get(MasterConfig.DEFAULT_REPLICATION),
                config.get(MasterConfig.PREALLOCATES_VOLUMES) ? config.volumeSizeLimitBytes() : 0);
    }

    private Optional<String> repairPauseReason() {
        return NetworkLoss.pauseReason(
                topology.locations().stream().map(NodeLocation::dataCenter).toList(),
                leadership.down().stream()
                        .map(LeadershipStatus.DownServer::dataCenter)
                        .toList());
    }

    /** Returns the servers that the registry lists for a volume. Used when no connected server has the volume. */
    VolumeLocator.Holders holders(VolumeId volume) {
        return registryUpdater.holders(volume);
    }

    /** Returns the names of collections with volumes on disconnected servers. */
    SortedSet<String> absentCollections() {
        return registryUpdater.absentCollections();
    }

    /** Returns the names of collections with erasure-coded volumes on disconnected servers. */
    SortedSet<String> absentEcCollections() {
        return registryUpdater.absentEcCollections();
    }

    void start() {
        nodeRecovery.begin();
        registryUpdater.start();
        nodeRecovery.awaitFirstResponses();
        periodicCheck.start();
        autoVacuum.start();
        autoRepair.start();
        shardRepair.start();
        rebalancer.start();
        proactiveGrowth.start();
    }

    /**
     * Returns whether this term is still current and holds the lease. A request that waited for a writable volume must
     * not be assigned one from an ended term's stale topology, even if the same master is re-elected.
     */
    private boolean mayAssign() {
        return !closed && log.leadership().term() == term && log.holdsLease();
    }

    /** Skips a range of keys and volume ids, because the truncated log tail may have held the last reservation. */
    private void skipReservedIds() {
        LOG.warn("Truncated an incomplete write at the end of the master's log after a crash;"
                + " skipping a range of keys and volume ids so that none is assigned twice");
        keys.skip(0);
        volumeIds.skip(0);
    }

    private GrowthReadiness.Facts growthFacts() {
        int missing = (int) registeredUp.stream()
                .filter(id -> isAwaited(id) && !new Suspicions(topology).contains(id))
                .count();
        return new GrowthReadiness.Facts(leadership.leaderAge(), missing, isAdopting(), ticker.since(lastJoinNanos));
    }

    private boolean isAdopting() {
        return inherited || (founded && volumeIds.hasSeenForeignVolumes());
    }

    /**
     * Returns whether servers may still report volumes unknown to this leader: volumes that predate the cluster, or
     * erasure-coded volumes that older releases did not register. Never blocks.
     */
    boolean expectsUnknownVolumes() {
        if (isAdopting() && ticker.since(lastJoinNanos).compareTo(GrowthReadiness.DEFAULT.adoptionWait()) < 0)
            return true;
        if (!allServersAccountedFor)
            allServersAccountedFor = registeredUp.stream().noneMatch(this::isAwaited);
        return !allServersAccountedFor;
    }

    /** Returns whether the server was up before this term and has neither reconnected nor been marked down. */
    private boolean isAwaited(String nodeId) {
        return topology.liveness(nodeId)
                .filter(liveness -> liveness != NodeLiveness.CONFIRMED)
                .isPresent();
    }

    private void tick() throws IOException {
        topology.tick();
        registryUpdater.compareIncompleteServers();
        movedServers.check();
        filerStores.reconcile(leadership.leaderAge().compareTo(RECONNECT_TIMEOUT) > 0);
        if (isComparisonDue && leadership.leaderAge().compareTo(RECONNECT_TIMEOUT) > 0) {
            registryUpdater.compareAllUpServers();
            isComparisonDue = false;
        }
        if (volumeIds.hasSeenForeignVolumes()) repairControl.volumesAdopted();
    }

    /** Closes the streams and stops the threads. */
    @Override
    public void close() {
        closed = true;
        nodeRecovery.close();
        failedWrites.close();
        heartbeats.close();
        watchers.close();
        periodicCheck.stop();
        autoVacuum.close();
        autoRepair.close();
        shardRepair.close();
        rebalancer.close();
        proactiveGrowth.close();
        registryUpdater.close();
    }

    /**
     * Propagates topology changes to clients and the registry. Called under the topology's lock. The first change
     * arrives after the constructor has finished, because streams are opened later.
     */
    private final class Announcer implements LiveTopology.Listener {
        @Override
        public void locationsChanged(LocationChange change) {
            watchers.announce(change);
        }

        @Override
        public void registryDiffers(String nodeId) {
            registryUpdater.compare(nodeId);
        }

        @Override
        public void serverJoined(String nodeId) {
            lastJoinNanos = ticker.nanos();
            grower.resetBackoff(nodeId);
            proactiveGrowth.serverJoined();
        }
    }
}
