package dev.kelpfs.consensus.raft;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.DataStreamMap;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RetryCache;
import org.apache.ratis.server.metrics.RaftServerMetrics;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.TimeDuration;

/**
 * Overrides the heartbeat interval of the library's log appender, which has no setting for it. By default the library
 * sends a heartbeat after half the minimum election timeout, which tolerates only one late call. It also retries a dead
 * follower every 25 ms; this slows that to the heartbeat interval, because a leader is busiest just after another
 * master has failed.
 */
record HeartbeatPacedDivision(RaftServer.Division whole, Duration heartbeat) implements RaftServer.Division {
    private record Paced(DivisionProperties whole, TimeDuration heartbeat) implements DivisionProperties {
        @Override
        public TimeDuration minRpcTimeout() {
            return heartbeat.multiply(2);
        }

        @Override
        public TimeDuration maxRpcTimeout() {
            return whole.maxRpcTimeout();
        }

        @Override
        public TimeDuration rpcSleepTime() {
            return heartbeat;
        }

        @Override
        public TimeDuration rpcSlownessTimeout() {
            return whole.rpcSlownessTimeout();
        }
    }

    @Override
    public DivisionProperties properties() {
        return new Paced(whole.properties(), TimeDuration.valueOf(heartbeat.toMillis(), TimeUnit.MILLISECONDS));
    }

    @Override
    public RaftGroupMemberId getMemberId() {
        return whole.getMemberId();
    }

    @Override
    public DivisionInfo getInfo() {
        return whole.getInfo();
    }

    @Override
    public RaftConfiguration getRaftConf() {
        return whole.getRaftConf();
    }

    @Override
    public RaftServer getRaftServer() {
        return whole.getRaftServer();
    }

    @Override
    public RaftServerMetrics getRaftServerMetrics() {
        return whole.getRaftServerMetrics();
    }

    @Override
    public StateMachine getStateMachine() {
        return whole.getStateMachine();
    }

    @Override
    public RaftLog getRaftLog() {
        return whole.getRaftLog();
    }

    @Override
    public RaftStorage getRaftStorage() {
        return whole.getRaftStorage();
    }

    @Override
    public Collection<CommitInfoProto> getCommitInfos() {
        return whole.getCommitInfos();
    }

    @Override
    public RetryCache getRetryCache() {
        return whole.getRetryCache();
    }

    @Override
    public DataStreamMap getDataStreamMap() {
        return whole.getDataStreamMap();
    }

    @Override
    public ThreadGroup getThreadGroup() {
        return whole.getThreadGroup();
    }

    /** Does nothing: the server is closed by its owner. */
    @Override
    public void close() {}
}
