package dev.kelpfs.master.simulation;

import dev.kelpfs.consensus.raft.ElectionDelay;
import dev.kelpfs.consensus.raft.LeadershipLease;
import dev.kelpfs.master.simulation.ConsensusDisk.Entry;
import dev.kelpfs.master.simulation.RaftMessage.Append;
import dev.kelpfs.master.simulation.RaftMessage.AppendResponse;
import dev.kelpfs.master.simulation.RaftMessage.RequestVote;
import dev.kelpfs.master.simulation.RaftMessage.TakeOver;
import dev.kelpfs.master.simulation.RaftMessage.Vote;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A minimal single-process Raft implementation: pre-vote elections, log replication, leader step-down on loss of
 * quorum, and leadership transfer. Reports its decisions to {@link SimulatedLog}.
 */
final class ConsensusNode {
    static final Duration MIN_ELECTION_TIMEOUT = Duration.ofMillis(300);
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(100);
    private static final int SYNC_NANOS = 3_000_000;
    private static final int SLOW_SYNC_NANOS = 150_000_000;
    private static final double SLOW_SYNC_PROBABILITY = 0.02;

    /** Sends messages to the other nodes. */
    interface Transport {
        void send(String to, RaftMessage message);
    }

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    private final String self;
    private final List<String> members;
    private final SimulatedProcess process;
    private final ConsensusDisk disk;
    private final SplittableRandom random;
    private final Transport transport;
    private final SimulatedLog log;
    final LeadershipLease<String> lease;

    private Role role = Role.FOLLOWER;
    private @Nullable String leader;
    private long lastHeardNanos;
    /** The longest, so that the simulation covers the whole range of delays. */
    private static final Duration ELECTION_COST = ElectionDelay.electionCost(1_000);

    private ElectionDelay delay = ElectionDelay.NONE;
    private long leaderTerm;
    private int committed;
    private int firstOfTerm;
    private VirtualTime.@Nullable Timer election;
    private final Set<String> votes = new HashSet<>();
    private boolean preVote;
    private boolean forced;
    private final Map<String, Integer> matchIndex = new HashMap<>();
    private final Map<String, Integer> nextIndex = new HashMap<>();
    private final Map<String, Long> lastResponseNanos = new HashMap<>();

    ConsensusNode(
            String self,
            List<String> members,
            SimulatedProcess process,
            ConsensusDisk disk,
            SplittableRandom random,
            Transport transport,
            SimulatedLog log) {
        this.self = self;
        this.members = members;
        this.process = process;
        this.disk = disk;
        this.random = random;
        this.transport = transport;
        this.log = log;
        this.lease = new LeadershipLease<>(process, MIN_ELECTION_TIMEOUT);
        this.committed = disk.snapshotIndex;
        this.lastHeardNanos = process.nanos() - MIN_ELECTION_TIMEOUT.toNanos();
    }

    void start() {
        resetElectionTimer();
    }

    long term() {
        return disk.term;
    }

    boolean isLeader() {
        return role == Role.LEADER;
    }

    /** Returns whether this node is the leader and has applied all entries from earlier terms. */
    boolean isReady() {
        return role == Role.LEADER && committed >= firstOfTerm;
    }

    @Nullable
    String leader() {
        return leader;
    }

    List<String> members() {
        return members;
    }

    void receive(String from, RaftMessage message) {
        boolean isPreVote = message instanceof RequestVote(var _, var _, var _, boolean asTrial, var _) && asTrial;
        boolean keepsTerm = isPreVote || message instanceof RequestVote requestVote && !mayVote(requestVote);
        if (message.term() > disk.term && !keepsTerm) becomeFollower(message.term(), null);
        switch (message) {
            case RequestVote requestVote -> onVoteRequest(from, requestVote);
            case Vote vote -> onVote(from, vote);
            case Append append -> onAppend(from, append);
            case AppendResponse response -> onAppendResponse(from, response);
            case TakeOver order -> {
                if (order.term() == disk.term) startElection(true);
            }
        }
    }

    /** Called when the leader's process has exited. */
    void onLeaderExit(String gone, long goneTerm) {
        if (disk.term == goneTerm && gone.equals(leader)) startElection(true);
    }

