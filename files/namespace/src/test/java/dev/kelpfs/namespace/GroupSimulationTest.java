package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.SimulatedGroup.Defect;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/**
 * Simulates a replicated namespace whose consensus log delays, duplicates and loses proposals, while clocks are skewed
 * and members restart or receive snapshots. {@link StoreInvariants} checks every committed state.
 */
class GroupSimulationTest {
    private static final int OPERATIONS = 60;
    /** Enough files for three batches. */
    private static final int MANY = 2100;

    private static final EntryPath BUCKET = EntryPath.parse("/buckets/photos");

    @Test
    void operationsAreLinearizable() {
        SeededRounds.run(
                "GroupSimulationTest.linearizable",
                100,
                seed -> assertThat(violation(seed, Defect.NONE)).isEmpty());
    }

    @Test
    void invariantsHoldWhenTreesContainHardLinks() {
        SeededRounds.run(
                "GroupSimulationTest.links",
                50,
                seed -> new GroupWorkload(new SimulatedGroup(seed, Defect.NONE), true).run(OPERATIONS));
    }

    /** In this round, a filer moves a directory between two commits of its recursive deletion by another. */
    @Test
    void recursiveDeleteRevalidatesItsRoot() throws IOException {
        Seed seed = new Seed(-3896193368697284131L).derive(31);
        new GroupWorkload(new SimulatedGroup(seed, Defect.NONE), true).run(OPERATIONS);
    }

    @Test
    void seedDeterminesTheLog() throws IOException {
        Seed seed = Seed.announced("GroupSimulationTest.determinism");
        SimulatedGroup first = new SimulatedGroup(seed, Defect.NONE);
        SimulatedGroup second = new SimulatedGroup(seed, Defect.NONE);
        new GroupWorkload(first, true).run(OPERATIONS);
        new GroupWorkload(second, true).run(OPERATIONS);
        assertThat(second.commands).isEqualTo(first.commands);
    }

    @Test
    void staleReadIsDetected() throws IOException {
        assertDetected(Defect.STALE_READ);
    }

    @Test
    void earlyAcknowledgementIsDetected() throws IOException {
        assertDetected(Defect.EARLY_ACKNOWLEDGEMENT);
    }

    private static void assertDetected(Defect defect) throws IOException {
        Optional<String> found = Optional.empty();
        for (int seed = 0; seed < 50 && found.isEmpty(); seed++) found = violation(new Seed(seed), defect);
        assertThat(found).get().asString().startsWith("not linearizable");
    }

    private static Optional<String> violation(Seed seed, Defect defect) throws IOException {
        GroupWorkload workload = new GroupWorkload(new SimulatedGroup(seed, defect), false);
        workload.run(OPERATIONS);
        return workload.violation();
    }

    /** Between the batches, another filer writes behind the delete, overwrites ahead of it and rescues a file. */
    @Test
    void deletingLargeBucketQueuesExactlyItsChunks() throws Exception {
        SimulatedGroup group = filled();
        SimulatedMember deleter = group.members.get(0);
        Namespace other = group.members.get(1).namespace;
        EntryPath rescued = EntryPath.parse("/buckets/photos/z");
        EntryPath outside = EntryPath.parse("/rescued");
        other.create(rescued, GroupWorkload.file(MANY + 1), WriteOptions.DEFAULT);
        beforeProposalsOf(
                group,
                deleter,
                () -> {},
                // The first batch listed this file, but the second deletes it.
                () -> other.create(numbered(1010), GroupWorkload.file(MANY + 2), WriteOptions.DEFAULT),
                () -> {},
                () -> other.create(numbered(1), GroupWorkload.file(MANY + 3), WriteOptions.DEFAULT),
                () -> other.change(List.of(rescued, outside), changes -> {
                    changes.delete(rescued, DeleteOptions.DEFAULT.keepingData());
                    return changes.create(outside, GroupWorkload.file(MANY + 1), WriteOptions.DEFAULT);
                }));

        deleter.namespace.delete(BUCKET, DeleteOptions.DEFAULT.recursively());

        group.settle();
        assertThat(group.invariants.tree()).containsOnlyKeys(BUCKET.parent(), outside);
        assertThat(group.invariants.queuedChunks().size()).isEqualTo(MANY + 2);
    }

    /** The replay of the events fails if one of them is missing or repeated. */
    @Test
    void largeRenameIsTakenOverAtItsCheckpoint() throws Exception {
        SimulatedGroup group = filled();
        SimulatedMember renamer = group.members.get(0);
        SimulatedMember leader = group.members.get(1);
        renamer.namespace.rename(numbered(1).parent(), BUCKET.child("renamed"), Origin.LOCAL);
        beforeProposalsOf(group, renamer, () -> {}, () -> {
            leader.catchUp();
            leader.takeOverRenames();
            assertThat(leader.log.moves().recorded()).isEmpty();
        });

        renamer.publishRenames();

        assertThat(renamer.log.moves().recorded()).isEmpty();
        group.settle();
    }

    @Test
    void writeBelowRenamedDirectoryWaitsForItsEvents() throws Exception {
        SimulatedGroup group = new SimulatedGroup(new Seed(1), Defect.NONE);
        SimulatedMember renamer = group.members.get(0);
        SimulatedMember writer = group.members.get(1);
        renamer.namespace.create(EntryPath.parse("/old/file"), GroupWorkload.file(1), WriteOptions.DEFAULT);
        renamer.namespace.rename(EntryPath.parse("/old"), EntryPath.parse("/new"), Origin.LOCAL);
        int[] attempts = {0};

        writer.namespace.edit(
                EntryPath.parse("/new/file"),
                _ -> {
                    if (++attempts[0] == 2) {
                        renamer.publishRenames();
                        assertThatNoException().isThrownBy(writer::catchUp);
                    }
                    return GroupWorkload.file(2);
                },
                WriteOptions.DEFAULT);

        assertThat(attempts[0]).isEqualTo(2);
        group.settle();
    }

    private static SimulatedGroup filled() throws Exception {
        SimulatedGroup group = new SimulatedGroup(new Seed(1), Defect.NONE);
        group.members.getLast().namespace.change(List.of(BUCKET.parent()), changes -> {
            for (int i = 1; i <= MANY; i++) changes.create(numbered(i), GroupWorkload.file(i), WriteOptions.DEFAULT);
            return true;
        });
        return group;
    }

    private static EntryPath numbered(int number) {
        return BUCKET.child("all").child("f" + (10_000 + number));
    }

    @FunctionalInterface
    private interface Step {
        void run() throws NamespaceException, IOException;
    }

    /** Runs one step before each of a member's next proposals. */
    private static void beforeProposalsOf(SimulatedGroup group, SimulatedMember member, Step... steps) {
        Queue<Step> remaining = new ArrayDeque<>(List.of(steps));
        group.onProposal = proposer -> {
            try {
                if (proposer == member && !remaining.isEmpty())
                    remaining.remove().run();
            } catch (NamespaceException e) {
                throw new AssertionError(e);
            }
        };
    }
}
