package dev.kelpfs.consensus.membership;

import dev.kelpfs.consensus.bootstrap.AutomaticAdmission;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision;
import dev.kelpfs.consensus.bootstrap.ClusterDiscovery;
import dev.kelpfs.consensus.bootstrap.MemberChanges;
import dev.kelpfs.consensus.bootstrap.RaftMemberChanges;
import dev.kelpfs.consensus.bootstrap.StandaloneToRaftMigration;
import dev.kelpfs.consensus.bootstrap.StoredIdentity;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.raft.MemberRoutes;
import dev.kelpfs.consensus.raft.RaftLog;
import dev.kelpfs.consensus.raft.RaftSettings;
import dev.kelpfs.consensus.raft.RaftTransportService;
import dev.kelpfs.consensus.raft.StoredRaftLog;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.LocalLog;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.SeaweedState;
import dev.kelpfs.consensus.state.StateLock;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.disk.probe.MetadataDiskWatch;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.JoinResponse;
import dev.kelpfs.wire.kelp.MasterSnapshot;
import io.grpc.BindableService;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A master's membership in a Raft cluster. Discovers the cluster, opens the replicated log, and admits other masters.
 */
final class RaftQuorum implements MasterQuorum {
    private static final Logger LOG = LoggerFactory.getLogger(RaftQuorum.class);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final int PEER_CHECK_ROUNDS = 60;
    /** A master that has moved announces itself more often, because a peer that restarts forgets the new address. */
    private static final int MOVED_PEER_CHECK_ROUNDS = 4;

    static final String RAFT = "raft";
    /** Directory that keeps the old log of a master that was removed from the cluster. */
    static final String OLD_RAFT = "raft.left";

    private final QuorumSetting setting;
    private final PendingLog log;
    private final RaftTransportService raftService;
    private final DiskLock lock;
    private final Thread discoveryThread =
            Thread.ofVirtual().name("kelp-master-search").unstarted(this::runDiscovery);
    private final AutomaticAdmission admission;
    private final MemberRoutes routes = new MemberRoutes();
    private final MetadataDiskWatch diskWatch;

    /**
     * This master's identity. After the discovery thread has started, it is the only writer of this field and the
     * following fields.
     */
    private volatile StoredIdentity identity;

    private volatile ClusterDiscovery discovery;
    private volatile @Nullable RaftLog raft;
    private volatile String failure = "";
    /** True if this master joined its cluster with another address. */
    private volatile boolean hasMoved;
    /** Masters in {@code -peers} that belong to another cluster. */
    private volatile List<String> foreignMasters = List.of();
    /** True if the state was migrated from a standalone master whose log had a torn tail after a crash. */
    private volatile boolean tailTruncated;

    private RaftQuorum(QuorumSetting setting, DiskLock lock, PendingLog log, RaftTransportService raftService)
            throws IOException {
        this.setting = setting;
        this.lock = lock;
        this.log = log;
        this.raftService = raftService;
        this.identity = StoredIdentity.open(setting.disk(), setting.directory(), setting.random());
        this.discovery = newDiscovery();
        this.admission = new AutomaticAdmission(setting.peers());
        this.diskWatch = new MetadataDiskWatch(setting.disk(), setting.directory(), _ -> onDiskChange());
    }

    private void onDiskChange() {
        routes.setIsolated(diskWatch.isUnwritable() && members().size() > 1);
    }

    private ClusterDiscovery newDiscovery() throws IOException {
        return new ClusterDiscovery(
                setting.disk(),
                setting.directory(),
                identity,
                setting.address(),
                setting.peers(),
                setting.bootstrap(),
                SeaweedState.read(
                        setting.disk(),
                        Objects.requireNonNull(setting.directory().getParent())),
                setting.channels(),
                routes,
                setting.threads(),
                setting.random(),
                setting.ticker());
    }

    /**
     * Opens the cluster that the state directory belongs to. If the directory holds a standalone master's state, this
     * master becomes the first member of a Raft cluster with that state.
     *
     * @throws IOException if the state cannot be read, or another process has locked it
     */
    static RaftQuorum open(QuorumSetting setting) throws IOException {
        setting.disk().createPrivateDirectory(setting.directory());
        DiskLock lock = StateLock.acquire(
                setting.disk(),
                setting.directory(),
                setting.ticker(),
                "master " + setting.address().http());
        return open(setting, lock, new PendingLog(), new RaftTransportService());
    }