    private void becomeFollower(long term, @Nullable String newLeader) {
        if (term > disk.term) {
            disk.term = term;
            disk.votedFor = null;
        }
        boolean deposed = role == Role.LEADER;
        role = Role.FOLLOWER;
        leader = newLeader;
        if (newLeader != null) noteLeader(term);
        if (deposed) log.deposed();
        if (deposed || election == null) resetElectionTimer();
        log.checkLeadership();
    }

    private void resetElectionTimer() {
        if (election != null) election.cancel();
        Duration timeout = MIN_ELECTION_TIMEOUT.plusNanos(random.nextLong(MIN_ELECTION_TIMEOUT.toNanos()));
        // The extra delay applies only while there is a leader.
        election = process.after(
                leader == null ? timeout : timeout.plus(delay.at(process.nanos())), () -> startElection(false));
    }

    private void noteLeader(long term) {
        if (term == leaderTerm) return;
        if (leaderTerm > 0) delay = delay.afterChange(ELECTION_COST, process.nanos());
        leaderTerm = term;
    }

    /** Returns how long other masters may stay silent. */
    private long toleratedNanos(Duration timeout) {
        return timeout.plus(delay.at(process.nanos())).toNanos();
    }

    private void startElection(boolean isForced) {
        if (role == Role.LEADER) return;
        role = Role.CANDIDATE;
        forced = isForced;
        preVote = !isForced;
        leader = null;
        votes.clear();
        votes.add(self);
        if (!preVote) beginTerm();
        requestVote();
        resetElectionTimer();
        log.checkLeadership();
    }

    private void beginTerm() {
        disk.term++;
        disk.votedFor = self;
    }

    private void requestVote() {
        if (members.size() == 1) {
            becomeLeader();
            return;
        }
        RequestVote request = new RequestVote(
                preVote ? disk.term + 1 : disk.term, disk.last(), disk.termAt(disk.last()), preVote, forced);
        members.stream().filter(member -> !member.equals(self)).forEach(member -> transport.send(member, request));
    }

    /** Returns false if this node has heard from a leader recently; the leader's lease depends on this. */
    private boolean mayVote(RequestVote requestVote) {
        return requestVote.forced()
                || role != Role.LEADER && process.nanos() - lastHeardNanos >= toleratedNanos(MIN_ELECTION_TIMEOUT);
    }

    private void onVoteRequest(String from, RequestVote requestVote) {
        boolean complete = requestVote.lastTerm() > disk.termAt(disk.last())
                || requestVote.lastTerm() == disk.termAt(disk.last()) && requestVote.lastIndex() >= disk.last();
        boolean free = requestVote.preVote()
                ? requestVote.term() > disk.term
                : requestVote.term() == disk.term && (disk.votedFor == null || disk.votedFor.equals(from));
        boolean granted = mayVote(requestVote) && complete && free;
        if (granted && !requestVote.preVote()) {
            disk.votedFor = from;
            resetElectionTimer();
        }
        transport.send(from, new Vote(disk.term, requestVote.term(), requestVote.preVote(), granted));
    }

    private void onVote(String from, Vote vote) {
        long wanted = preVote ? disk.term + 1 : disk.term;
        if (role != Role.CANDIDATE || vote.preVote() != preVote || vote.requestedTerm() != wanted || !vote.granted())
            return;
        votes.add(from);
        if (votes.size() <= members.size() / 2) return;
        if (preVote) {
            preVote = false;
            votes.clear();
            votes.add(self);
            beginTerm();
            requestVote();
        } else {
            becomeLeader();
        }
    }

    private void becomeLeader() {
        role = Role.LEADER;
        leader = self;
        noteLeader(disk.term);
        if (election != null) election.cancel();
        election = null;
        matchIndex.clear();
        nextIndex.clear();
        lastResponseNanos.clear();
        for (String member : members) {
            nextIndex.put(member, disk.last());
            lastResponseNanos.put(member, process.nanos());
        }
        append(null);
        firstOfTerm = disk.last();
        log.elected(disk.term);
        heartbeat(disk.term);
    }

    private void heartbeat(long term) {
        if (role != Role.LEADER || disk.term != term) return;
        long reached = members.stream()
                .filter(member -> member.equals(self)
                        || process.nanos() - lastResponseNanos.get(member)
                                < toleratedNanos(MIN_ELECTION_TIMEOUT.plus(MIN_ELECTION_TIMEOUT)))
                .count();
        if (reached <= members.size() / 2) {
            becomeFollower(disk.term, null);
            return;
        }
        replicate();
        process.after(HEARTBEAT_INTERVAL, () -> heartbeat(term));
    }

