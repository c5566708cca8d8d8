package dev.kelpfs.consensus.raft;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Makes the Raft library send its messages through {@link GrpcTransport}. The class and its constructor are public
 * because the library instantiates it reflectively.
 */
final class GrpcRpcType implements RpcType {
    private static final String WIRING = "kelp.transport";

    GrpcRpcType() {}

    /**
     * Wraps the transport's dependencies in Raft library parameters, which is how they reach the reflectively created
     * factory.
     */
    static Parameters parameters(GrpcTransport.Wiring wiring) {
        Parameters parameters = new Parameters();
        parameters.put(WIRING, wiring, GrpcTransport.Wiring.class);
        return parameters;
    }

    @Override
    public String name() {
        return GrpcRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(this, parameters.getNonNull(WIRING, GrpcTransport.Wiring.class));
    }

    private record Factory(GrpcRpcType type, GrpcTransport.Wiring wiring) implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return type;
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
            wiring.tolerance().addFollower(follower);
            return ServerFactory.super.newLogAppender(
                    new HeartbeatPacedDivision(server, wiring.heartbeat()), leader, follower);
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new GrpcTransport(type, server, wiring);
        }
    }
}
