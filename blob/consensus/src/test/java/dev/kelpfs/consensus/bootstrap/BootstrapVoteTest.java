package dev.kelpfs.consensus.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.consensus.bootstrap.BootstrapDecision.MasterStatus;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision.Step;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class BootstrapVoteTest {
    private static final Path DIRECTORY = Path.of("/mdir/m9333/kelp");
    private static final ServerAddress A = ServerAddress.parse("10.0.0.1:9333");
    private static final ServerAddress B = ServerAddress.parse("10.0.0.2:9333");
    private static final ServerAddress C = ServerAddress.parse("10.0.0.3:9333");
    /** Upper bound on the disk operations needed to replace a small file. */
    private static final int MAX_CALLS = 20;

    private final RandomGenerator random = Seed.announced("BootstrapVoteTest").random();
    private final MasterStatus founder =
            status(A, "a").with(Optional.of(new Endorsement(new MemberId(A, "a"), new UUID(1, 2))));
    private final MasterStatus withdrawn = status(A, "a");

    private static MasterStatus status(ServerAddress self, String incarnation) {
        return new MasterStatus(
                new MemberId(self, incarnation), List.of(A, B, C), Optional.empty(), "", 0, true, Optional.empty());
    }

    private BootstrapVote open(Disk disk) throws IOException {
        disk.createDirectories(DIRECTORY);
        StoredIdentity identity = StoredIdentity.open(disk, DIRECTORY, random);
        return new BootstrapVote(disk, DIRECTORY, identity, status(B, identity.incarnation()), random);
    }

    /** Returns a disk that holds B's identity and fails the operation with the given number. */
    private FaultyDisk failing(int number, boolean endorsed) throws IOException {
        MemoryDisk disk = new MemoryDisk();
        BootstrapVote before = open(disk);
        if (endorsed) before.handleStatus(founder);
        return new FaultyDisk(
                disk, call -> call.number() == number ? new Fault.Fail(new IOException("bad disk"), 7) : Fault.NONE);
    }

    @Test
    void endorsementsAreDurableBeforeTheyAreReported() throws Exception {
        int failures = 0;
        for (int number = 1; number <= MAX_CALLS; number++) {
            FaultyDisk disk = failing(number, false);
            BootstrapVote vote = open(disk);
            boolean failed = false;
            try {
                assertThat(vote.handleStatus(founder).endorsement()).isEqualTo(founder.endorsement());
            } catch (IOException e) {
                failed = true;
                failures++;
            }
            assertThat(vote.status().endorsement().isPresent())
                    .as("call %s", number)
                    .isEqualTo(!failed);
            if (failed) continue;
            assertThat(open(disk.afterPowerLoss(PowerLossChoices.random(random)))
                            .status()
                            .endorsement())
                    .isEqualTo(founder.endorsement());
        }
        assertThat(failures).as("failed calls").isBetween(1, MAX_CALLS - 1);
    }

    @Test
    void withdrawalsAreDurableBeforeTheyAreReported() throws Exception {
        int failures = 0;
        for (int number = 1; number <= MAX_CALLS; number++) {
            FaultyDisk disk = failing(number, true);
            BootstrapVote vote = open(disk);
            boolean failed = false;
            try {
                assertThat(vote.decide(vote.status(), Map.of(A, withdrawn)))
                        .isInstanceOf(Step.WithdrawEndorsement.class);
            } catch (IOException e) {
                failed = true;
                failures++;
            }
            assertThat(vote.status().endorsement().isPresent())
                    .as("call %s", number)
                    .isEqualTo(failed);
            if (failed) continue;
            assertThat(open(disk.afterPowerLoss(PowerLossChoices.random(random)))
                            .status()
                            .endorsement())
                    .isEmpty();
        }
        assertThat(failures).as("failed calls").isBetween(1, MAX_CALLS - 1);
    }

    @Test
    void responsesFromBeforeAnEndorsementAreIgnored() throws Exception {
        BootstrapVote vote = open(new MemoryDisk());
        MasterStatus before = vote.status();
        Map<ServerAddress, MasterStatus> responses = Map.of(C, status(C, "c"));
        assertThat(vote.handleStatus(founder).endorsement()).isEqualTo(founder.endorsement());
        assertThat(vote.decide(before, responses)).isInstanceOf(Step.Wait.class);
        assertThat(vote.status().endorsement()).isEqualTo(founder.endorsement());
    }

    @Test
    void clusterMemberNeverEndorses() throws Exception {
        MemoryDisk disk = new MemoryDisk();
        BootstrapVote vote = open(disk);
        assertThat(vote.decide(vote.status(), Map.of(C, status(C, "c")))).isEqualTo(new Step.Propose());
        MasterStatus proposing = vote.status();
        Endorsement own = proposing.endorsement().orElseThrow();
        assertThat(own.founder()).isEqualTo(proposing.self());
        assertThat(vote.decide(proposing, Map.of(C, status(C, "c").with(proposing.endorsement()))))
                .isInstanceOf(Step.CreateCluster.class);
        assertThat(vote.identity().cluster().orElseThrow().group()).isEqualTo(own.group());
        MasterStatus founded = vote.handleStatus(founder);
        assertThat(founded.endorsement()).isEmpty();
        assertThat(founded.cluster().orElseThrow().group())
                .as("the cluster replaces the endorsement atomically")
                .isEqualTo(own.group());
        assertThat(founded.cluster().orElseThrow().members()).contains(proposing.self());
        assertThat(Endorsement.read(disk, DIRECTORY)).isEmpty();

        // Simulate a crash before the endorsement was removed.
        own.write(disk, DIRECTORY);
        BootstrapVote again = open(disk);
        assertThat(again.status().endorsement()).isEmpty();
        assertThat(again.handleStatus(founder).endorsement()).isEmpty();
        assertThat(Endorsement.read(disk, DIRECTORY)).isEmpty();
    }
}
