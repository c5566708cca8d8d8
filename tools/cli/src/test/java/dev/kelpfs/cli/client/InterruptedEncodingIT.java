package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.client.FaultyCalls.CrashPoint;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.ec.ShardBalance;
import dev.kelpfs.repair.ec.ShardBalancing;
import dev.kelpfs.repair.ec.ShardPlacement;
import dev.kelpfs.repair.ec.ShardRebuild;
import dev.kelpfs.repair.ec.VolumeDecoding;
import dev.kelpfs.repair.ec.VolumeEncoding;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.volume.VolumeEcShardsCopyRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsDeleteRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsMountRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsUnmountRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests encoding, balancing, rebuilding and decoding a volume while the client or a server crashes at a chosen call.
 * All files must stay readable, deleted files must stay deleted, and a retry must complete the operation. A normal run
 * samples a few of the hundreds of cases; {@code -Dkelp.rounds=1000} runs them all.
 */
@ExtendWith(TestDirectories.class)
class InterruptedEncodingIT {
    private static final int SERVERS = 5;
    private static final int FILES = 12;
    private static final int LOST = 4;
    private static final int CASES = 2;
    private static final int NEVER = 0;

    private enum Operation {
        ENCODE,
        BALANCE,
        REBUILD,
        DECODE
    }

    private record Case(Operation operation, int call, CrashPoint crashPoint) {}

    /** An operation on a volume, run through the given context. */
    private interface Work {
        void run(EcContext context) throws StepFailedException, InterruptedException;
    }

