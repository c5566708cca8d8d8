package dev.kelpfs.consensus.raft;

class SingleNodeRaftLogIT extends RaftLogContract {
    SingleNodeRaftLogIT() {
        super(1);
    }
}
