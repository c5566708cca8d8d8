package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests replicas across servers and racks while clients write: a server is killed, and the master restores its replicas
 * automatically.
 */
@EnabledIfSystemProperty(
        named = "kelp.repair.load",
        matches = "true",
        disabledReason = "takes minutes; run testing/suite repair-under-load")
@ExtendWith(TestDirectories.class)
class RepairUnderLoadIT {
    private static final int CLIENTS = 6;
    private static final int CHANGES = 200;

    @Test
    void restoresReplicasAndRemovesSurplus(TestDirectory directory) throws Exception {
        try (HttpFiles http = new HttpFiles();
                VolumeCluster cluster = new VolumeCluster(directory, http)) {
            cluster.startMaster("-repairAfter=2s");
            for (String name : List.of("one", "two", "three")) cluster.startServer(name, "r1");
            cluster.startServer("four", "r2");
            // A new cluster briefly has only one volume, which is not on every server.
            HttpFiles.Assignment place =
                    Await.value("a file id is assigned", VolumeCluster.TIMEOUT, () -> cluster.tryAssign("001"));
            VolumeCluster.Server dead = cluster.at(place.url());
            ReplicatedLoad load = new ReplicatedLoad(cluster, http, List.of("001", "010"));
            load.start(CLIENTS, Seed.announced("repair under load"));
            awaitMore(load);
            dead.process().kill();
            awaitMore(load);
            load.finish();
            assertThat(load.errors()).isEmpty();
            awaitTwoIdenticalReplicas(cluster, load, Set.of(dead.address()));
            assertEveryFileIsOnBothReplicas(http, cluster, load);

            dead.start();
            for (String volume : volumes(load)) {
                Await.until(
                        "the server keeps volume " + volume + " only if it holds one of the two replicas",
                        VolumeCluster.TIMEOUT,
                        () -> {
                            List<String> servers = cluster.locations(volume);
                            return servers.size() == 2
                                    && servers.contains(dead.address())
                                            == Files.exists(dead.data().resolve(volume + ".dat"));
                        });
            }
            awaitTwoIdenticalReplicas(cluster, load, Set.of());
            assertEveryFileIsOnBothReplicas(http, cluster, load);
            assertThat(http.get(cluster.master() + "/").text())
                    .contains("Replicated volumes")
                    .contains(" in sync");
        }
    }

    private static void awaitMore(ReplicatedLoad load) throws InterruptedException {
        long before = load.acknowledged();
        Await.until(
                CHANGES + " more changes are acknowledged",
                VolumeCluster.TIMEOUT,
                () -> load.acknowledged() >= before + CHANGES || !load.errors().isEmpty());
    }

    private static Set<String> volumes(ReplicatedLoad load) {
        return load.contents().keySet().stream()
                .map(file -> file.id().volume().toString())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Waits until every volume has two identical replicas.
     *
     * @param without servers that must not hold any of them
     */
    private static void awaitTwoIdenticalReplicas(VolumeCluster cluster, ReplicatedLoad load, Set<String> without)
            throws InterruptedException {
        for (String volume : volumes(load)) {
            Await.until("volume " + volume + " has two identical replicas", VolumeCluster.TIMEOUT, () -> {
                List<String> servers = cluster.locations(volume);
                return servers.size() == 2
                        && servers.stream().noneMatch(without::contains)
                        && VolumeFileRecords.live(cluster.at(servers.get(0)).data(), volume)
                                .equals(VolumeFileRecords.live(
                                        cluster.at(servers.get(1)).data(), volume));
            });
        }
    }

    private static void assertEveryFileIsOnBothReplicas(HttpFiles http, VolumeCluster cluster, ReplicatedLoad load)
            throws Exception {
        for (Map.Entry<HttpFiles.Assignment, Optional<byte[]>> file :
                load.contents().entrySet()) {
            for (String server : cluster.locations(file.getKey().id().volume())) {
                FullResponse response = http.get(server + "/" + file.getKey().id() + "?proxied=true");
                String what = file.getKey().id() + " on " + server;
                assertThat(response.status()).as(what).isEqualTo(file.getValue().isPresent() ? 200 : 404);
                if (file.getValue().isPresent())
                    assertThat(response.body())
                            .as(what)
                            .isEqualTo(file.getValue().get());
            }
        }
    }
}
