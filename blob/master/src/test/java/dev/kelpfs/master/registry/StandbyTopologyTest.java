package dev.kelpfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.consensus.state.LocalLog;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.LocationChange;
import dev.kelpfs.master.topology.TopologySettings;
import dev.kelpfs.master.topology.VolumeFilter;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.kelp.ReplicaName;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Verifies that a topology updated incrementally from the registry equals one built from scratch. */
class StandbyTopologyTest implements LiveTopology.Listener {
    private static final TopologySettings SETTINGS = new TopologySettings(1 << 30, 0.9, false);
    private static final int VOLUMES = 8;

    @Test
    void matchesRegistry() throws Exception {
        RandomGenerator random = Seed.announced("StandbyTopologyTest").random();
        try (LocalLog log = LocalLog.open(new MemoryDisk(), Path.of("/m"), Ticker.system(), "test")) {
            StandbyTopology standby = new StandbyTopology(log, SETTINGS, Ticker.system());
            for (int term = 0; term < 30; term++) {
                for (int change = random.nextInt(20); change > 0; change--) {
                    for (MasterCommand part : StateCommands.splitRegistryChange(change(random)))
                        log.propose(part).get();
                    if (random.nextBoolean()) standby.update();
                }
                LiveTopology followed = standby.take(this);
                LiveTopology rebuilt = new StandbyTopology(log, SETTINGS, Ticker.system()).take(this);
                assertThat(followed.describe(VolumeFilter.ALL)).isEqualTo(rebuilt.describe(VolumeFilter.ALL));
                assertThat(followed.layouts()).containsExactlyInAnyOrderElementsOf(rebuilt.layouts());
                for (int id = 1; id <= VOLUMES; id++) {
                    VolumeId volume = new VolumeId(id);
                    assertThat(followed.locate(volume)
                                    .map(found -> List.copyOf(found.locations()))
                                    .orElse(List.of()))
                            .containsExactlyInAnyOrderElementsOf(rebuilt.locate(volume)
                                    .map(found -> found.locations())
                                    .orElse(List.of()));
                }
            }
        }
    }

    private static ChangeRegistry change(RandomGenerator random) {
        String node = "n" + random.nextInt(3);
        int volume = 1 + random.nextInt(VOLUMES);
        ChangeRegistry.Builder change = ChangeRegistry.newBuilder();
        switch (random.nextInt(5)) {
            case 0 ->
                change.addNodes(RegisteredNode.newBuilder()
                        .setId(node)
                        .setAddress("10.0.0." + random.nextInt(1, 3) + node.charAt(1) + ":80")
                        .setGrpcPort(81)
                        .setPublicUrl(node)
                        .setDataCenter("dc")
                        .setRack("r")
                        .setUp(random.nextInt(4) > 0)
                        .setKelp(true));
            case 1 ->
                change.addRemovedReplicas(
                        ReplicaName.newBuilder().setNodeId(node).setVolumeId(volume));
            case 2 ->
                change.addShards(RegisteredShards.newBuilder()
                        .setNodeId(node)
                        .setVolumeId(100 + volume)
                        .setShardBits(random.nextInt(4)));
            default ->
                change.addReplicas(RegisteredReplica.newBuilder()
                        .setNodeId(node)
                        .setVolumeId(volume)
                        .setCollection(volume > 4 ? "pictures" : "")
                        .setReplicaPlacement(volume % 2)
                        .setReadOnly(random.nextInt(4) == 0)
                        // A full volume stays closed for a while, so keep the set of full volumes constant.
                        .setFull(volume == VOLUMES));
        }
        return change.build();
    }

    @Override
    public void locationsChanged(LocationChange change) {}

    @Override
    public void registryDiffers(String nodeId) {}

    @Override
    public void serverJoined(String nodeId) {}
}
