package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.client.FaultyCalls.CrashPoint;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.ec.ReportedRatios;
import dev.kelpfs.repair.ec.ShardBalance;
import dev.kelpfs.repair.ec.ShardBalancing;
import dev.kelpfs.repair.ec.ShardPlacement;
import dev.kelpfs.repair.ec.VolumeDecoding;
import dev.kelpfs.repair.ec.VolumeEncoding;
import dev.kelpfs.repair.ec.VolumeRecoding;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests the conversion behind vacuum, a change of ratio and the restoration of redundancy, while the leader or a server
 * crashes at a chosen call. No file may be lost or resurrected. A normal run samples a few of the hundreds of cases;
 * {@code -Dkelp.rounds=1000} runs them all.
 */
@ExtendWith(TestDirectories.class)
class InterruptedVacuumIT {
    private static final int SERVERS = 5;
    private static final int CASES = 2;
    private static final int FILES = 24;
    private static final int SPARE_FILES = 80;

    /** Both tolerate more than two replicas, so even a small volume is encoded again. */
    private static final List<ShardRatio> RATIOS = List.of(new ShardRatio(2, 2), new ShardRatio(3, 2));

    private record Case(int call, CrashPoint crashPoint) {}

    private InProcessCluster cluster;
    private StoredFiles files;
    private VolumeId id;
    private final List<String> spare = new ArrayList<>();
    private int nextFile = FILES;

