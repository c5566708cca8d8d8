package dev.kelpfs.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MasterStateMachineTest {
    @Test
    void largeSnapshotsNeedMoreEntries() {
        assertThat(MasterStateMachine.isDue(128, 20_000)).isTrue();
        assertThat(MasterStateMachine.isDue(128, 20_000_000)).isFalse();
        assertThat(MasterStateMachine.isDue(1_300, 20_000_000)).isTrue();
    }
}
