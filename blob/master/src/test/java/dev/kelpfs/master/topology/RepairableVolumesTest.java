package dev.kelpfs.master.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.plan.RepairPlanner;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Verifies that repair planning yields the same plan from the repairable subset as from all volumes. */
class RepairableVolumesTest {
    private static final int ROUNDS = 5;
    private static final int STEPS = 60;
    private static final int SERVERS = 7;
    private static final int VOLUMES = 12;
    private static final List<String> REPLICATIONS = List.of("000", "001", "010", "100", "011", "002");

    @Test
    void subsetPlanMatchesFullPlan() {
        int[] planned = new int[1];
        SeededRounds.run("RepairableVolumesTest", ROUNDS, seed -> planned[0] += run(seed.random()));
        assertThat(planned[0]).as("repairs were exercised").isGreaterThan(ROUNDS);
    }

    private static int run(RandomGenerator random) {
        Cluster cluster = new Cluster();
        Map<Integer, HeartbeatSession> streams = new HashMap<>();
        int planned = 0;
        for (int step = 0; step < STEPS; step++) {
            int server = random.nextInt(SERVERS);
            HeartbeatSession stream = streams.remove(server);
            if (stream != null && random.nextInt(3) == 0) {
                cluster.topology.streamEnded(stream);
            } else {
                // A reconnecting server may be in a different rack.
                HeartbeatSession next =
                        stream == null || random.nextInt(5) == 0 ? cluster.stream("s" + server) : stream;
                streams.put(server, next);
                cluster.topology.processHeartbeat(
                        next,
                        Cluster.heartbeat("s" + server, 8000 + server, volumes(random))
                                .setDataCenter("dc" + server % 2)
                                .setRack("r" + random.nextInt(2))
                                .build());
            }
            TopologyInfo some = cluster.topology.describeRepairable();
            TopologyInfo all = cluster.topology.describe(VolumeFilter.ALL);
            List<VolumeStep> plan = RepairPlanner.plan(ClusterView.of(all, ShardRatios.DEFAULT), _ -> true);
            assertThat(RepairPlanner.plan(ClusterView.of(some, ShardRatios.DEFAULT), _ -> true))
                    .isEqualTo(plan);
            planned += plan.size();
        }
        return planned;
    }

    private static VolumeInformationMessage[] volumes(RandomGenerator random) {
        Map<Integer, VolumeInformationMessage> volumes = new TreeMap<>();
        for (int id = 1; id <= VOLUMES; id++) {
            if (random.nextInt(3) > 0) continue;
            // Occasionally add a replica that conflicts with the others.
            String replication = REPLICATIONS.get((id + (random.nextInt(20) == 0 ? 1 : 0)) % REPLICATIONS.size());
            volumes.put(id, Cluster.volume(id, replication, 10));
        }
        return volumes.values().toArray(VolumeInformationMessage[]::new);
    }
}
