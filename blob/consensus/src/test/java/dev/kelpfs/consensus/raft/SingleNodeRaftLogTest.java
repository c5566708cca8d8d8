package dev.kelpfs.consensus.raft;

class SingleNodeRaftLogTest extends RaftLogContract {
    SingleNodeRaftLogTest() {
        super(1);
    }
}
