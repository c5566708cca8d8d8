package dev.kelpfs.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.ec.EncodingPlan;
import dev.kelpfs.repair.ec.FaultTolerance;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EncodingPlanTest {
    private static final VolumeId ONE = new VolumeId(1);

    /**
     * Plans the encoding for racks with the given server counts. The volume has one replica in the first rack and, if
     * replicated, one in the second.
     */
    private static EncodingPlan plan(String replication, ShardRatio ratio, int... serversInRacks) {
        List<StorageServer> servers = new ArrayList<>();
        List<VolumeReplica> replicas = new ArrayList<>();
        VolumeInformationMessage volume = VolumeInformationMessage.newBuilder()
                .setId(1)
                .setReplicaPlacement(ReplicaPlacement.parse(replication).toByte())
                .build();
        for (int rack = 0; rack < serversInRacks.length; rack++) {
            for (int i = 0; i < serversInRacks[rack]; i++) {
                ServerAddress address = new ServerAddress("10.0." + rack + "." + i, 8080, 18080);
                servers.add(new StorageServer(address.http(), address, "dc", "r" + rack, Map.of(), 0, 100));
                if (i == 0
                        && replicas.size() < ReplicaPlacement.parse(replication).replicaCount())
                    replicas.add(new VolumeReplica(servers.getLast(), DiskType.HDD, volume));
            }
        }
        return EncodingPlan.of(new ClusterView(servers, List.of(ReplicatedVolume.of(replicas))), ONE, ratio);
    }

    @Test
    void fiveServersTolerateOneFailure() {
        EncodingPlan plan = plan("000", ShardRatio.DEFAULT, 5);
        assertThat(plan.after()).isEqualTo(new FaultTolerance(1, 1, 0, 0));
        assertThat(plan.after().covers(plan.before())).isTrue();
        assertThat(plan)
                .hasToString("volume 1: 10+4 shards on 5 servers, encoded on 10.0.0.0:8080;"
                        + " shards tolerate the loss of any 1 server, replicas the loss of no server");
    }

    /** With three racks, one of them holds five shards, but only four may be lost. */
    @Test
    void rackFaultToleranceNeedsFourRacks() {
        EncodingPlan three = plan("010", ShardRatio.DEFAULT, 3, 3, 3);
        assertThat(three.before()).isEqualTo(new FaultTolerance(1, 1, 1, 0));
        assertThat(three.after().racks()).isZero();
        assertThat(three.after().covers(three.before())).isFalse();

        EncodingPlan four = plan("010", ShardRatio.DEFAULT, 2, 2, 2, 2);
        assertThat(four.after()).isEqualTo(new FaultTolerance(2, 2, 1, 0));
        assertThat(four.after().covers(four.before())).isTrue();
        // Three of the nine shards may be lost, and each rack holds three.
        assertThat(plan("010", new ShardRatio(6, 3), 3, 3, 3).after().racks()).isEqualTo(1);
    }
}
