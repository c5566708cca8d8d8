package dev.kelpfs.filer.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.raft.GroupMembers;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.raft.MemberRoutes;
import dev.kelpfs.consensus.raft.ReplicatedLog;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MemberProgress;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.wire.kelp.FilerGroupMember;
import dev.kelpfs.wire.kelp.FilerGroupRecord;
import dev.kelpfs.wire.kelp.FilerGroupStatus;
import dev.kelpfs.wire.kelp.FilerMembership;
import dev.kelpfs.wire.kelp.RaftMember;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A filer as a member of its Raft group: it asks to be admitted, and while it leads, it admits and removes the others.
 * Thread-safe.
 */
final class GroupMember implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMember.class);
    private static final Duration ADMISSION_BACKOFF = Duration.ofSeconds(1);
    private static final int MAX_MOVED = 64;

    final FilerMembership membership;
    final ReplicatedLog log;

    private final MemberRoutes routes;
    /** This member, with its current address. */
    private final MemberId self;

    private final GroupRecords records;
    private final Ticker ticker;
    /** Held during a membership change. */
    private final Semaphore changing = new Semaphore(1);

    @GuardedBy("this")
    private FilerGroup.@Nullable Leader lastLeader;

    private volatile boolean isClosed;
    /** The leader that was last logged. Accessed only by the leadership listener. */
    private Optional<ServerAddress> loggedLeader = Optional.empty();

    /**
     * Takes over an open log.
     *
     * @param fatal stops the process
     */
    GroupMember(
            FilerMembership membership,
            ReplicatedLog log,
            MemberRoutes routes,
            GroupRecords records,
            Ticker ticker,
            Consumer<String> fatal) {
        this.ticker = ticker;
        this.membership = membership;
        this.log = log;
        this.routes = routes;
        this.records = records;
        this.self = routes.current(MemberId.of(membership.getMember()));
        log.onLeadership(leadership -> {
            if (leadership instanceof Leadership.Failed(var _, var reason) && !isClosed)
                fatal.accept("this filer has stopped replicating metadata: " + reason);
            Optional<ServerAddress> leader = log.leader();
            leader.ifPresent(this::describe);
            if (leader.isPresent() && !leader.equals(loggedLeader) && !isClosed) {
                LOG.info("the metadata leader is filer {}", leader.get().http());
                loggedLeader = leader;
            }
        });
    }

    /** Describes the current leader, and remembers when it was first seen. */
    synchronized FilerGroup.Leader describe(ServerAddress leader) {
        long term = log.term();
        if (lastLeader == null
                || lastLeader.term() != term
                || !lastLeader.address().equals(leader))
            lastLeader = new FilerGroup.Leader(leader, leader.equals(self.address()), term, ticker.nanos());
        return lastLeader;
    }

    /** Returns the members with their current addresses. */
    GroupMembers members() {
        return log.members().map(routes::current);
    }

    /** Changes the members, which the log knows by the addresses that they joined with. */
    private void changeMembers(GroupMembers before, GroupMembers after, List<MemberId> joiners) throws IOException {
        Map<String, MemberId> ids = new HashMap<>();
        Stream.concat(joiners.stream(), log.members().all().stream()).forEach(id -> ids.put(id.incarnation(), id));
        UnaryOperator<MemberId> inLog = member -> ids.getOrDefault(member.incarnation(), member);
        log.changeMembers(before.map(inLog), after.map(inLog));
    }

    boolean isLeader() {
        return log.leadership() instanceof Leadership.Leading;
    }

    /** Returns whether this filer is in contact with a leader that lists it as a member. */
    boolean isAdmitted() {
        GroupMembers members = members();
        return log.leader().isPresent()
                && !members.voters().isEmpty()
                && members.all().contains(self);
    }

    /**
     * Compares this member with the masters' record, and updates the record if this member leads.
     *
     * @return false if a forced recovery has fenced this member
     */
    boolean reconcile(List<MemberId> members) throws IOException {
        FilerGroupRecord record = records.read();
        if (record.getEpoch() > membership.getEpoch()) return false;
        if (exchangeAddresses(record)) record = records.read();
        FilerGroupRecord expected = record.toBuilder()
                .setStore(membership.getStore())
                .setEpoch(membership.getEpoch())
                .setIsReplicated(true)
                .clearMembers()
                .addAllMembers(members.stream()
                        .map(member -> member.address().withBothPorts())
                        .sorted()
                        .toList())
                .build();
        if (!isLeader() || expected.equals(record)) return true;
        if (record.getIsReplicated() && record.getStore() != membership.getStore())
            throw new IOException(GroupDecision.unrelated(record.getMembersList()));
        if (!records.replace(expected)) throw new IOException("the masters' record of the filer group has changed");
        return true;
    }

    /**
     * Learns where the other members have moved, and publishes where this one has. That needs no quorum, so the whole
     * group can change its addresses at once.
     *
     * @return whether this member tried to update the record
     */
    private boolean exchangeAddresses(FilerGroupRecord record) throws IOException {
        RaftMember published = membership.getMember();
        List<RaftMember> moved = new ArrayList<>();
        for (RaftMember member : record.getMovedList()) {
            if (member.getIncarnation().equals(self.incarnation())) {
                published = member;
            } else {
                routes.learn(MemberId.of(member));
                moved.add(member);
            }
        }
        if (published.equals(self.message())) return false;
        moved.add(self.message());
        // The oldest entries belong to members that are long gone; a running member would publish its own again.
        List<RaftMember> latest = moved.subList(Math.max(0, moved.size() - MAX_MOVED), moved.size());
        records.replace(record.toBuilder().clearMoved().addAllMoved(latest).build());
        return true;
    }

    /** Starts admitting a filer if this member leads. The joiner repeats its request until it is admitted. */
    void admit(MemberId id) {
        MemberId joiner = routes.current(id);
        if (!isLeader() || admitting(joiner).equals(members()) || !changing.tryAcquire()) return;
        Thread.ofVirtual().name("kelp-filer-admission").start(() -> {
            try {
                GroupMembers before = members();
                GroupMembers after = admitting(joiner);
                // Tell the masters first, so that the joiner is never mistaken for a new cluster if it loses its disk.
                if (!reconcile(after.all())) return;
                LOG.info("adding filer {} to the group", joiner.address().http());
                changeMembers(before, after, List.of(id));
                logMembers(after);
            } catch (IOException | RuntimeException e) {
                if (!isClosed)
                    LOG.warn("failed to add filer {}: {}", joiner.address().http(), e.getMessage());
                pause();
            } finally {
                changing.release();
            }
        });
    }

    /**
     * Returns the next step toward a membership that includes the joiner. Learners that receive nothing are dropped,
     * and join again later: a dead one would make the change fail, and after any failed change the Raft library stops
     * sending to them for good.
     */
    private GroupMembers admitting(MemberId joiner) {
        GroupMembers members = members();
        for (MemberProgress progress : log.progress()) {
            for (MemberId learner : members.learners()) {
                if (!learner.address().equals(progress.address())) continue;
                if (progress.entriesBehind().isEmpty() || (!learner.equals(joiner) && isDown(progress)))
                    return members.without(learner);
            }
        }
        return members.with(joiner);
    }

    private static boolean isDown(MemberProgress member) {
        return member.silentFor()
                .filter(time -> time.compareTo(FilerGroup.DOWN_AFTER) >= 0)
                .isPresent();
    }

    private void pause() {
        try {
            ticker.sleep(ADMISSION_BACKOFF);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Removes a member that is down.
     *
     * @param filer its HTTP address
     */
    void remove(String filer) throws IOException, StatusException {
        if (!isLeader()) throw rejection(Status.UNAVAILABLE, "this filer is not the metadata leader");
        if (!changing.tryAcquire()) throw rejection(Status.UNAVAILABLE, "another membership change is in progress");
        try {
            GroupMembers before = members();
            MemberId removed = before.all().stream()
                    .filter(member -> member.address().http().equals(filer))
                    .findFirst()
                    .orElseThrow(() -> rejection(Status.NOT_FOUND, "filer " + filer + " is not a member of the group"));
            boolean responds = log.progress().stream()
                    .anyMatch(member -> member.address().equals(removed.address()) && !isDown(member));
            if (responds)
                throw rejection(Status.FAILED_PRECONDITION, "filer " + filer + " is still running; stop it first");
            changeMembers(before, before.without(removed), List.of());
            logMembers(members());
        } finally {
            changing.release();
        }
    }

    private static StatusException rejection(Status status, String reason) {
        return status.withDescription(reason).asException();
    }

    private static void logMembers(GroupMembers members) {
        List<String> all =
                members.all().stream().map(member -> member.address().http()).toList();
        if (members.voters().size() >= GroupMembers.MIN_FAULT_TOLERANT) LOG.info("metadata is replicated on {}", all);
        else LOG.warn("metadata is stored on {} and does not fail over automatically; that takes three filers", all);
    }

    FilerGroupStatus.Builder status() {
        FilerGroupStatus.Builder status = FilerGroupStatus.newBuilder()
                .setStore(membership.getStore())
                .setRaftGroup(membership.getRaftGroup())
                .setEpoch(membership.getEpoch());
        if (isAdmitted()) log.leader().ifPresent(leader -> status.setLeader(leader.withBothPorts()));
        else status.setProblem("it has no contact with a metadata leader");
        List<ServerAddress> voters =
                members().voters().stream().map(MemberId::address).toList();
        for (MemberProgress member : log.progress()) {
            status.addMembers(FilerGroupMember.newBuilder()
                    .setAddress(member.address().withBothPorts())
                    .setIsVoter(voters.contains(member.address()))
                    .setLagEntries(member.entriesBehind().orElse(-1))
                    .setSilentMillis(member.silentFor().map(Duration::toMillis).orElse(-1L)));
        }
        return status;
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        log.close();
    }
}
