package dev.kelpfs.filer.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.raft.MemberRoutes;
import dev.kelpfs.consensus.raft.RaftSettings;
import dev.kelpfs.consensus.raft.ReplicatedLog;
import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.probe.MetadataDiskWatch;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.namespace.changelog.Replica;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.wire.kelp.FilerGroupGrpc;
import dev.kelpfs.wire.kelp.FilerGroupRecord;
import dev.kelpfs.wire.kelp.FilerGroupStatus;
import dev.kelpfs.wire.kelp.FilerMembership;
import dev.kelpfs.wire.kelp.JoinFilerGroupRequest;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Places a filer with an embedded store in its filer group. The first filer claims the group at the masters and runs
 * standalone, without Raft. When a second one asks to join, the first founds a Raft group with its store as the initial
 * state. Thread-safe. Source: docs/design/metadata-replication.md, Membership.
 */
public final class FilerGroup implements AutoCloseable {
    /** A member counts as down if the leader has not heard from it for this long. */
    static final Duration DOWN_AFTER = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(FilerGroup.class);
    private static final Duration JOIN_INTERVAL = Duration.ofMillis(100);
    private static final Duration MEMBER_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SLOW_INTERVAL = Duration.ofSeconds(10);
    private static final long RPC_TIMEOUT_SECONDS = 2;

    /**
     * The dependencies of a filer's group membership.
     *
     * @param syncProblem reports a failed sync that has made the store read-only
     * @param directory the store's directory
     * @param masters a client that fails fast
     * @param group the name of the filer group; may be empty
     * @param fatal stops the process
     */
    public record Parts(
            RocksDbStore store,
            Supplier<Optional<String>> syncProblem,
            Path directory,
            ChangeLog log,
            KelpClient masters,
            String group,
            RaftSettings.ElectionTimeout election,
            ReplicatedLog.Environment raft,
            Consumer<String> fatal) {}

    /**
     * The current metadata leader.
     *
     * @param term increases with every election
     * @param sinceNanos the {@link Ticker} time at which this filer learned of the term
     */
    public record Leader(ServerAddress address, boolean isSelf, long term, long sinceNanos) {}

    private final Parts parts;
    private final ChangeLog log;
    private final Ticker ticker;
    private final MembershipFile file;
    private final GroupRecords records;
    private final OtherFilers filers;
    private final MemberRoutes routes = new MemberRoutes();
    private final MetadataDiskWatch diskWatch;
    private final CompletableFuture<Void> placed = new CompletableFuture<>();

    /** The membership found at startup. */
    private Optional<FilerMembership> stored = Optional.empty();

    private Optional<Replica> storedReplica = Optional.empty();
    private volatile @Nullable Started started;
    private volatile @Nullable GroupMember member;
    /** Whether the masters' record names this standalone filer. */
    private volatile boolean isOwner;

    @GuardedBy("this")
    private boolean isClosed;

    // Confined to the periodic task, once it has started.
    private long checkedNanos;
    private long sweptNanos;
    private boolean hasCommitted;
    private long waitingNanos;

    private record Started(ServerAddress self, Namespace namespace, PeriodicTask task) {}

    private FilerGroup(Parts parts) {
        this.parts = parts;
        this.log = parts.log;
        this.ticker = parts.raft.ticker();
        this.file = MembershipFile.beside(parts.directory, parts.raft.disk());
        this.records = new GroupRecords(parts.masters, parts.group);
        this.filers = new OtherFilers(parts.masters, parts.raft.channels(), parts.group);
        this.diskWatch = new MetadataDiskWatch(parts.raft.disk(), parts.directory, this::onDiskChange);
    }

    /** Gives up leadership when the disk has a fault. A regular handover needs a disk that still takes writes. */
    private void onDiskChange(Optional<DiskFault> fault) {
        GroupMember current = member;
        boolean hasPeers = current != null && current.members().voters().size() > 1;
        routes.setIsolated(hasPeers && diskWatch.isUnwritable());
        if (hasPeers && fault.isPresent() && !diskWatch.isUnwritable())
            Thread.ofVirtual().name("kelp-filer-handover").start(this::handOver);
    }

    /** Returns the disk fault or failed sync that affects the store and its remedy, if there is one. Never blocks. */
    public Optional<String> diskProblem() {
        return diskWatch.problem().or(parts.syncProblem);
    }

