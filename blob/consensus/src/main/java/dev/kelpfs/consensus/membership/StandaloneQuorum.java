package dev.kelpfs.consensus.membership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.bootstrap.AutomaticAdmission;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision;
import dev.kelpfs.consensus.bootstrap.Endorsement;
import dev.kelpfs.consensus.bootstrap.MemberChanges;
import dev.kelpfs.consensus.bootstrap.StandaloneToRaftMigration;
import dev.kelpfs.consensus.bootstrap.StoredIdentity;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.raft.RaftTransportService;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.LocalLog;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.disk.probe.MetadataDiskWatch;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.JoinResponse;
import io.grpc.BindableService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The quorum of a standalone master, which leads from startup and keeps a local log. When a second master is added, it
 * migrates online to a {@link RaftQuorum} and delegates all calls to it.
 */
final class StandaloneQuorum implements MasterQuorum {
    private static final Logger LOG = LoggerFactory.getLogger(StandaloneQuorum.class);

    private volatile QuorumSetting setting;
    private final PendingLog log = new PendingLog();
    private final RaftTransportService raftService = new RaftTransportService();
    private final boolean founded;
    private final boolean tailTruncated;
    private final AtomicBoolean started = new AtomicBoolean();
    private final MetadataDiskWatch diskWatch;

    @GuardedBy("this")
    private LocalLog localLog;
    /** The Raft quorum, or null while this master is standalone. Set once, while holding {@code this}. */
    private volatile @Nullable RaftQuorum raftQuorum;

    private StandaloneQuorum(QuorumSetting setting, LocalLog localLog, boolean founded) {
        this.setting = setting;
        this.localLog = localLog;
        this.founded = founded;
        this.tailTruncated = localLog.tailTruncated();
        this.diskWatch = new MetadataDiskWatch(setting.disk(), setting.directory(), _ -> {});
        log.setLog(localLog);
    }

