package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.ForgetServerRequest;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.master.CollectionListRequest;
import dev.kelpfs.wire.master.LookupEcVolumeRequest;
import dev.kelpfs.wire.master.LookupEcVolumeResponse;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Verifies that masters replicate EC shard locations like those of regular volumes. */
@ExtendWith(TestDirectories.class)
class ErasureCodedVolumesIT {
    private static final String LOOKUP = "/dir/lookup?volumeId=7";

    /**
     * The volume servers never connect to the second leader, so all of its responses come from the replicated registry.
     */
    @Test
    void everyMasterLocatesShardsWithoutLeader(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory);
                FakeVolumeServer low = new FakeVolumeServer(masters.rpc, "low", "dc1", "r1", 20);
                FakeVolumeServer high = new FakeVolumeServer(masters.rpc, "high", "dc1", "r2", 20)) {
            low.addVolume(volume(5, "low"));
            low.addShards(7, "old", 0b1_1111);
            high.addVolume(volume(6, "high"));
            high.addShards(7, "old", 0b11_1111_1110_0000);
            for (int i = 0; i < 3; i++) masters.start(i, 0);
            masters.connectToLeader(low);
            int first = masters.connectToLeader(high);
            awaitCommitted("low", target -> masters.get(first, target));
            awaitCommitted("high", target -> masters.get(first, target));
            for (int i = 0; i < 3; i++) awaitAll(masters, i, low, high);

            masters.stop(first);
            int second = masters.leader();
            assertThat(findsAll(masters, second, low, high))
                    .as("the new leader")
                    .isTrue();
            LookupEcVolumeResponse shards = masters.grpc(second).lookupEcVolume(lookup(7));
            assertThat(shards.getShardIdLocations(4).getLocations(0).getUrl()).isEqualTo(low.url());
            assertThat(shards.getShardIdLocations(5).getLocations(0).getUrl()).isEqualTo(high.url());
            assertThat(shards.getShardIdLocations(14).getLocationsCount()).isZero();

            masters.stop(second);
            // No leader remains.
            awaitAll(masters, 3 - first - second, low, high);
        }
    }

    /** The fake server introduces itself as SeaweedFS does. */
    @Test
    void automaticEncodingStaysOffBesideASeaweedFsServer() throws Exception {
        try (MasterHarness harness = new MasterHarness()) {
            harness.masters()
                    .changeRepairs(ChangeRepairsRequest.newBuilder()
                            .setAutoEncodes(true)
                            .build());
            Await.until(
                    "automatic erasure coding is on",
                    Await.MAX_TIMEOUT,
                    () -> obstacle(harness).isEmpty());

            harness.connected("a", "r1", 10);
            Await.until(
                    "the server turns it off",
                    Await.MAX_TIMEOUT,
                    () -> obstacle(harness).equals("volume server a runs SeaweedFS"));
            harness.restart();
            Await.until(
                    "it stays off while the server is down",
                    Await.MAX_TIMEOUT,
                    () -> obstacle(harness).equals("volume server a runs SeaweedFS"));
        }
    }

    @Test
    void automaticEncodingIsOptInForAdoptedVolumes() throws Exception {
        try (MasterHarness harness = new MasterHarness()) {
            assertThat(obstacle(harness)).as("a new cluster").isEmpty();
            FakeVolumeServer server = harness.server("a", "dc1", "r1", 10);
            server.addVolume(volume(5, "a"));
            server.join(harness.address());
            Await.until(
                    "it is turned off",
                    Await.MAX_TIMEOUT,
                    () -> obstacle(harness).equals("it is not enabled for this cluster"));
        }
    }

    @Test
    void flagTurnsAutomaticEncodingOff() throws Exception {
        EncodingSettings off = new EncodingSettings(Map.of(), 95, Duration.ofHours(1), false, 0);
        try (MasterHarness harness =
                new MasterHarness(new MemoryDisk(), config -> config.with(MasterConfig.ENCODING, off))) {
            assertThat(obstacle(harness)).contains("-autoEncode=false");
        }
    }

    private static String obstacle(MasterHarness harness) {
        return harness.masters().health(HealthRequest.getDefaultInstance()).getAutoEncodingObstacle();
    }

    @Test
    void shardsAreLocatedRightAfterARestart() throws Exception {
        try (MasterHarness harness = new MasterHarness()) {
            FakeVolumeServer server = harness.server("a", "dc1", "r1", 10);
            server.addVolume(volume(5, "a"));
            server.addShards(7, "old", 0b11);
            server.join(harness.address());
            awaitCommitted("a", harness::get);
            harness.restart();
            assertThat(harness.get(LOOKUP).body()).contains(server.url());
        }
    }

    private static VolumeInformationMessage.Builder volume(int id, String collection) {
        return VolumeInformationMessage.newBuilder()
                .setId(id)
                .setCollection(collection)
                .setVersion(3);
    }

    @FunctionalInterface
    private interface HttpGetter {
        HttpResponse<String> get(String target) throws IOException, InterruptedException;
    }

    /** Waits until the volume is in the registry, which implies that the shards from the same heartbeat are too. */
    private static void awaitCommitted(String collection, HttpGetter master) throws InterruptedException {
        Await.until(
                "the registry has the volume of collection " + collection + " and its shards",
                ThreeMasters.LIMIT,
                () -> master.get("/dir/assign?collection=" + collection).statusCode() == 200);
    }

    private static void awaitAll(ThreeMasters masters, int master, FakeVolumeServer low, FakeVolumeServer high)
            throws Exception {
        Await.until(
                "master " + master + " finds all shards",
                ThreeMasters.LIMIT,
                () -> findsAll(masters, master, low, high));
    }

    private static boolean findsAll(ThreeMasters masters, int master, FakeVolumeServer low, FakeVolumeServer high)
            throws Exception {
        HttpResponse<String> response = masters.get(master, LOOKUP);
        return response.statusCode() == 200
                && response.body().contains(low.url())
                && response.body().contains(high.url());
    }

    @Test
    void removingSoleShardHolderRequiresForce() throws Exception {
        try (MasterHarness harness = new MasterHarness()) {
            FakeVolumeServer other = harness.server("other", "dc1", "r1", 10);
            other.addShards(7, "old", 0b0110);
            other.join(harness.address());
            String url;
            try (FakeVolumeServer server = new FakeVolumeServer(harness.rpc, "gone", "dc1", "r1", 10)) {
                url = server.url();
                server.addVolume(volume(5, "gone"));
                server.addShards(7, "old", 0b1011);
                server.addShards(8, "older", 0b1);
                server.join(harness.address());
                awaitCommitted("gone", harness::get);
            }
            Await.until(
                    "the server is marked down",
                    Await.MAX_TIMEOUT,
                    () -> harness.masters()
                                    .health(HealthRequest.getDefaultInstance())
                                    .getDownInAll()
                            == 1);
            assertThat(harness.get("/dir/lookup?volumeId=8").body())
                    .contains("volume id 8 is only on disconnected servers (gone)");
            assertThatThrownBy(() -> harness.grpc().lookupEcVolume(lookup(8)))
                    .hasMessageContaining("volume id 8 is only on disconnected servers (gone)");
            assertThat(harness.grpc()
                            .collectionList(CollectionListRequest.newBuilder()
                                    .setIncludeEcVolumes(true)
                                    .build())
                            .getCollectionsList())
                    .extracting(collection -> collection.getName())
                    .containsExactly("old", "older");
            assertThatThrownBy(() -> forget(harness, url, false))
                    .hasMessageContaining("has volumes 5, 7 (shards 0 3), 8 (shards 0) from");

            // The volumes are recreated on another server.
            other.addVolume(volume(5, "gone"));
            other.addShards(7, "old", 0b1111);
            other.addShards(8, "older", 0b1);
            other.join(harness.address());
            Await.until("the change is committed", Await.MAX_TIMEOUT, () -> {
                try {
                    return forget(harness, url, false) == 3;
                } catch (StatusRuntimeException e) {
                    return false;
                }
            });
            assertThat(harness.get("/dir/lookup?volumeId=8").body()).contains(other.url());
        }
    }

    private static LookupEcVolumeRequest lookup(int volumeId) {
        return LookupEcVolumeRequest.newBuilder().setVolumeId(volumeId).build();
    }

    private static int forget(MasterHarness harness, String server, boolean force) {
        return harness.masters()
                .forgetServer(ForgetServerRequest.newBuilder()
                        .setServer(server)
                        .setForce(force)
                        .build())
                .getVolumes();
    }
}
