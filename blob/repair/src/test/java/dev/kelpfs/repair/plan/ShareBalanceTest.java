package dev.kelpfs.repair.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShareBalanceTest {
    private static final int VOLUMES = 60;
    private static final long VOLUME_BYTES = 100;

    private final List<List<StorageServer>> holders = new ArrayList<>();

    private static StorageServer server(String address) {
        return new StorageServer(
                address,
                ServerAddress.parse(address),
                "dc",
                "rack",
                Map.of(DiskType.HDD, new StorageServer.Slots(1000, 0)));
    }

    private ClusterView view(List<StorageServer> servers) {
        List<ReplicatedVolume> volumes = new ArrayList<>();
        for (List<StorageServer> each : holders) {
            VolumeInformationMessage info = VolumeInformationMessage.newBuilder()
                    .setId(volumes.size() + 1)
                    .setSize(VOLUME_BYTES)
                    .setFileCount(1)
                    .setReplicaPlacement(ReplicaPlacement.parse("001").toByte())
                    .build();
            volumes.add(ReplicatedVolume.of(each.stream()
                    .map(server -> new VolumeReplica(server, DiskType.HDD, info))
                    .toList()));
        }
        return new ClusterView(servers, volumes);
    }

    /** Starts with all volumes on the first two servers, and returns each server's final number of replicas. */
    private List<Long> balance(long minBytes, Map<String, Long> diskBytes, String... addresses) {
        List<StorageServer> servers =
                List.of(addresses).stream().map(ShareBalanceTest::server).toList();
        for (int i = 0; i < VOLUMES; i++) holders.add(new ArrayList<>(servers.subList(0, 2)));
        for (int moves = 0; ; moves++) {
            Optional<VolumeStep.Move> move = ShareBalance.next(
                    view(servers), (server, _) -> diskBytes.getOrDefault(server.id(), 1L), minBytes, _ -> true);
            if (move.isEmpty()) break;
            assertThat(moves).as("moves").isLessThan(2 * VOLUMES);
            List<StorageServer> volume = holders.get(move.get().volume().id().bits() - 1);
            volume.set(volume.indexOf(move.get().source().server()), move.get().target());
        }
        return servers.stream()
                .map(server ->
                        holders.stream().filter(each -> each.contains(server)).count())
                .toList();
    }

    @Test
    void newServerReceivesItsShareWithinTheTolerance() {
        assertThat(balance(0, Map.of(), "a:1", "b:1", "c:1").getLast()).isBetween(36L, 40L);
    }

    @Test
    void shareFollowsTheSizeOfTheDisks() {
        assertThat(balance(0, Map.of("a:1", 2L, "b:1", 2L), "a:1", "b:1", "c:1").getLast())
                .isBetween(21L, 24L);
    }

    @Test
    void smallImbalanceIsLeftAlone() {
        assertThat(balance(VOLUMES * VOLUME_BYTES, Map.of(), "a:1", "b:1", "c:1"))
                .containsExactly(60L, 60L, 0L);
    }

    @Test
    void replicasNeverMoveOntoOneMachine() {
        assertThat(balance(0, Map.of(), "a:1", "b:1", "b:2", "b:3").getFirst()).isEqualTo(VOLUMES);
    }
}
