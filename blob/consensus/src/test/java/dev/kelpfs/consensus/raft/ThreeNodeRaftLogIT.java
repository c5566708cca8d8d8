package dev.kelpfs.consensus.raft;

class ThreeNodeRaftLogIT extends RaftLogContract {
    ThreeNodeRaftLogIT() {
        super(3);
    }
}