    @Test
    void filesStayReadableAfterAnyCrash(TestDirectory directory) throws Exception {
        Seed seed = Seed.announced("InterruptedEncodingIT");
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            for (int i = 0; i < SERVERS; i++) cluster.startServer("v" + i, "rack");
            Scenario scenario = new Scenario(cluster, seed);
            Map<Operation, Integer> calls = scenario.run(new Case(Operation.ENCODE, NEVER, CrashPoint.CLIENT_BEFORE));
            List<Case> cases = new ArrayList<>();
            calls.forEach((operation, count) -> {
                for (int call = 1; call <= count; call++) {
                    for (CrashPoint crashPoint : CrashPoint.values()) cases.add(new Case(operation, call, crashPoint));
                }
            });
            assertThat(cases).hasSizeGreaterThan(100);
            Collections.shuffle(cases, new Random(seed.value()));
            long rounds = Long.getLong(SeededRounds.ROUNDS_PROPERTY, CASES);
            for (Case chosen : cases.stream().limit(rounds).toList()) {
                try {
                    scenario.run(chosen);
                } catch (Exception | AssertionError e) {
                    throw new AssertionError(chosen + " of seed " + seed + ": " + e.getMessage(), e);
                }
            }
        }
    }

    /** A volume that repeatedly is encoded, loses shards, and is rebuilt and decoded. */
    private static final class Scenario {
        private final InProcessCluster cluster;
        private final StoredFiles files;
        private final VolumeId id;
        private final Random random;
        private int next = FILES;

        Scenario(InProcessCluster cluster, Seed seed) throws Exception {
            this.cluster = cluster;
            this.files = StoredFiles.store(cluster, FILES, "001", "");
            this.id = VolumeId.parse(files.volume());
            this.random = new Random(seed.value());
        }

        private ClusterView view() {
            return ClusterView.of(cluster.topology(), ShardRatios.DEFAULT);
        }

        private String holder() {
            return view().replicas(id).getFirst().address().http();
        }

        private EcContext context(RpcChannels channels) {
            return new EcContext(channels, cluster.random(), this::view, () -> true, Ticker.system(), _ -> {});
        }

        /**
         * Runs one full cycle.
         *
         * @return the number of calls made by each operation
         */
        Map<Operation, Integer> run(Case chosen) throws Exception {
            Map<Operation, Integer> calls = new EnumMap<>(Operation.class);
            calls.put(Operation.ENCODE, interrupted(Operation.ENCODE, chosen, this::encode));
            complete("encoded", this::encode, () -> {
                VolumeShards ecVolume = view().ecVolumes().get(id);
                return ecVolume != null
                        && ecVolume.missing() == 0
                        && !view().plain().containsKey(id);
            });
            assertThat(files.onDisk("\\.dat")).isEmpty();
            balanceAndAssertNoDuplicates();

            if (chosen.call == NEVER) loseLockDuringMove();
            crowdShards();
            calls.put(Operation.BALANCE, interrupted(Operation.BALANCE, chosen, this::balance));
            balanceAndAssertNoDuplicates();
            files.awaitAsStored("once balanced");
            files.delete(cluster.servers().get(random.nextInt(SERVERS)).address(), files.first());

            loseShards();
            calls.put(Operation.REBUILD, interrupted(Operation.REBUILD, chosen, this::rebuild));
            complete("rebuilt", this::rebuild, () -> view().ecVolumes().get(id).missing() == 0);
            balanceAndAssertNoDuplicates();

            calls.put(Operation.DECODE, interrupted(Operation.DECODE, chosen, this::decode));
            complete(
                    "decoded",
                    this::decode,
                    () -> !view().ecVolumes().containsKey(id)
                            && view().plain().containsKey(id)
                            && files.onDisk("\\.ec.*").isEmpty());
            assertThat(files.onDisk("\\.dat")).hasSize(2);
            files.post(holder(), files.freshId(next++), new byte[] {1, (byte) next});
            return calls;
        }

        private void encode(EcContext context) throws StepFailedException, InterruptedException {
            new VolumeEncoding(context, id, ShardRatio.DEFAULT).run();
        }

        private void balance(EcContext context) throws StepFailedException, InterruptedException {
            Predicate<VolumeShards> selected = volume -> volume.id().equals(id);
            ShardBalancing balancing = new ShardBalancing(context);
            for (ShardBalance.Steps steps : ShardBalance.plan(balancing.mountLeftovers(view(), selected), selected))
                balancing.apply(steps);
        }

        private void rebuild(EcContext context) throws StepFailedException, InterruptedException {
            ClusterView now = view();
            new ShardRebuild(context).rebuild(now, now.ecVolumes().get(id));
        }

        private void decode(EcContext context) throws StepFailedException, InterruptedException {
            new VolumeDecoding(context).decode(id);
        }

        private int interrupted(Operation operation, Case chosen, Work work) throws Exception {
            int at = operation == chosen.operation ? chosen.call : NEVER;
            try (FaultyCalls calls = new FaultyCalls(cluster, at, chosen.crashPoint)) {
                try {
                    work.run(context(calls.channels()));
                } catch (StepFailedException expected) {
                    if (!calls.hasTriggered()) throw expected;
                }
                cluster.startStopped();
                if (calls.hasTriggered()) files.awaitAsStored("after " + chosen);
                return calls.count();
            }
        }

        private void complete(String what, Work work, Callable<Boolean> done) throws Exception {
            Await.until("the volume is " + what, Await.MAX_TIMEOUT, () -> {
                if (done.call()) return true;
                work.run(context(cluster.channels()));
                return done.call();
            });
            files.awaitAsStored("once " + what);
        }

        /**
         * Rebalances, which removes duplicate shards and spreads out crowded ones, and asserts that each shard exists
         * exactly once.
         */
        private void balanceAndAssertNoDuplicates() throws Exception {
            balance(context(cluster.channels()));
            assertThat(files.onDisk("\\.ec[0-9]+"))
                    .extracting(Path::getFileName)
                    .hasSize(ShardRatio.DEFAULT.total())
                    .doesNotHaveDuplicates();
            assertThat(view().ecVolumes().get(id).shards().values())
                    .allMatch(shards -> Integer.bitCount(shards) <= LOST);
        }

        /** Moves all shards of one server to another, leaving duplicates on both. */
        private void crowdShards() throws Exception {
            Map<ServerAddress, Integer> shards = view().ecVolumes().get(id).shards();
            List<ServerAddress> holders = new ArrayList<>(shards.keySet());
            Collections.shuffle(holders, random);
            ServerAddress from = holders.getFirst();
            ServerAddress to = holders.getLast();
            List<Integer> moved = IntStream.range(0, ShardRatio.DEFAULT.total())
                    .filter(shard -> (shards.get(from) >> shard & 1) == 1)
                    .boxed()
                    .toList();
            VolumeServerGrpc.VolumeServerBlockingStub stub =
                    VolumeServerGrpc.newBlockingStub(cluster.channels().to(to));
            stub.volumeEcShardsCopy(VolumeEcShardsCopyRequest.newBuilder()
                    .setVolumeId(id.bits())
                    .addAllShardIds(moved)
                    .setSourceDataNode(from.toString())
                    .build());
            stub.volumeEcShardsMount(VolumeEcShardsMountRequest.newBuilder()
                    .setVolumeId(id.bits())
                    .addAllShardIds(moved)
                    .build());
            removeShards(from, moved.subList(1, moved.size()));
            Await.until("the master has the new shard locations", Await.MAX_TIMEOUT, () -> {
                Map<ServerAddress, Integer> now = view().ecVolumes().get(id).shards();
                return Integer.bitCount(now.get(from)) == 1
                        && Integer.bitCount(now.get(to)) == Integer.bitCount(shards.get(to)) + moved.size();
            });
        }

        /** The new lock holder may delete the shard's new copy, so the old one must be kept. */
        private void loseLockDuringMove() throws Exception {
            VolumeShards volume = view().ecVolumes().get(id);
            List<ServerAddress> holders = List.copyOf(volume.shards().keySet());
            int shard = Integer.numberOfTrailingZeros(volume.on(holders.getFirst()));
            ShardPlacement.Move move = new ShardPlacement.Move(shard, holders.getFirst(), holders.getLast());
            AtomicBoolean held = new AtomicBoolean(true);
            EcContext losing = new EcContext(
                    cluster.channels(),
                    cluster.random(),
                    this::view,
                    () -> held.getAndSet(false),
                    Ticker.system(),
                    _ -> {});
            assertThatThrownBy(() -> new ShardBalancing(losing)
                            .apply(new ShardBalance.Steps(volume, List.of(), Map.of(), List.of(move))))
                    .hasMessageContaining("admin lock lost");
            assertThat(files.onDisk("\\.ec[0-9]+")).hasSize(ShardRatio.DEFAULT.total() + 1);
            balanceAndAssertNoDuplicates();
        }

        private void loseShards() throws InterruptedException {
            List<Integer> shards = new ArrayList<>();
            for (int shard = 0; shard < ShardRatio.DEFAULT.total(); shard++) shards.add(shard);
            Collections.shuffle(shards, random);
            List<Integer> lost = shards.subList(0, LOST);
            for (ServerAddress server : view().ecVolumes().get(id).shards().keySet()) removeShards(server, lost);
            Await.until(
                    "the master detects the missing shards",
                    Await.MAX_TIMEOUT,
                    () -> Integer.bitCount(view().ecVolumes().get(id).missing()) == LOST);
        }

        private void removeShards(ServerAddress server, List<Integer> shards) {
            VolumeServerGrpc.VolumeServerBlockingStub stub =
                    VolumeServerGrpc.newBlockingStub(cluster.channels().to(server));
            stub.volumeEcShardsUnmount(VolumeEcShardsUnmountRequest.newBuilder()
                    .setVolumeId(id.bits())
                    .addAllShardIds(shards)
                    .build());
            stub.volumeEcShardsDelete(VolumeEcShardsDeleteRequest.newBuilder()
                    .setVolumeId(id.bits())
                    .addAllShardIds(shards)
                    .build());
        }
    }
}
