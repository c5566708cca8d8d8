package dev.kelpfs.repair.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ReplicaPlacement;
import org.junit.jupiter.api.Test;

class PlacementFitTest {
    @Test
    void sameRackReplicasUseDistinctServers() {
        assertThat(fits("001", "1.1.a", "1.1.b")).isTrue();
        assertThat(fits("001", "1.1.a", "1.1.a")).isFalse();
        assertThat(fits("001", "1.1.a", "1.2.b")).isFalse();
        assertThat(fits("001", "1.1.a", "1.1.b", "1.1.c")).isFalse();
    }

    @Test
    void otherRacksHoldOneReplicaEach() {
        assertThat(fits("010", "1.1.a", "1.2.b")).isTrue();
        assertThat(fits("010", "1.1.a", "1.1.b")).isFalse();
        assertThat(fits("020", "1.1.a", "1.2.b", "1.3.c")).isTrue();
        assertThat(fits("020", "1.1.a", "1.2.b", "1.2.c")).isFalse();
        assertThat(fits("011", "1.1.a", "1.1.b", "1.2.c")).isTrue();
        assertThat(fits("011", "1.2.a", "1.1.b", "1.2.c")).isTrue();
        assertThat(fits("011", "1.1.a", "1.2.b", "1.3.c")).isFalse();
    }

    @Test
    void otherDataCentersHoldOneReplicaEach() {
        assertThat(fits("100", "1.1.a", "2.1.b")).isTrue();
        assertThat(fits("100", "1.1.a", "1.2.b")).isFalse();
        assertThat(fits("200", "1.1.a", "2.1.b", "3.1.c")).isTrue();
        assertThat(fits("110", "1.1.a", "1.2.b", "2.1.c")).isTrue();
        assertThat(fits("110", "1.1.a", "2.2.b", "2.1.c")).isTrue();
        assertThat(fits("110", "1.1.a", "1.1.b", "2.1.c")).isFalse();
        assertThat(fits("111", "1.1.a", "1.1.b", "1.2.c", "2.1.d")).isTrue();
        assertThat(fits("111", "1.1.a", "1.1.b", "2.2.c", "2.1.d")).isFalse();
    }

    @Test
    void partialPlacementsFit() {
        assertThat(fits("000")).isTrue();
        assertThat(fits("110", "1.1.a")).isTrue();
        assertThat(fits("110", "1.1.a", "2.1.b")).isTrue();
        assertThat(fits("002", "1.1.a", "1.1.b")).isTrue();
    }

    @Test
    void reportsClusterTooSmallForPlacement() {
        assertThat(shortfall("001", "1.1.a", "1.2.b"))
                .contains("replication 001 needs 1 racks", "2 servers in one of those racks");
        assertThat(shortfall("001", "1.1.a", "1.1.b")).isEmpty();
        assertThat(shortfall("100", "1.1.a", "1.2.b")).contains("needs 2 data centers, but the cluster has 1");
        assertThat(shortfall("010", "1.1.a", "2.2.b")).contains("needs 2 racks in one data center");
        assertThat(shortfall("110", "1.1.a", "1.2.b", "2.1.c")).isEmpty();
        assertThat(shortfall("000")).isNotEmpty();
    }

    private static String shortfall(String placement, String... places) {
        return PlacementFit.shortfall(ReplicaPlacement.parse(placement), Clusters.servers(places))
                .orElse("");
    }

    private static boolean fits(String placement, String... places) {
        return PlacementFit.fits(ReplicaPlacement.parse(placement), Clusters.servers(places));
    }
}