    /**
     * Opens the cluster for a master that is already running.
     *
     * @param lock the directory lock; closed with this object, or if this method fails
     * @param log receives the replicated log as its delegate
     */
    static RaftQuorum open(QuorumSetting setting, DiskLock lock, PendingLog log, RaftTransportService raftService)
            throws IOException {
        try {
            RaftQuorum quorum = new RaftQuorum(setting, lock, log, raftService);
            quorum.open();
            return quorum;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private void open() throws IOException {
        Disk disk = setting.disk();
        boolean hasStandaloneLog = LocalLog.exists(disk, setting.directory());
        if (identity.cluster().isPresent()) {
            // A leftover standalone log means that a crash occurred after the migration to Raft committed, so finish
            // the cleanup.
            if (hasStandaloneLog) LocalLog.delete(disk, setting.directory());
            useLog(openLog(identity.cluster().get()));
        } else if (hasStandaloneLog) {
            LocalLog before = LocalLog.open(disk, setting.directory(), lock);
            MasterSnapshot state = before.read(MasterState::snapshot);
            tailTruncated = before.tailTruncated();
            before.closeKeepingLock();
            // Without a cluster id the state was never initialized, so there is nothing to migrate.
            if (!state.getClusterId().isEmpty()) migrate(state);
        }
        if (setting.bootstrap() && raft != null) {
            LOG.warn(
                    "-raftBootstrap is ignored, because this master belongs to a cluster. Remove the flag: if the directory is lost"
                            + " while the other members are down, this master could create a second cluster");
        }
    }

    /**
     * Migrates a standalone master's state to a replicated log. Writing the identity is the last step and the commit
     * point: a crash before it leaves the master standalone, and a crash after it leaves a Raft member.
     */
    private void migrate(MasterSnapshot state) throws IOException {
        LOG.info(
                "The standalone master of cluster {} now uses Raft, so that other masters can join",
                state.getClusterId());
        Disk disk = setting.disk();
        disk.deleteTree(setting.directory().resolve(RAFT));
        StoredIdentity.Cluster cluster =
                new StoredIdentity.Cluster(discovery.randomId(), List.of(self()), state.getClusterId(), 0);
        RaftLog opened = openLog(cluster);
        try {
            StandaloneToRaftMigration.copyState(opened, state);
            StoredIdentity member = new StoredIdentity(identity.incarnation(), Optional.of(cluster));
            member.write(disk, setting.directory());
            identity = member;
        } catch (IOException | RuntimeException e) {
            opened.close();
            throw e;
        }
        try {
            LocalLog.delete(disk, setting.directory());
        } catch (IOException e) {
            LOG.warn("Failed to delete the obsolete standalone master log; the next start will delete it", e);
        }
        useLog(opened);
    }

    @Override
    public StateLog log() {
        return log;
    }

    @Override
    public List<BindableService> services() {
        return List.of(raftService);
    }

    /** Starts cluster discovery. */
    @Override
    public void start() {
        discoveryThread.start();
        diskWatch.start(setting.ticker());
    }

    private void runDiscovery() {
        try {
            if (identity.cluster().isEmpty()) {
                identity = discovery.run();
                useLog(openLog(identity.cluster().orElseThrow()));
            }
            for (int round = 0; ; round++) {
                if (!isActiveMember()) rejoinOrLeave(identity.cluster().orElseThrow());
                else if (round % (hasMoved ? MOVED_PEER_CHECK_ROUNDS : PEER_CHECK_ROUNDS) == 0)
                    checkForeignMasters(identity.cluster().orElseThrow().group());
                TimeUnit.NANOSECONDS.sleep(CHECK_INTERVAL.toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            LOG.error("This master cannot join the cluster; fix the error below and restart it", e);
            failure = String.valueOf(e.getMessage());
        }
    }

    /**
     * Handles a master that is not an active member. A master that has never been a member requests to join. A former
     * member leaves only after confirming that it was removed, since the cluster may simply have no leader at the
     * moment.
     */
    private void rejoinOrLeave(StoredIdentity.Cluster cluster) throws IOException, InterruptedException {
        RaftLog opened = opened();
        List<MemberId> members = opened.members();
        boolean neverMember = cluster.founders().isEmpty() && members.isEmpty() && !hasFailed(opened);
        if (neverMember) discovery.join(() -> opened.members().contains(self()) || hasFailed(opened));
        else if (discovery.isRemoved(cluster.group(), opened.leadership().term(), members)) leave(opened);
    }

    /**
     * Warns if masters in {@code -peers} belong to another cluster. Clusters never merge automatically, so an operator
     * must decide.
     */
    private void checkForeignMasters(UUID group) throws InterruptedException {
        List<String> found = discovery.foreignMasters(group);
        if (found.equals(foreignMasters)) return;
        foreignMasters = found;
        if (found.isEmpty()) return;
        LOG.warn(
                "This master belongs to cluster {}, but these peers belong to a different one: {}. Clusters are"
                        + " never merged automatically. Remove them from -peers;"
                        + " or choose the cluster to keep, move the volume servers there, delete the state of the other"
                        + " masters, and restart them",
                log.read(MasterState::clusterId),
                found);
    }

    private static boolean hasFailed(RaftLog opened) {
        return opened.leadership() instanceof Leadership.Failed;
    }

    /**
     * Resets this master after its removal from the cluster. It gets a new incarnation and is treated as if it had
     * never been a member. The old log is kept in {@code raft.left} until the next removal.
     */
    private void leave(RaftLog opened) throws IOException {
        LOG.warn(
                "This master is not a member of cluster {}: the leader reports the members {}",
                log.read(MasterState::clusterId),
                discovery.masters());
        opened.close();
        Disk disk = setting.disk();
        disk.deleteTree(setting.directory().resolve(OLD_RAFT));
        // Write the new incarnation first, so that an empty log is never paired with an incarnation that has already
        // voted.
        identity = identity.withoutMembership(setting.random());
        identity.write(disk, setting.directory());
        disk.rename(setting.directory().resolve(RAFT), setting.directory().resolve(OLD_RAFT));
        disk.syncDirectory(setting.directory());
        List<ServerAddress> known = discovery.masters();
        discovery = newDiscovery();
        discovery.learn(known);
        useLog(openLog(identity.cluster().orElseThrow()));
    }

    private RaftLog openLog(StoredIdentity.Cluster cluster) throws IOException {
        boolean alone = setting.peers().size() == 1;
        MemberId joinedAs = idInLog(cluster);
        hasMoved = !joinedAs.equals(self());
        if (hasMoved) LOG.info("This master has moved from {} to {}", joinedAs.address(), setting.address());
        routes.learn(self());
        RaftSettings settings = new RaftSettings(
                setting.directory().resolve(RAFT),
                joinedAs,
                cluster.group(),
                cluster.founders(),
                setting.election(),
                alone,
                routes);
        return RaftLog.open(
                settings, setting.disk(), setting.ticker(), setting.random(), setting.channels(), raftService);
    }

    /** Returns this master's id in the Raft log, which contains the address that it joined with. */
    private MemberId idInLog(StoredIdentity.Cluster cluster) throws IOException {
        Predicate<MemberId> isSelf = member -> member.incarnation().equals(identity.incarnation());
        List<MemberId> known = cluster.founders().stream().anyMatch(isSelf)
                ? cluster.founders()
                : StoredRaftLog.read(setting.disk(), setting.directory().resolve(RAFT), cluster.group())
                        .members();
        return known.stream().filter(isSelf).findFirst().orElse(self());
    }

    private void learnAddress(Introduction other) {
        if (!other.hasSelf() || other.getSelf().getIncarnation().equals(identity.incarnation())) return;
        try {
            routes.learn(MemberId.of(other.getSelf()));
        } catch (IllegalArgumentException e) {
            LOG.warn("A master sent an invalid status: {}", e.getMessage());
        }
    }

    private void useLog(RaftLog opened) {
        raft = opened;
        log.setLog(opened);
    }

    private MemberId self() {
        return new MemberId(setting.address(), identity.incarnation());
    }

    /** Assigns the cluster id if this is the first leader. */
    @Override
    public Inheritance inherit() throws IOException {
        StoredIdentity.Cluster cluster = identity.cluster().orElseThrow();
        if (!log.read(MasterState::clusterId).isEmpty()) {
            boolean truncated = tailTruncated;
            tailTruncated = false;
            return new Inheritance(false, truncated);
        }
        if (cluster.clusterId().isEmpty())
            throw new IOException("the cluster has no id, and this master is not a founding member");
        return new Inheritance(
                ClusterBootstrap.createIfAbsent(log, cluster.clusterId(), cluster.seaweedVolumeId()), false);
    }

    @Override
    public Introduction handleIntroduction(Introduction other) {
        learnAddress(other);
        RaftLog opened = raft;
        if (opened == null) return discovery.handleIntroduction(other);
        StoredIdentity.Cluster cluster = identity.cluster().orElseThrow();
        String known = log.read(MasterState::clusterId);
        Introduction.Builder message = discovery.introduction().toBuilder()
                .clearEndorsement()
                .clearMembers()
                .setHasState(true)
                .setGroupId(cluster.group().toString())
                .setClusterId(known.isEmpty() ? cluster.clusterId() : known)
                .setReferenceVolumeId((int) cluster.seaweedVolumeId())
                .setTerm(log.leadership().term())
                .setLeader(leader());
        List<MemberId> members = opened.membersBeforeAndAfter();
        (members.isEmpty() ? cluster.founders() : members)
                .forEach(member -> message.addMembers(routes.current(member).message()));
        return message.build();
    }

    @Override
    public void noteClusterInUse(String clusterId) {
        if (raft == null) discovery.noteClusterInUse(clusterId);
    }

    private String leader() {
        return switch (log.leadership()) {
            case Leadership.Leading _ -> setting.address().withBothPorts();
            case Leadership.Following(var _, var leader) ->
                leader.map(ServerAddress::withBothPorts).orElse("");
            case Leadership.Failed _ -> "";
        };
    }

    @Override
    public JoinResponse admit(MemberId newcomer, List<ServerAddress> peers) {
        RaftLog opened = raft;
        return opened != null
                ? admission.admit(opened, newcomer, peers)
                : JoinResponse.newBuilder()
                        .setRefusal(setting.address().http() + " does not belong to a cluster yet")
                        .build();
    }

    @Override
    public MemberChanges changes() {
        return new RaftMemberChanges(this::opened, admission, setting.address(), setting.channels(), setting.ticker());
    }

    private RaftLog opened() {
        RaftLog opened = raft;
        if (opened == null)
            throw new IllegalStateException(setting.address().http() + " does not belong to a cluster yet");
        return opened;
    }

    @Override
    public List<ServerAddress> members() {
        RaftLog opened = raft;
        List<ServerAddress> members = opened == null
                ? List.of()
                : opened.members().stream().map(MemberId::address).toList();
        return members.isEmpty() ? discovery.masters() : members;
    }

    @Override
    public String waitReason() {
        if (!failure.isEmpty()) return failure;
        Optional<String> diskProblem = diskWatch.problem();
        if (diskProblem.isPresent()) return diskProblem.get();
        RaftLog opened = raft;
        if (opened != null && leader().isEmpty() && opened.members().contains(self()))
            return BootstrapDecision.noLeader(
                    members().stream().map(ServerAddress::http).toList());
        if (!isActiveMember()) return discovery.waitReason();
        return foreignMasters.isEmpty()
                ? ""
                : "operator action required: -peers lists masters of another cluster, " + foreignMasters;
    }

    private boolean isActiveMember() {
        RaftLog opened = raft;
        return opened != null && !leader().isEmpty() && opened.members().contains(self());
    }

    @Override
    public boolean needsAdmission() {
        return discovery.needsAdmission();
    }

    @Override
    public void transferLeadership() {
        RaftLog opened = raft;
        if (opened != null) opened.transferLeadership();
    }

    @Override
    public void close() throws IOException {
        diskWatch.close();
        discoveryThread.interrupt();
        try {
            discoveryThread.join();
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while closing the Raft quorum");
        }
        try (lock) {
            log.close();
        }
    }
}
