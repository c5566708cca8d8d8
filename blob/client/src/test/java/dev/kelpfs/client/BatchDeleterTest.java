package dev.kelpfs.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.FileId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BatchDeleterTest {
    private FakeCluster cluster;
    private KelpClient client;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(2);
        client = KelpClient.connect(ClientOptions.of(cluster.masterAddress()).withChunksOf(10));
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void deletesEveryReplicaAndReportsEachOutcome() throws IOException {
        FileId small = client.put(NewFile.of(new byte[5]), Placement.DEFAULT).id();
        FileId large = client.put(NewFile.of(new byte[25]), Placement.DEFAULT).id();
        FileId missing = FileId.parse("3,ff637037d6");
        FileId unknownVolume = FileId.parse("77,ff637037d6");
        FileId failing = FileId.parse("3,0100000bad");
        cluster.files.put("/" + failing, new FakeCluster.StoredForm("", new byte[1], "", java.util.Map.of()));

        List<DeleteOutcome> outcomes = client.deleteAll(List.of(small, missing, large, unknownVolume, failing, small));

        assertThat(outcomes).hasSize(5);
        assertThat(outcomes.subList(0, 4))
                .containsExactly(
                        new DeleteOutcome.Deleted(small),
                        new DeleteOutcome.Missing(missing),
                        new DeleteOutcome.Deleted(large),
                        new DeleteOutcome.Missing(unknownVolume));
        assertThat(outcomes.get(4))
                .isInstanceOfSatisfying(
                        DeleteOutcome.Failed.class,
                        failed -> assertThat(failed.reason()).contains("returned 500: injected failure"));
        assertThat(cluster.batchDeleted)
                .containsExactlyInAnyOrder(
                        small + " at " + cluster.server(0).url(),
                        small + " at " + cluster.server(1).url());
        assertThat(cluster.requests)
                .as("a chunked file is deleted over HTTP by its server")
                .contains("DELETE /" + large);
    }

    @Test
    void splitsLargeBatches() throws IOException {
        List<FileId> ids = new ArrayList<>();
        for (int i = 1; i <= 2500; i++) ids.add(FileId.parse("3,%08x637037d6".formatted(i)));

        assertThat(client.deleteAll(ids)).hasSize(2500).allMatch(DeleteOutcome.Missing.class::isInstance);
        assertThat(cluster.requests.stream().filter("BatchDelete of 1000"::equals))
                .hasSize(4);
        assertThat(cluster.master.lookups)
                .as("one lookup for all files in a volume")
                .hasValue(1);
    }

    @Test
    void failsFilesOnOfflineServer() throws IOException {
        FileId id = client.put(NewFile.of(new byte[5]), Placement.DEFAULT).id();
        cluster.server(1).stop();

        assertThat(client.deleteAll(List.of(id)))
                .singleElement()
                .isInstanceOfSatisfying(
                        DeleteOutcome.Failed.class,
                        failed -> assertThat(failed.reason())
                                .contains(cluster.server(1).url()));
    }

    @Test
    void offlineVolumeIsNotReportedAsMissing() throws IOException {
        FileId offline = FileId.parse("5,01637037d6");
        assertThat(client.deleteAll(List.of(offline)))
                .singleElement()
                .isInstanceOfSatisfying(
                        DeleteOutcome.Failed.class,
                        failed -> assertThat(failed.reason())
                                .contains("volume id 5 is only on disconnected servers (10.0.0.9:8080)"));
        assertThatThrownBy(() -> client.delete(offline))
                .isInstanceOf(KelpException.class)
                .hasMessageContaining("only on disconnected servers");
        assertThatThrownBy(() -> client.info(offline))
                .isInstanceOf(KelpException.class)
                .hasMessageContaining("only on disconnected servers");
    }
}
