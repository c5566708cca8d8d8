package dev.kelpfs.system;

import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests three masters and three volume servers under load, with network failures and restarts. All tests share one
 * cluster. The faults covered by {@link FailoverIT} and {@link MembershipIT} are not repeated; {@link FaultSoakIT} runs
 * all of them.
 */
@ExtendWith(TestDirectories.class)
class FaultsIT {
    private static ClusterUnderLoad cluster;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        cluster = ClusterUnderLoad.start(directory, Seed.announced("FaultsIT"));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (cluster != null) cluster.stopAndVerify();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {
                "LEADER_KILLED",
                "FOLLOWER_KILLED",
                "LEADER_PAUSED",
                "DIRECTORY_OF_A_MASTER_LOST",
                "ONE_WIPED_WHILE_ANOTHER_IS_DOWN",
                "ALL_MASTERS_REPLACED"
            })
    void clientsObserveNoViolations(Fault fault) throws Exception {
        fault.injectInto(cluster);
        cluster.assertNoViolations();
    }
}
