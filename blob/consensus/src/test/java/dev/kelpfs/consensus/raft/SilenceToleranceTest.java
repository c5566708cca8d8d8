package dev.kelpfs.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.junit.jupiter.api.Test;

/** Tests how long a follower tolerates a silent leader before it starts an election. */
class SilenceToleranceTest {
    private static final Duration HEARTBEAT = Duration.ofMillis(100);
    private static final int TICKS = 50;

    private final FakeTicker time = new FakeTicker();
    private final Follower follower = new Follower();
    private final SilenceTolerance tolerance = new SilenceTolerance(time, HEARTBEAT, () -> ElectionDelay.MAX);
    private final RaftServerProtocol watched = tolerance.watching(follower);

    /** A fake ticker that advances only on sleep. */
    private static final class FakeTicker implements Ticker {
        private long nanos = 1;

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void sleep(Duration time) {
            nanos += time.toNanos();
        }
    }

    /** Records the requests it receives. */
    private static final class Follower implements RaftServerProtocol {
        private final List<AppendEntriesRequestProto> arrived = new ArrayList<>();
        private AppendResult result = AppendResult.SUCCESS;

        @Override
        public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
            arrived.add(request);
            return AppendEntriesReplyProto.newBuilder().setResult(result).build();
        }

        @Override
        public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) {
            return RequestVoteReplyProto.getDefaultInstance();
        }

        @Override
        public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
            return InstallSnapshotReplyProto.getDefaultInstance();
        }

        @Override
        public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request) {
            return StartLeaderElectionReplyProto.getDefaultInstance();
        }
    }

    private void leaderSends() throws IOException {
        watched.appendEntries(AppendEntriesRequestProto.newBuilder()
                .setLeaderTerm(1)
                .addEntries(LogEntryProto.newBuilder().setIndex(7))
                .build());
    }

    /** Returns the requests delivered while the leader is silent for five seconds. */
    private List<AppendEntriesRequestProto> deliveredDuringSilence() throws InterruptedException {
        follower.arrived.clear();
        for (int turn = 0; turn < TICKS; turn++) tolerance.tick();
        return follower.arrived;
    }

    private void leaderIsSlow() throws IOException {
        leaderSends();
        time.sleep(Duration.ofMillis(600));
        leaderSends();
    }

    @Test
    void noGraceForLeaderThatWasNeverSlow() throws Exception {
        for (int i = 0; i < 3; i++) {
            leaderSends();
            time.sleep(HEARTBEAT);
        }
        assertThat(deliveredDuringSilence()).isEmpty();
    }

    @Test
    void slowLeaderGetsTwiceItsLastPause() throws Exception {
        leaderIsSlow();
        List<AppendEntriesRequestProto> repeated = deliveredDuringSilence();
        assertThat(repeated).as("one per heartbeat interval for a second").hasSize(9);
        assertThat(repeated)
                .allSatisfy(heartbeat -> assertThat(heartbeat.getEntriesCount()).isZero());
    }

    @Test
    void noGraceForDeadLeader() throws Exception {
        leaderIsSlow();
        tolerance.leaderExited();
        assertThat(deliveredDuringSilence()).isEmpty();
    }

    @Test
    void noGraceForDeposedLeader() throws Exception {
        leaderIsSlow();
        follower.result = AppendResult.NOT_LEADER;
        assertThat(deliveredDuringSilence()).as("the first rejection is enough").hasSize(1);
    }
}