    private void replicate() {
        for (String member : members) {
            if (member.equals(self)) continue;
            int from = nextIndex.get(member);
            transport.send(
                    member, new Append(disk.term, from, disk.termAt(from), disk.after(from), committed, lease.now()));
        }
    }

    /** Appends an entry and returns its index. */
    int append(@Nullable MasterCommand command) {
        disk.append(new Entry(disk.term, command));
        int index = disk.last();
        long term = disk.term;
        sync(index, () -> {
            if (role != Role.LEADER || disk.term != term) return;
            matchIndex.merge(self, index, Math::max);
            commit();
        });
        if (command != null) replicate();
        return index;
    }

    private void sync(int index, Runnable then) {
        long term = disk.termAt(index);
        int length = random.nextInt(random.nextDouble() < SLOW_SYNC_PROBABILITY ? SLOW_SYNC_NANOS : SYNC_NANOS);
        process.after(Duration.ofNanos(length), () -> {
            if (disk.last() >= index && disk.termAt(index) == term) disk.synced = Math.max(disk.synced, index);
            then.run();
        });
    }

    private void onAppend(String from, Append append) {
        if (append.term() < disk.term) {
            transport.send(from, new AppendResponse(disk.term, false, 0, append.sentNanos()));
            return;
        }
        if (role != Role.FOLLOWER || !from.equals(leader)) becomeFollower(append.term(), from);
        else
            delay = delay.afterPause(
                    Duration.ofNanos(process.nanos() - lastHeardNanos).minus(HEARTBEAT_INTERVAL),
                    ELECTION_COST,
                    process.nanos());
        lastHeardNanos = process.nanos();
        resetElectionTimer();
        boolean fits =
                append.previousIndex() <= disk.last() && disk.termAt(append.previousIndex()) == append.previousTerm();
        if (!fits) {
            transport.send(
                    from,
                    new AppendResponse(
                            disk.term, false, Math.min(disk.last(), append.previousIndex() - 1), append.sentNanos()));
            return;
        }
        int index = append.previousIndex();
        for (Entry entry : append.entries()) {
            index++;
            if (index <= disk.last() && disk.termAt(index) != entry.term()) disk.truncateTo(index - 1);
            if (index > disk.last()) disk.append(entry);
        }
        int last = index;
        if (last > disk.synced) {
            sync(last, () -> respond(from, append, last));
        } else {
            respond(from, append, last);
        }
    }

    private void respond(String from, Append append, int last) {
        if (disk.term != append.term() || role != Role.FOLLOWER || disk.synced < last) return;
        int now = Math.min(append.committed(), last);
        if (now > committed) {
            committed = now;
            log.committed(committed);
        }
        transport.send(from, new AppendResponse(disk.term, true, last, append.sentNanos()));
    }

    private void onAppendResponse(String from, AppendResponse response) {
        if (role != Role.LEADER || response.term() != disk.term) return;
        lastResponseNanos.put(from, process.nanos());
        lease.responded(from, response.term(), response.sentNanos());
        if (!response.accepted()) {
            nextIndex.put(from, Math.max(0, Math.min(nextIndex.get(from), response.last())));
            return;
        }
        matchIndex.merge(from, response.last(), Math::max);
        nextIndex.merge(from, response.last(), Math::max);
        commit();
    }

    private void commit() {
        int best = committed;
        for (int index = disk.last(); index > committed; index--) {
            int candidate = index;
            long have = members.stream()
                    .filter(member -> matchIndex.getOrDefault(member, 0) >= candidate)
                    .count();
            if (have > members.size() / 2 && disk.termAt(index) == disk.term) {
                best = index;
                break;
            }
        }
        if (best == committed) return;
        committed = best;
        log.committed(committed);
    }

    /** Transfers leadership to the follower with the longest log. */
    void transferLeadership() {
        if (role != Role.LEADER) return;
        members.stream()
                .filter(member -> !member.equals(self)
                        && process.nanos() - lastResponseNanos.get(member) < MIN_ELECTION_TIMEOUT.toNanos())
                .max((a, b) -> Integer.compare(matchIndex.getOrDefault(a, 0), matchIndex.getOrDefault(b, 0)))
                .ifPresent(member -> transport.send(member, new TakeOver(disk.term)));
    }
}
