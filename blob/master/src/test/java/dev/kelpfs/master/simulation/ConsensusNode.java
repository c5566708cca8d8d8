package dev.kelpfs.master.simulation;

import dev.kelpfs.consensus.raft.ElectionDelay;
import dev.kelpfs.consensus.raft.LeadershipLease;
import dev.kelpfs.master.simulation.ConsensusDisk.Entry;
import dev.kelpfs.master.simulation.RaftMessage.Append;
import dev.kelpfs.master.simulation.RaftMessage.Appended;
import dev.kelpfs.master.simulation.RaftMessage.AskVote;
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
    static final Duration MIN_ELECTION = Duration.ofMillis(300);
    private static final Duration BEAT = Duration.ofMillis(100);
    private static final int SYNC_NANOS = 3_000_000;
    private static final int SLOW_SYNC_NANOS = 150_000_000;
    private static final double SLOW_SYNC = 0.02;

    /** Sends messages to the other nodes. */
    interface Post {
        void send(String to, RaftMessage message);
    }

    private enum Role { FOLLOWER, CANDIDATE, LEADER }

    private final String self;
    private final List<String> members;
    private final SimulatedProcess life;
    private final ConsensusDisk disk;
    private final SplittableRandom random;
    private final Post post;
    private final SimulatedLog log;
    final LeadershipLease<String> lease;

    private Role role = Role.FOLLOWER;
    private @Nullable String leader;
    private long heardNanos;
    private ElectionDelay delay = ElectionDelay.NONE;
    private long leaderTerm;
    private int committed;
    private int firstOfTerm;
    private VirtualTime.@Nullable Timer election;
    private final Set<String> votes = new HashSet<>();
    private boolean trial;
    private boolean forced;
    private final Map<String, Integer> known = new HashMap<>();
    private final Map<String, Integer> next = new HashMap<>();
    private final Map<String, Long> answered = new HashMap<>();

    ConsensusNode(
            String self, List<String> members, SimulatedProcess life, ConsensusDisk disk, SplittableRandom random, Post post,
            SimulatedLog log) {
        this.self = self;
        this.members = members;
        this.life = life;
        this.disk = disk;
        this.random = random;
        this.post = post;
        this.log = log;
        this.lease = new LeadershipLease<>(life, MIN_ELECTION);
        this.committed = disk.snapshotIndex;
        this.heardNanos = life.nanos() - MIN_ELECTION.toNanos();
    }

    void start() {
        awaitElection();
    }

    long term() {
        return disk.term;
    }

    boolean leads() {
        return role == Role.LEADER;
    }

    /** Returns whether this node is the leader and has applied all entries from earlier terms. */
    boolean isReady() {
        return role == Role.LEADER && committed >= firstOfTerm;
    }

    @Nullable String leader() {
        return leader;
    }

    List<String> members() {
        return members;
    }

    void receive(String from, RaftMessage message) {
        boolean isTrial = message instanceof AskVote(var _, var _, var _, boolean asTrial, var _) && asTrial;
        boolean keepsTerm = isTrial || message instanceof AskVote ask && !mayVote(ask);
        if (message.term() > disk.term && !keepsTerm) follow(message.term(), null);
        switch (message) {
            case AskVote ask -> asked(from, ask);
            case Vote vote -> voted(from, vote);
            case Append append -> appended(from, append);
            case Appended answer -> confirmed(from, answer);
            case TakeOver order -> {
                if (order.term() == disk.term) stand(true);
            }
        }
    }

    /** Called when the leader's process has exited. */
    void leaderIsGone(String gone, long itsTerm) {
        if (disk.term == itsTerm && gone.equals(leader)) stand(true);
    }

    private void follow(long term, @Nullable String newLeader) {
        if (term > disk.term) {
            disk.term = term;
            disk.votedFor = null;
        }
        boolean deposed = role == Role.LEADER;
        role = Role.FOLLOWER;
        leader = newLeader;
        if (newLeader != null) noteLeader(term);
        if (deposed) log.deposed();
        if (deposed || election == null) awaitElection();
        log.standingMayHaveChanged();
    }

    private void awaitElection() {
        if (election != null) election.cancel();
        Duration timeout = MIN_ELECTION.plusNanos(random.nextLong(MIN_ELECTION.toNanos()));
        // The extra delay applies only while there is a leader.
        election = life.after(leader == null ? timeout : timeout.plus(delay.at(life.nanos())), () -> stand(false));
    }

    private void noteLeader(long term) {
        if (term == leaderTerm) return;
        if (leaderTerm > 0) delay = delay.afterChange(life.nanos());
        leaderTerm = term;
    }

    /** Returns how long other masters may stay silent. */
    private long toleratedNanos(Duration timeout) {
        return timeout.plus(delay.at(life.nanos())).toNanos();
    }

    private void stand(boolean isForced) {
        if (role == Role.LEADER) return;
        role = Role.CANDIDATE;
        forced = isForced;
        trial = !isForced;
        leader = null;
        votes.clear();
        votes.add(self);
        if (!trial) beginTerm();
        ask();
        awaitElection();
        log.standingMayHaveChanged();
    }

    private void beginTerm() {
        disk.term++;
        disk.votedFor = self;
    }

    private void ask() {
        if (members.size() == 1) {
            lead();
            return;
        }
        AskVote question = new AskVote(trial ? disk.term + 1 : disk.term, disk.last(), disk.termAt(disk.last()), trial, forced);
        members.stream().filter(member -> !member.equals(self)).forEach(member -> post.send(member, question));
    }

    /** Returns false if this node has heard from a leader recently; the leader's lease depends on this. */
    private boolean mayVote(AskVote ask) {
        return ask.forced() || role != Role.LEADER && life.nanos() - heardNanos >= toleratedNanos(MIN_ELECTION);
    }

    private void asked(String from, AskVote ask) {
        boolean complete = ask.lastTerm() > disk.termAt(disk.last())
                || ask.lastTerm() == disk.termAt(disk.last()) && ask.lastIndex() >= disk.last();
        boolean free = ask.trial() ? ask.term() > disk.term
                : ask.term() == disk.term && (disk.votedFor == null || disk.votedFor.equals(from));
        boolean granted = mayVote(ask) && complete && free;
        if (granted && !ask.trial()) {
            disk.votedFor = from;
            awaitElection();
        }
        post.send(from, new Vote(disk.term, ask.term(), ask.trial(), granted));
    }

    private void voted(String from, Vote vote) {
        long wanted = trial ? disk.term + 1 : disk.term;
        if (role != Role.CANDIDATE || vote.trial() != trial || vote.askedTerm() != wanted || !vote.granted()) return;
        votes.add(from);
        if (votes.size() <= members.size() / 2) return;
        if (trial) {
            trial = false;
            votes.clear();
            votes.add(self);
            beginTerm();
            ask();
        } else {
            lead();
        }
    }

    private void lead() {
        role = Role.LEADER;
        leader = self;
        noteLeader(disk.term);
        if (election != null) election.cancel();
        election = null;
        known.clear();
        next.clear();
        answered.clear();
        for (String member : members) {
            next.put(member, disk.last());
            answered.put(member, life.nanos());
        }
        append(null);
        firstOfTerm = disk.last();
        log.elected(disk.term);
        beat(disk.term);
    }

    private void beat(long term) {
        if (role != Role.LEADER || disk.term != term) return;
        long reached = members.stream()
                .filter(member -> member.equals(self)
                        || life.nanos() - answered.get(member) < toleratedNanos(MIN_ELECTION.plus(MIN_ELECTION)))
                .count();
        if (reached <= members.size() / 2) {
            follow(disk.term, null);
            return;
        }
        replicate();
        life.after(BEAT, () -> beat(term));
    }

    private void replicate() {
        for (String member : members) {
            if (member.equals(self)) continue;
            int from = next.get(member);
            post.send(member, new Append(disk.term, from, disk.termAt(from), disk.after(from), committed, lease.now()));
        }
    }

    /** Appends an entry and returns its index. */
    int append(@Nullable MasterCommand command) {
        disk.append(new Entry(disk.term, command));
        int index = disk.last();
        long term = disk.term;
        sync(index, () -> {
            if (role != Role.LEADER || disk.term != term) return;
            known.merge(self, index, Math::max);
            commit();
        });
        if (command != null) replicate();
        return index;
    }

    private void sync(int index, Runnable then) {
        long term = disk.termAt(index);
        int length = random.nextInt(random.nextDouble() < SLOW_SYNC ? SLOW_SYNC_NANOS : SYNC_NANOS);
        life.after(Duration.ofNanos(length), () -> {
            if (disk.last() >= index && disk.termAt(index) == term) disk.synced = Math.max(disk.synced, index);
            then.run();
        });
    }

    private void appended(String from, Append append) {
        if (append.term() < disk.term) {
            post.send(from, new Appended(disk.term, false, 0, append.sentNanos()));
            return;
        }
        if (role != Role.FOLLOWER || !from.equals(leader)) follow(append.term(), from);
        else delay = delay.afterPause(Duration.ofNanos(life.nanos() - heardNanos).minus(BEAT), life.nanos());
        heardNanos = life.nanos();
        awaitElection();
        boolean fits = append.previousIndex() <= disk.last() && disk.termAt(append.previousIndex()) == append.previousTerm();
        if (!fits) {
            post.send(from, new Appended(disk.term, false, Math.min(disk.last(), append.previousIndex() - 1), append.sentNanos()));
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
        post.send(from, new Appended(disk.term, true, last, append.sentNanos()));
    }

    private void confirmed(String from, Appended answer) {
        if (role != Role.LEADER || answer.term() != disk.term) return;
        answered.put(from, life.nanos());
        lease.responded(from, answer.term(), answer.sentNanos());
        if (!answer.taken()) {
            next.put(from, Math.max(0, Math.min(next.get(from), answer.last())));
            return;
        }
        known.merge(from, answer.last(), Math::max);
        next.merge(from, answer.last(), Math::max);
        commit();
    }

    private void commit() {
        int best = committed;
        for (int index = disk.last(); index > committed; index--) {
            int candidate = index;
            long have = members.stream().filter(member -> known.getOrDefault(member, 0) >= candidate).count();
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
    void handOver() {
        if (role != Role.LEADER) return;
        members.stream().filter(member -> !member.equals(self) && life.nanos() - answered.get(member) < MIN_ELECTION.toNanos())
                .max((a, b) -> Integer.compare(known.getOrDefault(a, 0), known.getOrDefault(b, 0)))
                .ifPresent(member -> post.send(member, new TakeOver(disk.term)));
    }
}