    /**
     * Reads the filer's membership, and makes requests wait until {@link #start} has placed it.
     *
     * @throws IOException if the store is a replica whose Raft log is missing
     */
    public static FilerGroup open(Parts parts) throws IOException {
        FilerGroup group = new FilerGroup(parts);
        group.stored = group.file
                .read()
                .map(last -> last.toBuilder()
                        .setGeneration(Math.max(
                                last.getGeneration() + 1, parts.raft.clock().millis()))
                        .build());
        if (group.stored.isPresent()) {
            group.storedReplica = Optional.of(parts.log.replicate(identity(group.stored.get())));
        } else if (Replica.isReplica(parts.store)) {
            throw new IOException(parts.directory + " is a replica, but its Raft log " + group.file.directory()
                    + " is missing. Move the store aside to rejoin the other filers, or run weed filer.recover if they"
                    + " are permanently gone");
        } else {
            parts.log.suspend("this filer is waiting for a master, to find the other filers of its group");
        }
        return group;
    }

    static Replica.Identity identity(FilerMembership membership) {
        return new Replica.Identity(
                membership.getStore(),
                membership.getMember().getIncarnation(),
                membership.getGeneration(),
                membership.getIsFounder());
    }

    /**
     * Starts placing the filer, once its ports are open. A store that has entries serves even if no master responds; an
     * empty one waits, because it may have to join.
     *
     * @throws IOException if the group uses different metadata; the message explains the choices
     */
    public void start(ServerAddress self, Namespace namespace) throws IOException {
        PeriodicTask task = new PeriodicTask(
                "filer group membership",
                Thread.ofVirtual().name("kelp-filer-group").factory(),
                ticker,
                () -> isSettled() ? MEMBER_INTERVAL : JOIN_INTERVAL,
                this::maintain);
        started = new Started(self, namespace, task);
        checkedNanos = sweptNanos = waitingNanos = ticker.nanos();
        if (stored.isPresent()) {
            FilerMembership membership = stored.get();
            Optional<String> fenced = fenced(membership);
            if (fenced.isPresent()) throw new IOException(fenced.get());
            file.write(membership);
            openLog(membership, storedReplica.orElseThrow());
        } else {
            Optional<String> rejection = place();
            if (rejection.isPresent()) throw new IOException(rejection.get());
            if (member == null && !isEmpty()) log.resume();
        }
        task.start();
        diskWatch.start(ticker);
    }

    /** Returns a future that completes once the signature of the store is final. */
    public CompletableFuture<Void> placed() {
        return placed;
    }

    private Started started() {
        return Objects.requireNonNull(started, "not started");
    }

    private boolean isSettled() {
        GroupMember current = member;
        return current == null ? log.suspension().isEmpty() : current.isAdmitted();
    }

    private boolean isEmpty() throws IOException {
        boolean[] isEmpty = {parts.store.lastNumber(Journal.EVENTS) == 0};
        parts.store.list(EntryPath.ROOT, NameRange.ALL, _ -> isEmpty[0] = false);
        return isEmpty[0];
    }

    private void maintain() throws IOException {
        GroupMember current = member;
        if (current != null) {
            maintain(current);
        } else if (!placed.isDone()) {
            place().ifPresent(parts.fatal);
        } else if (ticker.since(checkedNanos).compareTo(SLOW_INTERVAL) >= 0) {
            // The masters may have lost their record. A filer that is already serving only reports a conflict.
            checkedNanos = ticker.nanos();
            Optional<String> conflict = place();
            if (conflict.isPresent()) throw new IOException(conflict.get());
        }
    }

    private void maintain(GroupMember current) throws IOException {
        if (current.isAdmitted()) waitingNanos = ticker.nanos();
        else requestAdmission(current);
        if (ticker.since(checkedNanos).compareTo(MEMBER_INTERVAL) < 0) return;
        checkedNanos = ticker.nanos();
        try {
            if (!current.reconcile(current.members().all())) parts.fatal.accept(fencedMessage());
        } catch (KelpException e) {
            LOG.debug("failed to check the filer group at the masters", e);
        }
        // The leader discards the uploads of an earlier run once this one has committed, which an idle filer never
        // would.
        if (!hasCommitted && current.isAdmitted() && parts.store.lastNumber(Journal.UPLOADS) > 0) {
            log.commit(log.begin());
            hasCommitted = true;
        }
        if (!current.isLeader()) return;
        started().namespace.resumeStalledRenames();
        if (ticker.since(sweptNanos).compareTo(SLOW_INTERVAL) < 0) return;
        sweptNanos = ticker.nanos();
        log.discardAbandonedUploads();
    }

    private Optional<String> fenced(FilerMembership membership) {
        try {
            return records.read().getEpoch() > membership.getEpoch() ? Optional.of(fencedMessage()) : Optional.empty();
        } catch (KelpException e) {
            return Optional.empty();
        }
    }