    /**
     * Opens a standalone master's state.
     *
     * @throws IOException on failure, or if the directory holds an endorsement that commits it to bootstrapping a
     *     multi-master cluster
     */
    static StandaloneQuorum open(QuorumSetting setting) throws IOException {
        Optional<Endorsement> endorsement = Endorsement.read(setting.disk(), setting.directory());
        if (endorsement.isPresent()) {
            throw new IOException(setting.directory() + " has endorsed "
                    + endorsement.get().founder().address().http()
                    + " as the founder of a cluster, so this master cannot run standalone;"
                    + " start it with -peers listing both. "
                    + endorsement.get().revocationInstructions(setting.address()));
        }
        Path parent = Objects.requireNonNull(setting.directory().getParent());
        LocalLog log = openLog(setting);
        try {
            MasterRecovery.skipIdsIfCopied(log, setting.disk(), setting.directory());
            return new StandaloneQuorum(
                    setting, log, ClusterBootstrap.createIfAbsent(log, setting.disk(), parent, setting.random()));
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }

    private static LocalLog openLog(QuorumSetting setting) throws IOException {
        return LocalLog.open(
                setting.disk(),
                setting.directory(),
                setting.ticker(),
                "master " + setting.address().http());
    }

    /**
     * Migrates to a replicated log. During the migration, commands are rejected and retried by their callers;
     * previously reserved ids can still be allocated.
     */
    private synchronized RaftQuorum migrateToRaft() throws IOException {
        RaftQuorum before = raftQuorum;
        if (before != null) return before;
        if (log.leadership() instanceof Leadership.Failed(var _, var reason)) throw new IOException(reason);
        DiskLock lock = localLog.closeKeepingLock();
        try {
            RaftQuorum quorum = RaftQuorum.open(setting, lock, log, raftService);
            raftQuorum = quorum;
            diskWatch.close();
            quorum.start();
            return quorum;
        } catch (IOException | RuntimeException e) {
            if (StoredIdentity.isClusterMember(setting.disk(), setting.directory())) {
                // Do not reopen the local log: the identity already marks this master as a Raft member, so new commands
                // in that log would be lost on restart.
                throw new IOException(
                        "the disk failed in the last step of the Raft migration, so this master may be either"
                                + " standalone or a Raft member; it will commit nothing further;"
                                + " repair the disk and restart it",
                        e);
            }
            localLog = openLog(setting);
            log.setLog(localLog);
            throw e;
        }
    }

    @Override
    public StateLog log() {
        return log;
    }

    @Override
    public void setListenAddress(ServerAddress bound) {
        setting = setting.withAddress(bound);
    }

    @Override
    public void start() {
        diskWatch.start(setting.ticker());
    }

    @Override
    public Inheritance inherit() throws IOException {
        RaftQuorum raft = raftQuorum;
        if (raft != null) return raft.inherit();
        boolean first = started.compareAndSet(false, true);
        return new Inheritance(first && founded, first && tailTruncated);
    }

    /**
     * Returns this master's status. A standalone master reports that it has state, so that no second cluster is
     * created, but that it has no Raft group for others to join.
     */
    @Override
    public Introduction handleIntroduction(Introduction other) {
        RaftQuorum raft = raftQuorum;
        if (raft != null) return raft.handleIntroduction(other);
        MemberId self = new MemberId(setting.address(), "single");
        return Introduction.newBuilder()
                .setSelf(self.message())
                .addPeers(setting.address().withBothPorts())
                .setHasState(true)
                .setGroupId(BootstrapDecision.NO_CONSENSUS.toString())
                .setClusterId(log.read(MasterState::clusterId))
                .setLeader(setting.address().withBothPorts())
                .addMembers(self.message())
                .setTerm(log.leadership().term())
                .build();
    }

    @Override
    public JoinResponse admit(MemberId newcomer, List<ServerAddress> peers) {
        RaftQuorum raft = raftQuorum;
        if (raft != null) return raft.admit(newcomer, peers);
        if (AutomaticAdmission.listsWholeCluster(newcomer.address(), peers, members())) {
            LOG.info(
                    "Master {} was started with -peers {}; converting this standalone master into the first member"
                            + " of that cluster",
                    newcomer.address().http(),
                    peers.stream().map(ServerAddress::http).toList());
            return migrateFor(newcomer);
        }
        return JoinResponse.newBuilder()
                .setRefusal(setting.address().http() + " is a standalone master; "
                        + BootstrapDecision.joinInstructions(newcomer.address()))
                .setNeedsAPerson(true)
                .build();
    }

    /**
     * Migrates to Raft and rejects the join request, so that the new master retries and joins through the normal Raft
     * path.
     */
    private JoinResponse migrateFor(MemberId newcomer) {
        try {
            migrateToRaft();
            return JoinResponse.newBuilder()
                    .setRefusal(setting.address().http() + " has just converted to a multi-master cluster")
                    .build();
        } catch (IOException e) {
            LOG.error(
                    "Master {} cannot join: failed to convert this standalone master to a Raft cluster",
                    newcomer.address().http(),
                    e);
            return JoinResponse.newBuilder()
                    .setRefusal(String.valueOf(e.getMessage()))
                    .build();
        }
    }

    @Override
    public MemberChanges changes() {
        return new Changes();
    }

    private final class Changes implements MemberChanges {
        @Override
        public void add(ServerAddress newcomer) throws IOException, InterruptedException {
            if (newcomer.isSameServer(setting.address()))
                throw new IOException(newcomer.http() + " is this master's own address");
            if (raftQuorum == null)
                StandaloneToRaftMigration.check(
                        setting.channels(), newcomer, setting.address(), log.read(MasterState::clusterId));
            migrateToRaft().changes().add(newcomer);
        }

        @Override
        public void remove(ServerAddress member) throws IOException {
            requireRaft("the only master cannot be removed; all cluster state would be lost")
                    .remove(member);
        }

        @Override
        public ServerAddress transferTo(ServerAddress member) throws IOException {
            return requireRaft(NO_OTHER).transferTo(member);
        }

        @Override
        public ServerAddress transfer() throws IOException {
            return requireRaft(NO_OTHER).transfer();
        }

        private static final String NO_OTHER =
                "this is the only master, so leadership cannot be transferred; add another with cluster.raft.add";

        private MemberChanges requireRaft(String errorMessage) throws IOException {
            RaftQuorum raft = raftQuorum;
            if (raft == null) throw new IOException(errorMessage);
            return raft.changes();
        }
    }

    @Override
    public List<ServerAddress> members() {
        RaftQuorum raft = raftQuorum;
        return raft != null ? raft.members() : List.of(setting.address());
    }

    @Override
    public String waitReason() {
        RaftQuorum raft = raftQuorum;
        return raft != null ? raft.waitReason() : diskWatch.problem().orElse("");
    }

    @Override
    public boolean needsAdmission() {
        RaftQuorum raft = raftQuorum;
        return raft != null && raft.needsAdmission();
    }

    @Override
    public List<BindableService> services() {
        return List.of(raftService);
    }

    @Override
    public void transferLeadership() {
        RaftQuorum raft = raftQuorum;
        if (raft != null) raft.transferLeadership();
    }

    @Override
    public synchronized void close() throws IOException {
        diskWatch.close();
        RaftQuorum raft = raftQuorum;
        if (raft != null) {
            raft.close();
            return;
        }
        try (LocalLog _ = localLog) {
            if (diskWatch.problem().isEmpty()) CopyMarker.renew(setting.disk(), setting.directory());
        }
    }
}
