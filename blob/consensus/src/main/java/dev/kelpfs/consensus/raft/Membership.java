package dev.kelpfs.consensus.raft;

import dev.kelpfs.core.Interrupts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the voting members and transfers leadership. Calls block and only work on the leader. Thread-safe. */
public final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    /**
     * Initial delay before appending a no-op entry during a slow membership change, because the Raft library often
     * stalls mid-change until another entry arrives. The delay doubles each time, up to {@link #MAX_EMPTY_ENTRY_DELAY}.
     */
    private static final Duration EMPTY_ENTRY_DELAY = Duration.ofMillis(50);

    private static final Duration MAX_EMPTY_ENTRY_DELAY = Duration.ofSeconds(1);
    /**
     * Maximum number of no-op entries per membership change. If the change is still pending after this many, the quorum
     * is presumably lost and more entries would only fill the log.
     */
    private static final int MAX_EMPTY_ENTRIES = 60;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(3);
    /**
     * Maximum number of polls while waiting for the log to become idle, which may never happen if clients write
     * continuously.
     */
    private static final int MAX_POLLS = 50;

    private final RaftServer server;
    private final RaftGroupId group;
    private final MemberId self;
    private final ClientId client;
    private final AtomicLong callIds;
    private final Runnable appendEmpty;

    /**
     * Creates the handler.
     *
     * @param appendEmpty appends an empty entry without blocking
     */
    Membership(
            RaftServer server,
            RaftGroupId group,
            MemberId self,
            ClientId client,
            AtomicLong callIds,
            Runnable appendEmpty) {
        this.server = server;
        this.group = group;
        this.self = self;
        this.client = client;
        this.callIds = callIds;
        this.appendEmpty = appendEmpty;
    }

    /**
     * Replaces the members {@code before} with exactly {@code after}. New members catch up on all committed entries
     * before they vote.
     *
     * @throws IOException if the change was not committed: this member is not the leader, another change is in
     *     progress, the members no longer equal {@code before}, a new member is unreachable, or no majority agreed
     *     within a minute
     */
    public void change(List<MemberId> before, List<MemberId> after) throws IOException {
        change(new GroupMembers(before, List.of()), new GroupMembers(after, List.of()));
    }

    /** Like {@link #change(List, List)}, for a group with learners. */
    public void change(GroupMembers before, GroupMembers after) throws IOException {
        check(awaitReply(server.setConfigurationAsync(new SetConfigurationRequest(
                client,
                self.id(),
                group,
                callIds.incrementAndGet(),
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInCurrentConf(peers(before.voters()))
                        .setListenersInCurrentConf(peers(before.learners()))
                        .setServersInNewConf(peers(after.voters()))
                        .setListenersInNewConf(learners(after.learners()))
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .build()))));
    }

    private RaftClientReply awaitReply(CompletableFuture<RaftClientReply> reply) throws IOException {
        try {
            long delayMillis = EMPTY_ENTRY_DELAY.toMillis();
            for (int emptyEntries = 0; emptyEntries < MAX_EMPTY_ENTRIES; emptyEntries++) {
                try {
                    return reply.get(delayMillis, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    appendEmpty.run();
                }
                if (delayMillis == MAX_EMPTY_ENTRY_DELAY.toMillis()) continue;
                delayMillis = Math.min(2 * delayMillis, MAX_EMPTY_ENTRY_DELAY.toMillis());
                if (delayMillis < MAX_EMPTY_ENTRY_DELAY.toMillis()) continue;
                LOG.info("The membership change is taking a long time; if it does not finish, check that a majority"
                        + " of the members is up");
            }
            throw new IOException(
                    "the membership change did not complete within a minute, but may still do so;"
                            + " make sure that a majority of the members is up, and list them with cluster.raft.ps (masters) or cluster.filers");
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(String.valueOf(cause.getMessage()), cause);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted during a membership change");
        }
    }

    /**
     * Transfers leadership to another member. No writes occur during the transfer.
     *
     * @throws IOException if it does not become leader within the timeout
     */
    public void transferTo(MemberId next, Duration timeout) throws IOException {
        awaitIdleLog();
        check(server.transferLeadership(new TransferLeadershipRequest(
                client, self.id(), group, callIds.incrementAndGet(), next.id(), timeout.toMillis())));
    }

    /**
     * Waits until the log is idle before a leadership transfer. The Raft library appends a commit index entry shortly
     * after each commit. If that happens after the successor has started its election, the successor's log is behind
     * and it gets no votes.
     */
    private void awaitIdleLog() throws IOException {
        RaftServer.Division division = server.getDivision(group);
        long before = -1;
        for (int i = 0; i < MAX_POLLS && division.getInfo().isLeader(); i++) {
            long next = nextIndex(division);
            boolean committed = division.getRaftLog().getLastCommittedIndex() == next - 1;
            if (next == before && committed && division.getInfo().isLeaderReady()) return;
            // Two consecutive checks must find everything committed, because a commit index entry follows each commit.
            before = committed ? next : -1;
            try {
                Thread.sleep(POLL_INTERVAL.toMillis());
            } catch (InterruptedException e) {
                throw Interrupts.asIoException("interrupted during a leadership transfer");
            }
        }
    }

    private static long nextIndex(RaftServer.Division division) throws IOException {
        try {
            return division.getRaftLog().getNextIndex();
        } catch (IllegalStateException e) {
            throw new IOException("this member's Raft log is closed", e);
        }
    }

    private static List<RaftPeer> peers(List<MemberId> members) {
        return members.stream().map(MemberId::peer).toList();
    }

    private static List<RaftPeer> learners(List<MemberId> members) {
        return members.stream()
                .map(member -> RaftPeer.newBuilder(member.peer())
                        .setStartupRole(RaftPeerRole.LISTENER)
                        .build())
                .toList();
    }

    private static void check(RaftClientReply reply) throws IOException {
        if (reply.isSuccess()) return;
        RaftException reason = reply.getException();
        throw new IOException(
                reason == null ? "the Raft group rejected the change" : String.valueOf(reason.getMessage()), reason);
    }
}