    private String fencedMessage() {
        return "fenced: the filer group was recovered without this filer, whose metadata is now stale. Move "
                + parts.directory + " and " + file.directory() + " aside to rejoin";
    }

    /**
     * Makes one attempt to claim or join the group.
     *
     * @return the reason that this filer must not serve, if any
     */
    private Optional<String> place() throws IOException {
        FilerGroupRecord record;
        List<RegisteredFiler> registered;
        try {
            record = records.read();
            registered = record.getVersion() == 0 ? records.registered() : List.of();
        } catch (KelpException e) {
            if (!GroupRecords.isUnsupported(e)) {
                reportWaiting("this filer is waiting for a master, to find the other filers of its group");
                return Optional.empty();
            }
            Optional<String> conflict = filers.conflict(log.signature(), started().self::isSameServer);
            if (conflict.isEmpty()) serveStandalone();
            return conflict;
        }
        Optional<String> original =
                filers.servingCopy(log.signature(), record.getMembersList(), started().self::isSameServer);
        if (original.isPresent() && member == null) {
            return Optional.of("filer " + original.get()
                    + " is serving another copy of this metadata store, and each would delete data that"
                    + " the other uses. Stop one of them; to add a filer, start it with an empty store");
        }
        GroupDecision.Local local = new GroupDecision.Local(
                log.signature(),
                !placed.isDone() && log.suspension().isPresent() && isEmpty(),
                started().self.withBothPorts());
        List<String> rivals =
                filers.withOtherStore(log.signature(), record.getMembersList(), started().self::isSameServer);
        return switch (GroupDecision.of(local, record, registered, rivals)) {
            // This filer may have founded the Raft group since the caller checked.
            case GroupDecision.Reject(String reason) -> member == null ? Optional.of(reason) : Optional.empty();
            case GroupDecision.Join(List<String> others) -> join(others);
            case GroupDecision.Own(FilerGroupRecord claim) -> {
                claim(claim, record);
                yield Optional.empty();
            }
        };
    }

    private void claim(FilerGroupRecord claim, FilerGroupRecord current) {
        try {
            isOwner = claim.equals(current) || records.replace(claim);
        } catch (KelpException e) {
            LOG.debug("failed to claim the filer group", e);
        }
        if (isOwner) serveStandalone();
    }

    private synchronized void serveStandalone() {
        if (member == null) log.resume();
        placed.complete(null);
    }

