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
 * Overrides the heartbeat interval of the Raft library's log appender, which has no setting for it. By default the
 * library sends a heartbeat after half the minimum election timeout, which tolerates only one late heartbeat. The
 * library also retries a dead follower every 25 ms; this class slows the retries to the heartbeat interval, because a
 * leader is busiest just after another master has failed.
 */
record HeartbeatPacedDivision(RaftServer.Division delegate, Duration heartbeat) implements RaftServer.Division {
    private record Paced(DivisionProperties delegate, TimeDuration heartbeat) implements DivisionProperties {
        @Override
        public TimeDuration minRpcTimeout() {
            return heartbeat.multiply(2);
        }

        @Override
        public TimeDuration maxRpcTimeout() {
            return delegate.maxRpcTimeout();
        }

        @Override
        public TimeDuration rpcSleepTime() {
            return heartbeat;
        }

        @Override
        public TimeDuration rpcSlownessTimeout() {
            return delegate.rpcSlownessTimeout();
        }
    }

    @Override
    public DivisionProperties properties() {
        return new Paced(delegate.properties(), TimeDuration.valueOf(heartbeat.toMillis(), TimeUnit.MILLISECONDS));
    }

    @Override
    public RaftGroupMemberId getMemberId() {
        return delegate.getMemberId();
    }

    @Override
    public DivisionInfo getInfo() {
        return delegate.getInfo();
    }

    @Override
    public RaftConfiguration getRaftConf() {
        return delegate.getRaftConf();
    }

    @Override
    public RaftServer getRaftServer() {
        return delegate.getRaftServer();
    }

    @Override
    public RaftServerMetrics getRaftServerMetrics() {
        return delegate.getRaftServerMetrics();
    }

    @Override
    public StateMachine getStateMachine() {
        return delegate.getStateMachine();
    }

    @Override
    public RaftLog getRaftLog() {
        return delegate.getRaftLog();
    }

    @Override
    public RaftStorage getRaftStorage() {
        return delegate.getRaftStorage();
    }

    @Override
    public Collection<CommitInfoProto> getCommitInfos() {
        return delegate.getCommitInfos();
    }

    @Override
    public RetryCache getRetryCache() {
        return delegate.getRetryCache();
    }

    @Override
    public DataStreamMap getDataStreamMap() {
        return delegate.getDataStreamMap();
    }

    @Override
    public ThreadGroup getThreadGroup() {
        return delegate.getThreadGroup();
    }

    /** Does nothing: the server is closed by its owner. */
    @Override
    public void close() {}
}
