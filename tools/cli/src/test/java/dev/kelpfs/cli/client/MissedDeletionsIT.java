package dev.kelpfs.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.client.InProcessCluster.Node;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.ec.ReportedRatios;
import dev.kelpfs.repair.ec.VolumeEncoding;
import dev.kelpfs.repair.ec.VolumeRecoding;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.StepRunner;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.volume.QueryRequest;
import dev.kelpfs.wire.volume.ReadAllNeedlesRequest;
import dev.kelpfs.wire.volume.VolumeEcBlobDeleteRequest;
import dev.kelpfs.wire.volume.VolumeNeedleStatusRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that a file stays deleted if a replica missed its deletion during a conversion or a move. */
@ExtendWith(TestDirectories.class)
class MissedDeletionsIT {
    private static final ShardRatio RATIO = new ShardRatio(2, 1);
    private static final int FILES = 3;

    private InProcessCluster cluster;
    private StoredFiles files;
    private VolumeId id;
    private String unwanted;

    @BeforeEach
    void start(TestDirectory directory) throws Exception {
        cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR);
        for (int i = 0; i < 4; i++) cluster.startServer("v" + i, "rack");
        cluster.startStopped();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void noReadPathServesAFileDeletedDuringAnEncoding() throws Exception {
        store("001");
        String manifest = files.freshId(FILES);
        byte[] content = files.live().get(unwanted);
        files.post(
                replica().address(),
                manifest + "?cm=true",
                "{\"size\":%d,\"chunks\":[{\"fid\":\"%s\",\"offset\":0,\"size\":%d}]}"
                        .formatted(content.length, unwanted, content.length)
                        .getBytes(UTF_8));
        files.live().remove(manifest);
        assertThat(files.send("GET", replica().address() + "/" + manifest, new byte[0])
                        .body())
                .isEqualTo(content);
        assertThatThrownBy(() -> new VolumeEncoding(context(() -> !hasAllShards()), id, RATIO).run())
                .isInstanceOf(StepFailedException.class);
        Node victim = replica();

        deleteWithout(victim);
        victim.start();

        assertStaysDeleted(victim);
        FileId file = FileId.parse(unwanted);
        assertThat(files.send("HEAD", victim.address() + "/" + unwanted, new byte[0])
                        .statusCode())
                .isEqualTo(404);
        assertThat(status(victim, manifest))
                .as("a manifest with the deleted chunk")
                .isEqualTo(500);
        assertThat(victim.inProcess().open(file, ExpectedChunk.UNKNOWN, 1)).isEmpty();
        var stub = VolumeServerGrpc.newBlockingStub(cluster.channels().to(victim.grpc()));
        assertThatThrownBy(() -> stub.volumeNeedleStatus(VolumeNeedleStatusRequest.newBuilder()
                        .setVolumeId(id.bits())
                        .setNeedleId(file.key().bits())
                        .build()))
                .hasMessageContaining("not found");
        QueryRequest.Builder query = QueryRequest.newBuilder().addFromFileIds(unwanted);
        query.getInputSerializationBuilder().getJsonInputBuilder();
        assertThatThrownBy(() -> stub.query(query.build()).hasNext()).hasMessageContaining("was not found");
        List<Long> keys = new ArrayList<>();
        stub.readAllNeedles(ReadAllNeedlesRequest.newBuilder()
                        .addVolumeIds(id.bits())
                        .build())
                .forEachRemaining(needle -> keys.add(needle.getNeedleId()));
        assertThat(keys).hasSize(FILES).doesNotContain(file.key().bits());
    }

    @Test
    void fileDeletedDuringADecodingStaysDeletedAsTheConversionProceeds() throws Exception {
        store("001");
        encode();
        assertThatThrownBy(
                        () -> new VolumeRecoding(context(() -> !view().plain().containsKey(id)))
                                .run(id, Optional.empty(), false))
                .isInstanceOf(StepFailedException.class);
        Node victim = replica();

        deleteWithout(victim);
        victim.start();
        assertStaysDeleted(victim);

        cluster.startStopped();
        stop(victim);
        // Other replicas replace the shards.
        new VolumeRecoding(context(() -> true)).run(id, Optional.empty(), true);
        victim.start();
        assertStaysDeleted(victim);

        cluster.startStopped();
        stop(victim);
        // The new shards lack the file.
        encode();
        victim.start();
        assertStaysDeleted(victim);
    }

    @Test
    void rollbackOfAnEncodingKeepsTheDeletionsOfItsShards() throws Exception {
        store("000");
        Node source = replica();
        AtomicBoolean hasFailed = new AtomicBoolean();
        BooleanSupplier failsOnce = () -> {
            Optional<ServerAddress> holder = Optional.ofNullable(
                            view().ecVolumes().get(id))
                    .stream()
                    .flatMap(volume -> volume.shards().keySet().stream())
                    .filter(server -> !server.http().equals(source.address()))
                    .findAny();
            if (holder.isEmpty() || hasFailed.getAndSet(true)) return true;
            VolumeServerGrpc.newBlockingStub(cluster.channels().to(holder.get()))
                    .volumeEcBlobDelete(VolumeEcBlobDeleteRequest.newBuilder()
                            .setVolumeId(id.bits())
                            .setFileKey(FileId.parse(unwanted).key().bits())
                            .build());
            return false;
        };

        assertThatThrownBy(() -> new VolumeEncoding(context(failsOnce), id, RATIO).run())
                .isInstanceOf(StepFailedException.class);

        assertThat(files.onDisk("\\.ec[0-9]+")).isEmpty();
        assertThat(status(source, unwanted)).isEqualTo(404);
    }