    @BeforeEach
    void store(TestDirectory directory) throws Exception {
        cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR);
        for (int i = 0; i < SERVERS; i++) cluster.startServer("v" + i, "rack");
        cluster.startStopped();
        files = StoredFiles.store(cluster, FILES, "001", "");
        id = VolumeId.parse(files.volume());
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void noFileIsLostOrResurrectedAfterAnyCrash() throws Exception {
        Seed seed = Seed.announced("InterruptedVacuumIT");
        int calls = run(new Case(0, CrashPoint.CLIENT_BEFORE));
        List<Case> cases = new ArrayList<>();
        for (int call = 1; call <= calls; call++) {
            for (CrashPoint crashPoint : CrashPoint.values()) cases.add(new Case(call, crashPoint));
        }
        assertThat(cases).hasSizeGreaterThan(100);
        Collections.shuffle(cases, new Random(seed.value()));
        for (Case chosen : cases.stream()
                .limit(Long.getLong(SeededRounds.ROUNDS_PROPERTY, CASES))
                .toList()) {
            try {
                run(chosen);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(chosen + " of seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    /** The conversion checks its lock before every step, which is when a file is deleted here. */
    @Test
    void readsAndDeletionsContinueAtEveryStep() throws Exception {
        encodeWithGarbage(SPARE_FILES);
        String kept = files.freshId(FILES - 1);
        List<Throwable> failures = new ArrayList<>();
        new VolumeRecoding(context(cluster.channels(), () -> {
                    try {
                        String unwanted = spare.removeLast();
                        files.deleteInBatch(unwanted);
                        for (InProcessCluster.Node server : cluster.servers()) {
                            assertThat(files.send("GET", server.address() + "/" + unwanted, new byte[0])
                                            .statusCode())
                                    .as("a deleted file on " + server.address())
                                    .isEqualTo(404);
                        }
                        String reader =
                                cluster.servers().get(spare.size() % SERVERS).address();
                        assertThat(files.send("GET", reader + "/" + kept, new byte[0])
                                        .body())
                                .isEqualTo(files.live().get(kept));
                    } catch (IOException | InterruptedException | AssertionError e) {
                        failures.add(e);
                    }
                    return true;
                }))
                .run(id, Optional.of(RATIOS.getLast()), false);

        if (!failures.isEmpty()) throw new AssertionError(failures.size() + " steps failed", failures.getFirst());
        assertThat(spare).hasSizeLessThan(SPARE_FILES - 10);
        assertThat(files.onDisk("\\.dat")).isEmpty();
        assertThat(files.onDisk("\\.ec[0-9]+")).hasSize(RATIOS.getLast().total());
        files.assertAsStored("after the vacuum");
    }

    @Test
    void convertsWithTheCallsOfSeaweedFsAlone() throws Exception {
        try (FaultyCalls calls = new FaultyCalls(cluster, 0, CrashPoint.CLIENT_BEFORE).withoutEncodings()) {
            EcContext context = context(calls.channels(), () -> true);
            assertThatThrownBy(() -> new VolumeEncoding(context, id, RATIOS.getFirst()).run())
                    .hasMessageContaining("is not a Kelp server");
            new VolumeEncoding(context, id, ShardRatio.DEFAULT).run();
            Await.until(
                    "the replicas are gone",
                    Await.MAX_TIMEOUT,
                    () -> !view().plain().containsKey(id));
            files.deleteInBatch(files.freshId(2));
            new VolumeDecoding(context).decode(id);
        }
        assertThat(files.onDisk("\\.ec.*")).isEmpty();
        assertThat(files.onDisk("\\.dat")).hasSize(1);
        files.awaitAsStored("decoded");
    }

    @Test
    void generationsAreNeverMixed() throws Exception {
        encodeWithGarbage(3);
        VolumeShards old = view().ecVolumes().get(id);
        InProcessCluster.Node stale = cluster.servers().stream()
                .filter(server -> (old.on(server.grpc()) & 1) != 0)
                .findAny()
                .orElseThrow();
        stale.stop();
        Await.until(
                "a shard is missing",
                Await.MAX_TIMEOUT,
                () -> view().ecVolumes().get(id).missing() != 0);
        files.deleteInBatch(spare.removeLast());
        new VolumeRecoding(context(cluster.channels(), () -> true)).run(id, Optional.of(old.ratio()), true);
        files.deleteInBatch(spare.removeLast());
        cluster.startStopped();
        Await.until(
                "the stale shard is reported",
                Await.MAX_TIMEOUT,
                () -> !view().ecVolumes().get(id).outdated().isEmpty());
        files.assertAsStored("with a stale shard");

        // A deposed leader continues with what it knew.
        VolumeShards current = view().ecVolumes().get(id);
        ServerAddress holder = current.serverWithMostShards(-1);
        assertThatThrownBy(() -> new ShardBalancing(context(cluster.channels(), () -> true))
                        .apply(new ShardBalance.Steps(
                                old, List.of(), Map.of(), List.of(new ShardPlacement.Move(0, stale.grpc(), holder)))))
                .hasMessageContaining("encoder run");
        assertThatThrownBy(() -> new VolumeDecoding(context(cluster.channels(), () -> true))
                        .decodeProtected(
                                view(), old, new ShardUsage(ReplicaPlacement.parse("001"), 1, 1, 1, true), false))
                .hasMessageContaining("encoder run");
        assertThat(view().ecVolumes().get(id)).isEqualTo(current);
        files.assertAsStored("after the deposed leader's calls");
    }

    /** Returns the number of calls made. */
    private int run(Case chosen) throws Exception {
        encodeWithGarbage(2);
        int count;
        try (FaultyCalls calls = new FaultyCalls(cluster, chosen.call, chosen.crashPoint)) {
            try {
                new VolumeRecoding(context(calls.channels(), () -> true)).run(id, Optional.of(RATIOS.getLast()), false);
            } catch (StepFailedException expected) {
                if (!calls.hasTriggered()) throw expected;
            }
            count = calls.count();
        }
        cluster.startStopped();
        files.awaitAsStored("after " + chosen);
        Await.until("a file is deleted", Await.MAX_TIMEOUT, () -> {
            try {
                files.deleteInBatch(spare.getLast());
                return true;
            } catch (AssertionError retried) {
                return false;
            }
        });
        Await.until("the volume has one form", Await.MAX_TIMEOUT, this::recover);
        files.awaitAsStored("once recovered");
        Await.until("the volume is decoded", Await.MAX_TIMEOUT, () -> {
            if (view().ecVolumes().containsKey(id))
                new VolumeDecoding(context(cluster.channels(), () -> true)).decode(id);
            return !view().ecVolumes().containsKey(id) && view().replicas(id).size() == 2;
        });
        ErasureCodingIT.shell(
                cluster,
                "lock; volume.mark -writable -volumeId=" + id + " -node="
                        + view().replicas(id).getFirst().address().http() + "; volume.mark -writable -volumeId=" + id
                        + " -node=" + view().replicas(id).getLast().address().http());
        return count;
    }

    /** Does what the next leader does, and returns whether there was nothing to do. */
    private boolean recover() throws Exception {
        ClusterView now = view();
        VolumeShards shards = now.ecVolumes().get(id);
        if (shards == null || !now.plain().containsKey(id))
            return shards == null ? now.replicas(id).size() == 2 : shards.missing() == 0;
        EcContext context = context(cluster.channels(), () -> true);
        VolumeDecoding decoding = new VolumeDecoding(context);
        if (shards.missing() == 0 && !decoding.isSuperseded(now, shards))
            new VolumeEncoding(context, id, shards.ratio()).run();
        else decoding.restoreReplicas(now, shards);
        return false;
    }

    /** Adds small files, encodes the volume, and deletes one of them. */
    private void encodeWithGarbage(int added) throws Exception {
        spare.clear();
        for (int i = 0; i < added; i++) {
            spare.add(files.freshId(nextFile++));
            files.post(view().replicas(id).getFirst().address().http(), spare.getLast(), new byte[] {1, (byte) i});
        }
        new VolumeEncoding(context(cluster.channels(), () -> true), id, RATIOS.getFirst()).run();
        Await.until(
                "the replicas are gone",
                Await.MAX_TIMEOUT,
                () -> !view().plain().containsKey(id));
        files.deleteInBatch(spare.removeFirst());
    }

    private ClusterView view() {
        return ClusterView.of(cluster.topology(), new ReportedRatios(cluster.channels()));
    }

    private EcContext context(RpcChannels channels, BooleanSupplier mayContinue) {
        return new EcContext(channels, cluster.random(), this::view, mayContinue, Ticker.system(), _ -> {});
    }
}
