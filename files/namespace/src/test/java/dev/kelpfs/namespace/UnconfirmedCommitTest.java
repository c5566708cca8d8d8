package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.SimulatedGroup.Defect;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.testkit.Seed;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a replica after a commit that took effect although its outcome was reported as unknown. */
class UnconfirmedCommitTest {
    @Test
    void fileStaysWritableAfterItsCommitWasNotConfirmed() throws Exception {
        SimulatedGroup group = new SimulatedGroup(new Seed(1), Defect.NONE);
        SimulatedMember member = group.members.getFirst();
        EntryPath path = EntryPath.parse("/file");
        member.log.beginUploads(List.of(ChunkIds.of(GroupWorkload.chunk(1)).orElseThrow()));
        group.losesConfirmations = true;
        assertThatThrownBy(() -> member.namespace.create(path, GroupWorkload.file(1), WriteOptions.DEFAULT))
                .isInstanceOfSatisfying(
                        MetadataUnavailableException.class,
                        failure -> assertThat(failure.isAfterProposal()).isTrue());
        group.losesConfirmations = false;

        member.namespace.create(path, GroupWorkload.file(2), WriteOptions.DEFAULT);

        group.settle();
        assertThat(group.invariants.queuedChunks()).containsExactly(1L);
    }
}