    private Optional<String> join(List<String> others) throws IOException {
        for (String other : others) {
            FilerGroupStatus group;
            try {
                group = call(other)
                        .join(JoinFilerGroupRequest.newBuilder()
                                .setGroup(parts.group)
                                .build());
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED)
                    return Optional.of(OtherFilers.conflictWith(other));
                continue;
            }
            LOG.info(
                    "joining the filer group through filer {}",
                    ServerAddress.parse(other).http());
            become(FilerMembership.newBuilder()
                    .setStore(group.getStore())
                    .setRaftGroup(group.getRaftGroup())
                    .setEpoch(group.getEpoch()));
            waitingNanos = ticker.nanos();
            return Optional.empty();
        }
        reportWaiting("this filer is waiting to join " + others + ", which have the metadata of its group. If they are"
                + " permanently gone, start over with cluster.forget -filer=<host:port> in weed shell");
        return Optional.empty();
    }

    private synchronized void reportWaiting(String reason) {
        if (member == null && log.suspension().isEmpty()) return;
        if (member == null) log.suspend(reason);
        if (ticker.since(waitingNanos).compareTo(SLOW_INTERVAL) < 0) return;
        waitingNanos = ticker.nanos();
        LOG.warn("{}", reason);
    }

    private FilerGroupGrpc.FilerGroupBlockingStub call(String filer) {
        return FilerGroupGrpc.newBlockingStub(parts.raft.channels().to(ServerAddress.parse(filer)))
                .withDeadlineAfter(RPC_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Asks every known filer for admission; only the leader acts on it. */
    private void requestAdmission(GroupMember current) {
        reportWaiting("this filer has no metadata leader. Start a majority of its group, or run weed filer.recover if"
                + " that majority is permanently gone");
        Set<String> others = new LinkedHashSet<>();
        current.members().all().forEach(known -> others.add(known.address().withBothPorts()));
        try {
            others.addAll(records.read().getMembersList());
        } catch (KelpException e) {
            LOG.debug("failed to list the filer group at the masters", e);
        }
        others.remove(started().self.withBothPorts());
        JoinFilerGroupRequest request = JoinFilerGroupRequest.newBuilder()
                .setGroup(parts.group)
                .setRaftGroup(current.membership.getRaftGroup())
                .setMember(current.membership.getMember())
                .build();
        for (String other : others) {
            try {
                if (call(other).join(request).getLeader().equals(other)) return;
            } catch (StatusRuntimeException e) {
                LOG.debug("filer {} did not accept the join request", other, e);
            }
        }
    }

    /** Makes this filer a member, unless it already is one. */
    private synchronized GroupMember become(FilerMembership.Builder membership) throws IOException {
        GroupMember current = member;
        if (current != null) return current;
        if (isClosed) throw new IOException("this filer is shutting down");
        String incarnation = HexFormat.of().toHexDigits(parts.raft.random().nextLong());
        membership
                .setMember(new MemberId(started().self, incarnation).message())
                .setGeneration(parts.raft.clock().millis());
        // A store must not be marked as a replica before the membership is durable, or it would not start again. The
        // signature must be durable first, because the membership refers to it.
        parts.store.sync();
        file.create(membership.build());
        try {
            return openLog(membership.build(), log.replicate(identity(membership.build())));
        } catch (IOException | RuntimeException e) {
            parts.fatal.accept("failed to open the Raft log in " + file.directory() + ": " + e.getMessage());
            throw e;
        }
    }

    private GroupMember openLog(FilerMembership membership, Replica replica) throws IOException {
        MemberId self = MemberId.of(membership.getMember());
        routes.learn(new MemberId(started().self, self.incarnation()));
        RaftSettings settings = new RaftSettings(
                file.log(),
                self,
                UUID.fromString(membership.getRaftGroup()),
                membership.getIsFounder() ? List.of(self) : List.of(),
                parts.election,
                membership.getIsFounder() && stored.isEmpty(),
                routes);
        GroupMember opened = new GroupMember(
                membership,
                RaftStore.open(settings, replica, parts.store, parts.raft),
                routes,
                records,
                ticker,
                parts.fatal);
        member = opened;
        placed.complete(null);
        return opened;
    }

    /** Handles another filer's request to join, founding the Raft group if necessary. */
    public FilerGroupStatus onJoin(JoinFilerGroupRequest request) throws IOException, StatusException {
        GroupMember current = member;
        if (!request.getGroup().equals(parts.group) || (current == null && (!isOwner || request.hasMember())))
            throw Status.UNAVAILABLE
                    .withDescription("this filer does not have that group's metadata")
                    .asException();
        if (current == null) {
            RandomGenerator random = parts.raft.random();
            current = become(FilerMembership.newBuilder()
                    .setStore(log.signature())
                    .setRaftGroup(new UUID(random.nextLong(), random.nextLong()).toString())
                    .setEpoch(records.read().getEpoch())
                    .setIsFounder(true));
        }
        if (request.hasMember() && request.getRaftGroup().equals(current.membership.getRaftGroup()))
            current.admit(MemberId.of(request.getMember()));
        return status();
    }

    /** Removes a member that is down. */
    public FilerGroupStatus remove(String filer) throws IOException, StatusException {
        GroupMember current = member;
        if (current == null)
            throw Status.NOT_FOUND.withDescription("this filer is standalone").asException();
        current.remove(filer);
        return status();
    }

    /** Returns the group as this filer sees it. */
    public FilerGroupStatus status() {
        GroupMember current = member;
        FilerGroupStatus.Builder status = current != null
                ? current.status()
                : FilerGroupStatus.newBuilder()
                        .setStore(log.signature())
                        .setProblem(log.suspension().orElse(""));
        diskProblem().ifPresent(status::setProblem);
        return status.build();
    }

    /**
     * Returns the leader, after confirming that it has a quorum, or empty for a standalone filer.
     *
     * @throws MetadataUnavailableException if there is no leader
     */
    public Optional<Leader> leader() throws IOException {
        log.awaitCurrent();
        GroupMember current = member;
        if (current == null) return Optional.empty();
        ServerAddress address =
                current.log.leader().orElseThrow(() -> new MetadataUnavailableException("no leader is elected"));
        return Optional.of(current.describe(address));
    }

    /** Transfers leadership if this filer has it, so that stopping it causes no election. */
    public void handOver() {
        GroupMember current = member;
        if (current != null) current.log.transferLeadership();
    }

    @Override
    public void close() throws IOException {
        synchronized (this) {
            isClosed = true;
        }
        diskWatch.close();
        Started running = started;
        if (running != null) running.task.close();
        GroupMember current = member;
        if (current != null) current.close();
    }
}
