package dev.kelpfs.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.kelp.RaftMessageKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class RaftClusterIT {
    private static final Duration LIMIT = Await.MAX_TIMEOUT;
    /** A long election timeout, so that a brief stall on this machine does not trigger an election. */
    private static final RaftSettings.ElectionTimeout LONG_TIMEOUT =
            RaftSettings.ElectionTimeout.from(Duration.ofSeconds(5));

    private static final UUID GROUP = new UUID(7, 7);

    @Test
    void committedEntriesSurviveLeaderLoss(TestDirectory directory) throws Exception {
        List<RaftNode> nodes = cluster(directory, 3);
        try {
            RaftNode first = leader(nodes);
            assertThat(keys(first, 100)).isEqualTo(new ApplyResult.KeysReserved(1, 100));
            Await.until("the leader holds the lease", LIMIT, first.log::holdsLease);

            nodes.remove(first);
            first.crash();
            RaftNode second = leader(nodes);
            assertThat(keys(second, 100)).isEqualTo(new ApplyResult.KeysReserved(101, 100));
            for (RaftNode node : nodes) {
                Await.until(
                        "every master has applied the entry",
                        LIMIT,
                        () -> node.log.read(MasterState::highestKey) == 200);
            }
            first.close();
        } finally {
            closeAll(nodes);
        }
    }

    /**
     * The survivors start their elections at staggered times. If the first election takes longer than the stagger, as
     * on a busy machine with cold code, both become candidates and may split the vote, which only the timeout resolves.
     * Hence the retries.
     */
    @Test
    void replacesKilledLeaderBeforeElectionTimeout(TestDirectory directory) throws Exception {
        boolean isReplaced = false;
        for (int attempt = 0; attempt < 3 && !isReplaced; attempt++) {
            isReplaced = replacesKilledLeader(directory.resolve("attempt" + attempt));
        }
        assertThat(isReplaced).isTrue();
    }

    private static boolean replacesKilledLeader(Path directory) throws Exception {
        List<RaftNode> nodes = new ArrayList<>();
        for (int i = 0; i < 3; i++) nodes.add(new RaftNode(directory.resolve(Integer.toString(i)), "a"));
        List<MemberId> members = nodes.stream().map(node -> node.member).toList();
        // The timeout is longer than the test, so missed heartbeats alone cannot trigger an election.
        RaftSettings.ElectionTimeout longTimeout = RaftSettings.ElectionTimeout.from(Duration.ofMinutes(10));
        RaftNode first = nodes.removeFirst();
        try {
            for (RaftNode node : nodes) node.open(GROUP, members, longTimeout);
            first.openEager(GROUP, members, longTimeout);
            Await.until("the first node is the leader", LIMIT, first::isLeader);
            assertThat(keys(first, 100)).isEqualTo(new ApplyResult.KeysReserved(1, 100));
            for (RaftNode node : nodes) {
                Await.until("the followers catch up", LIMIT, () -> node.log.read(MasterState::highestKey) == 100);
            }
            first.crash();
            long start = Ticker.system().nanos();
            while (nodes.stream().noneMatch(RaftNode::isLeader)) {
                if (Ticker.system().since(start).compareTo(Duration.ofSeconds(15)) > 0) return false;
                Ticker.system().sleep(Duration.ofMillis(20));
            }
            assertThat(keys(leader(nodes), 100)).isEqualTo(new ApplyResult.KeysReserved(101, 100));
            return true;
        } finally {
            first.close();
            closeAll(nodes);
        }
    }

    /** The library's default interval would be five minutes here. */
    @Test
    void idleLeaderKeepsHeartbeatInterval(TestDirectory directory) throws Exception {
        RaftSettings.ElectionTimeout election =
                RaftSettings.ElectionTimeout.from(Duration.ofMinutes(10)).withHeartbeat(Duration.ofMillis(50));
        List<RaftNode> nodes = new ArrayList<>();
        for (int i = 0; i < 2; i++) nodes.add(new RaftNode(directory.resolve(Integer.toString(i)), "a"));
        List<MemberId> members = nodes.stream().map(node -> node.member).toList();
        try {
            nodes.get(1).open(GROUP, members, election);
            RaftLog leader = nodes.get(0).openEager(GROUP, members, election);
            Await.until("the first node is the leader", LIMIT, nodes.get(0)::isLeader);
            keys(nodes.get(0), 1);
            for (int call = 0; call < 5; call++) {
                Await.until(
                        "the last heartbeat has aged",
                        LIMIT,
                        () -> silence(leader).toMillis() >= 10);
                Await.until(
                        "the follower receives another heartbeat",
                        LIMIT,
                        () -> silence(leader).toMillis() < 10);
            }
        } finally {
            closeAll(nodes);
        }
    }

    private static Duration silence(RaftLog leader) {
        return leader.progress().stream()
                .flatMap(member -> member.silentFor().stream())
                .max(Duration::compareTo)
                .orElseThrow();
    }

    @Test
    void gracefulStopTransfersLeadership(TestDirectory directory) throws Exception {
        List<RaftNode> nodes = cluster(directory, 3);
        try {
            RaftNode first = leader(nodes);
            long term = first.log.leadership().term();
            nodes.remove(first);
            first.close();
            RaftNode second = leader(nodes);
            assertThat(second.log.leadership().term()).isGreaterThan(term);
        } finally {
            closeAll(nodes);
        }
    }

    /**
     * Shortly after each commit, the library appends an entry with the commit index. That entry must not leave the next
     * leader's log too short.
     */
    @Test
    void transfersLeadershipToRequestedMaster(TestDirectory directory) throws Exception {
        List<RaftNode> nodes = cluster(directory, 3);
        try {
            int lost = 0;
            for (int i = 0; i < 40; i++) {
                RaftNode leader = leader(nodes);
                RaftNode next = nodes.get((nodes.indexOf(leader) + 1) % nodes.size());
                leader.log.propose(StateCommands.reserveKeys(1, 0));
                try {
                    leader.log.membership().transferTo(next.member, LIMIT);
                    Await.until("both nodes see the transfer", LIMIT, () -> next.isLeader() && !leader.isLeader());
                } catch (IOException e) {
                    lost++;
                }
            }
            // On a busy machine, a write may outlast the client timeout.
            assertThat(lost).isLessThan(4);
        } finally {
            closeAll(nodes);
        }
    }

    /**
     * A slightly lagging follower receives the missing entries; one that lags further receives a snapshot and the
     * entries after it.
     */
    @Test
    void followerCatchesUpFromLogOrSnapshot(TestDirectory directory) throws Exception {
        List<RaftNode> nodes = cluster(directory, 3);
        try {
            RaftNode leader = leader(nodes);
            RaftNode follower =
                    nodes.stream().filter(node -> node != leader).findFirst().orElseThrow();
            List<MemberId> members = nodes.stream().map(node -> node.member).toList();
            long highest = 0;
            for (int missing : List.of(1, 32, 63, 64, 65, 96, 127, 128, 129)) {
                follower.closeLog();
                for (int i = 0; i < missing; i++) keys(leader, 1);
                highest += missing;
                long expected = highest;
                RaftLog again = follower.open(GROUP, members, LONG_TIMEOUT);
                Await.until(
                        "the follower receives the " + missing + " missing entries",
                        LIMIT,
                        () -> again.read(MasterState::highestKey) == expected);
            }
        } finally {
            closeAll(nodes);
        }
    }

    @Test
    void growsToThreeAndRemovesOriginalMaster(TestDirectory directory) throws Exception {
        List<RaftNode> nodes = new ArrayList<>();
        try {
            RaftNode first = new RaftNode(directory.resolve("0"), "a");
            nodes.add(first);
            first.open(GROUP, List.of(first.member), LONG_TIMEOUT);
            Await.until("the single master is the leader", LIMIT, first::isLeader);
            assertThat(keys(first, 10)).isEqualTo(new ApplyResult.KeysReserved(1, 10));
            for (int i = 1; i < 3; i++) {
                RaftNode next = new RaftNode(directory.resolve(Integer.toString(i)), "a");
                next.open(GROUP, List.of(), LONG_TIMEOUT);
                nodes.add(next);
                change(first, nodes, next);
            }
            Await.until(
                    "the last node sees all three members",
                    LIMIT,
                    () -> nodes.get(2).log.members().size() == 3);
            Await.until(
                    "the last node has caught up", LIMIT, () -> nodes.get(2).log.read(MasterState::highestKey) == 10);

            List<RaftNode> rest = nodes.subList(1, 3);
            change(first, rest, nodes.get(2));
            RaftNode leader = leader(rest);
            assertThat(leader).isNotSameAs(first);
            assertThat(keys(leader, 10)).isEqualTo(new ApplyResult.KeysReserved(11, 10));
        } finally {
            closeAll(nodes);
        }
    }

    @Test
    void rejectsForeignGroupAndInvalidSnapshotName(TestDirectory directory) throws Exception {
        List<RaftNode> nodes = cluster(directory, 1);
        RaftNode node = nodes.getFirst();
        try {
            Await.until("the node is the leader", LIMIT, node::isLeader);
            long term = node.log.leadership().term();
            var vote = RequestVoteRequestProto.newBuilder()
                    .setServerRequest(from(node, new UUID(8, 8)))
                    .setCandidateTerm(term + 1)
                    .build();
            assertThatThrownBy(() -> node.receive(RaftMessages.of(RaftMessageKind.REQUEST_VOTE, vote)))
                    .as("another group")
                    .hasMessageContaining("FAILED_PRECONDITION");
            var part = SnapshotChunkProto.newBuilder().setRequestId("a/b");
            var snapshot = InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(from(node, GROUP))
                    .setSnapshotChunk(part)
                    .build();
            assertThatThrownBy(() -> node.receive(RaftMessages.of(RaftMessageKind.INSTALL_SNAPSHOT, snapshot)))
                    .as("a path as the file name")
                    .hasMessageContaining("has an invalid file name");
            assertThat(node.isLeader()).isTrue();
            assertThat(node.log.leadership().term()).isEqualTo(term);
        } finally {
            closeAll(nodes);
        }
    }

    private static RaftRpcRequestProto from(RaftNode node, UUID group) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(node.member.id().toByteString())
                .setReplyId(node.member.id().toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(RaftGroupId.valueOf(group).toByteString()))
                .build();
    }

    /**
     * Changes the membership, with retries. On a busy machine the library may time out and still apply the change
     * later; real masters retry too.
     *
     * @param witness a member of the new configuration, used to detect a change that was already applied
     */
    private static void change(RaftNode leader, List<RaftNode> next, RaftNode witness) throws InterruptedException {
        List<MemberId> expected = next.stream().map(node -> node.member).toList();
        Await.until("the members are " + expected, LIMIT, () -> {
            if (Set.copyOf(witness.log.members()).equals(Set.copyOf(expected))) return true;
            leader.log.membership().change(leader.log.members(), expected);
            return true;
        });
    }

    private static List<RaftNode> cluster(TestDirectory directory, int size) throws IOException {
        List<RaftNode> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) nodes.add(new RaftNode(directory.resolve(Integer.toString(i)), "a"));
        List<MemberId> members = nodes.stream().map(node -> node.member).toList();
        for (RaftNode node : nodes.subList(1, size)) node.open(GROUP, members, LONG_TIMEOUT);
        nodes.getFirst().openEager(GROUP, members, LONG_TIMEOUT);
        return nodes;
    }

    private static RaftNode leader(List<RaftNode> nodes) throws InterruptedException {
        return Await.value(
                "one of " + nodes.size() + " masters is the leader",
                LIMIT,
                () -> nodes.stream()
                        .filter(RaftNode::isLeader)
                        .findFirst()
                        .map(Optional::of)
                        .orElse(Optional.empty()));
    }

    private static ApplyResult keys(RaftNode node, long count) throws Exception {
        return node.log.propose(StateCommands.reserveKeys(count, 0)).get(60, TimeUnit.SECONDS);
    }

    private static void closeAll(List<RaftNode> nodes) throws IOException {
        for (RaftNode node : nodes) node.close();
    }
}