    @Test
    void rollbackOfAnEncodingIgnoresTheJournalOfAnEarlierRun() throws Exception {
        store("000");
        Node source = replica();
        Node other = cluster.servers().stream()
                .filter(server -> !server.equals(source))
                .findFirst()
                .orElseThrow();
        String storedAgain = files.freshId(1);
        Files.write(
                other.data().resolve(id + ".ecj"),
                ByteBuffer.allocate(Long.BYTES)
                        .putLong(FileId.parse(storedAgain).key().bits())
                        .array());
        AtomicInteger lockChecks = new AtomicInteger();

        // The second check precedes the removal of leftovers.
        assertThatThrownBy(() -> new VolumeEncoding(context(() -> lockChecks.incrementAndGet() != 2), id, RATIO).run())
                .isInstanceOf(StepFailedException.class);

        assertThat(status(source, storedAgain)).isEqualTo(200);
    }

    @Test
    void fileDeletedFromTheCopyOfAMoveStaysDeleted() throws Exception {
        store("000");
        Node source = replica();
        ReplicatedVolume before = view().volume(id).orElseThrow();
        StorageServer target = view().servers().stream()
                .filter(server -> !before.isOn(server))
                .findFirst()
                .orElseThrow();
        try (FaultyCalls calls = new FaultyCalls(cluster, 0, FaultyCalls.CrashPoint.CLIENT_BEFORE)
                .before("VolumeSyncStatus", () -> {
                    source.stop();
                    files.delete(target.address().http(), unwanted);
                    return null;
                })) {
            assertThatThrownBy(() -> new StepRunner(calls.channels(), cluster.random(), Ticker.system(), 0)
                            .run(
                                    new VolumeStep.Move(
                                            before, before.replicas().getFirst(), target, "test"),
                                    () -> true,
                                    _ -> {}))
                    .isInstanceOf(StepFailedException.class);
        }
        assertThat(files.deleted()).containsExactly(unwanted);
        Await.until(
                "only the copy is listed",
                Await.MAX_TIMEOUT,
                () -> view().replicas(id).size() == 1 && replica() != source);

        source.start();
        // An unmarked replica waits only a few seconds for a master, which a slow machine may exceed.
        Await.until("the source hides the file", Await.MAX_TIMEOUT, () -> status(source, unwanted) == 404);

        cluster.startStopped();
        ReplicatedVolume both = view().volume(id).orElseThrow();
        List<VolumeReplica> staleFirst = both.replicas().stream()
                .sorted(Comparator.comparing(replica -> replica.address().equals(target.address())))
                .toList();
        new StepRunner(cluster.channels(), cluster.random(), Ticker.system(), 0)
                .run(
                        new VolumeStep.Trim(both, staleFirst.getLast(), staleFirst.subList(0, 1), "test"),
                        () -> true,
                        _ -> {});
        files.awaitAsStored("once the copy is removed");
        assertThat(status(source, unwanted)).isEqualTo(404);
    }

    /** The server may be unable to tell for a while, but never returns the file. */
    private void assertStaysDeleted(Node server) throws Exception {
        Await.until("the file is reported as deleted", Await.MAX_TIMEOUT, () -> {
            int status = status(server, unwanted);
            assertThat(status).as("the deleted file").isIn(404, 503);
            return status == 404;
        });
        Await.until("another file is served", Await.MAX_TIMEOUT, () -> status(server, files.first()) == 200);
    }

    private int status(Node server, String file) throws IOException, InterruptedException {
        return files.send("GET", server.address() + "/" + file, new byte[0]).statusCode();
    }

    private void store(String replication) throws Exception {
        files = StoredFiles.store(cluster, FILES, replication, "");
        id = VolumeId.parse(files.volume());
        unwanted = files.freshId(1);
    }

    private void encode() throws Exception {
        new VolumeEncoding(context(() -> true), id, RATIO).run();
        Await.until(
                "the replicas are gone",
                Await.MAX_TIMEOUT,
                () -> !view().plain().containsKey(id));
    }

    private void deleteWithout(Node victim) throws Exception {
        stop(victim);
        files.deleteInBatch(unwanted);
    }

    private void stop(Node server) throws InterruptedException {
        server.stop();
        Await.until(
                "the master has dropped " + server.address(),
                Await.MAX_TIMEOUT,
                () -> view().servers().size() == cluster.servers().size() - 1);
    }

    private Node replica() {
        String address = view().replicas(id).getFirst().address().http();
        return cluster.servers().stream()
                .filter(server -> server.address().equals(address))
                .findAny()
                .orElseThrow();
    }

    private boolean hasAllShards() {
        VolumeShards shards = view().ecVolumes().get(id);
        return shards != null && shards.missing() == 0;
    }

    private ClusterView view() {
        return ClusterView.of(cluster.topology(), new ReportedRatios(cluster.channels()));
    }

    private EcContext context(BooleanSupplier mayContinue) {
        return new EcContext(cluster.channels(), cluster.random(), this::view, mayContinue, Ticker.system(), _ -> {});
    }
}
