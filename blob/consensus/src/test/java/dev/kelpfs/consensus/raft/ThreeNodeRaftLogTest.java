package dev.kelpfs.consensus.raft;

class ThreeNodeRaftLogTest extends RaftLogContract {
    ThreeNodeRaftLogTest() {
        super(3);
    }
}
