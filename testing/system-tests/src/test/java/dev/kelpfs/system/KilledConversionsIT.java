package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.FileId;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.volume.VolumeEcShardsDeleteRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsUnmountRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Kills the leader or a volume server with SIGKILL at each step of the conversions that the leader starts by itself. No
 * file may be lost or resurrected, and the conversion must be completed without an operator. A step is a call that changes
 * a volume server; the leader makes its calls through a {@link CallRelay}, which counts them.
 *
 * <p>The cases are ordered in passes, each of which has every step once. {@code -Dkelp.rounds=1000} runs them all, and
 * {@code -Dkelp.round} is the number of the first. {@code -Dkelp.steps} takes the counts that an earlier run has printed,
 * to continue its order, such as {@code 22,36,13,4}; a count of 0 skips that conversion.
 */
@Tag("heavy")
@ExtendWith(TestDirectories.class)
class KilledConversionsIT {
    private static final int CASES = 4;
    private static final int SMALL_FILES = 3;
    private static final int SMALL_BYTES = 10_000;

    /** Each of the two large files nearly fills a row of 2+1 shards, which then take less space than two replicas. */
    private static final int LARGE_BYTES = 2_000_000;

    private static final int MAX_KILL_DELAY_MILLIS = 40;

    /** Only the master resolves the volume servers' host name to this address. */
    private static final String RELAY_HOST = "127.0.0.2";

    private static final Pattern STEP =
            Pattern.compile("Encode|Decode|Freeze|Volume(Mark.*|Copy|Delete|Mount|TailReceiver|EcShards(?!Info).*)");

    private enum Conversion {
        ENCODE,
        /** Decodes and encodes, as do a change of ratio and the restoration of redundancy. */
        VACUUM,
        REBUILD,
        /** Rebalances unreplicated volumes. */
        MOVE
    }

    /** Who is killed: a seeded moment after the request is sent, or once it has been processed, before its response. */
    private enum Kill {
        LEADER_DURING,
        LEADER_AFTER,
        SERVER_DURING,
        SERVER_AFTER
    }

    /** A step of 0 kills nothing. */
    private record Case(Conversion conversion, int step, Kill kill, int delayMillis) {}

    /** The case that is running. */
    private record Trap(Case chosen, AtomicInteger steps, CompletableFuture<Victim> sprung) {}

    private record Victim(Optional<VolumeCluster.Server> server, String method) {}

    private final HttpFiles http = new HttpFiles();
    private final List<VolumeCluster.Server> servers = new ArrayList<>();
    private final List<CallRelay> relays = new ArrayList<>();
    private final Map<FileId, byte[]> live = new LinkedHashMap<>();
    private final List<FileId> large = new ArrayList<>();
    private final List<FileId> deleted = new ArrayList<>();
    private VolumeCluster cluster;
    private String collection;
    private int collections;
    private volatile Optional<Trap> trap = Optional.empty();

    @AfterEach
    void stop() {
        if (cluster != null) cluster.close();
        relays.forEach(CallRelay::close);
        http.close();
    }

    @Test
    void noFileIsLostOrResurrected(TestDirectory directory) throws Exception {
        Seed seed = Seed.announced("KilledConversionsIT");
        start(directory);
        Map<Conversion, Integer> steps = new EnumMap<>(Conversion.class);
        String[] given = System.getProperty("kelp.steps", "").split(",");
        for (Conversion conversion : Conversion.values()) {
            steps.put(
                    conversion,
                    given.length > 1
                            ? Integer.parseInt(given[conversion.ordinal()])
                            : run(new Case(conversion, 0, Kill.LEADER_AFTER, 0))
                                    .steps
                                    .get());
        }
        if (given.length == 1)
            assertThat(steps).allSatisfy((_, count) -> assertThat(count).isGreaterThan(2));
        List<Case> cases = cases(steps, new Random(seed.value()));
        System.out.println(cases.size() + " cases; steps: " + steps);

        int first = Integer.getInteger(SeededRounds.ROUND_PROPERTY, 0);
        int end = Math.min(cases.size(), first + Integer.getInteger(SeededRounds.ROUNDS_PROPERTY, CASES));
        int kills = 0;
        for (int round = first; round < end; round++) {
            Case chosen = cases.get(round);
            try {
                Victim victim = run(chosen).sprung.getNow(null);
                if (victim != null) kills++;
                System.out.println("round " + round + " passed: " + chosen + " at "
                        + (victim == null ? "no call" : victim.method));
            } catch (Exception | AssertionError e) {
                throw new AssertionError(
                        "round " + round + " of seed " + seed + ", " + chosen + ": " + e.getMessage() + "\n"
                                + files(".*") + "\n"
                                + cluster.masterProcess().log().tail(),
                        e);
            }
        }
        // The placement, and with it the number of steps, varies a little.
        assertThat(kills).as("cases that reached their step").isGreaterThanOrEqualTo((end - first) / 2);
    }

    private static List<Case> cases(Map<Conversion, Integer> steps, Random random) {
        List<Case> pass = new ArrayList<>();
        Kill[] kills = Kill.values();
        steps.forEach((conversion, count) -> {
            for (int step = 1; step <= count; step++)
                pass.add(new Case(conversion, step, kills[random.nextInt(kills.length)], 0));
        });
        Collections.shuffle(pass, random);
        List<Case> cases = new ArrayList<>();
        for (int turn = 0; turn < kills.length; turn++) {
            for (Case each : pass) {
                Kill kill = kills[(each.kill.ordinal() + turn) % kills.length];
                cases.add(new Case(each.conversion, each.step, kill, random.nextInt(MAX_KILL_DELAY_MILLIS)));
            }
        }
        return cases;
    }

    private void start(TestDirectory directory) throws Exception {
        cluster = new VolumeCluster(directory, http);
        cluster.resolveServersWith(Files.writeString(directory.resolve("hosts"), RELAY_HOST + " localhost\n"));
        startMaster();
        for (int i = 0; i < 3; i++) {
            VolumeCluster.Server server = cluster.startServer("v" + i, "rack");
            servers.add(server);
            relays.add(new CallRelay(
                    new InetSocketAddress(RELAY_HOST, server.grpcPort()),
                    new InetSocketAddress("127.0.0.1", server.grpcPort()),
                    (method, call) -> intercept(server, method, call)));
        }
    }

    private void startMaster() throws InterruptedException {
        cluster.startMaster("-encodeQuietFor=1s", "-encodeMinSizeMB=1", "-repairAfter=2s", "-rebalanceMinMB=1");
    }

    private boolean intercept(VolumeCluster.Server server, String method, Runnable call) {
        Trap current = trap.orElse(null);
        if (current == null
                || !STEP.matcher(method).matches()
                || current.steps.incrementAndGet() != current.chosen.step) {
            call.run();
            return true;
        }
        Kill kill = current.chosen.kill;
        boolean killsServer = kill == Kill.SERVER_DURING || kill == Kill.SERVER_AFTER;
        Runnable killer = () -> {
            try {
                (killsServer ? server.process() : cluster.masterProcess()).kill();
                current.sprung.complete(new Victim(Optional.of(server).filter(_ -> killsServer), method));
            } catch (InterruptedException | RuntimeException e) {
                current.sprung.completeExceptionally(e);
            }
        };
        if (kill == Kill.LEADER_DURING || kill == Kill.SERVER_DURING) {
            CompletableFuture.delayedExecutor(current.chosen.delayMillis, TimeUnit.MILLISECONDS)
                    .execute(killer);
            call.run();
        } else {
            call.run();
            killer.run();
        }
        current.sprung.join();
        return false;
    }

    private Trap run(Case chosen) throws Exception {
        collection = "c" + collections++;
        live.clear();
        large.clear();
        deleted.clear();
        Callable<Boolean> isDone = prepare(chosen.conversion);
        Trap current = new Trap(chosen, new AtomicInteger(), new CompletableFuture<>());
        trap = Optional.of(current);
        pause(false);
        Await.until("the step is reached", Await.MAX_TIMEOUT, () -> current.sprung.isDone() || isDone.call());
        trap = Optional.empty();
        if (chosen.step > 0 && current.steps.get() >= chosen.step) {
            Optional<VolumeCluster.Server> victim = current.sprung.join().server;
            tryToDelete(victim);
            if (victim.isPresent()) victim.get().start();
            else startMaster();

            assertAsStored("after the restart");

            if (victim.isPresent()) {
                // A leader waits ten minutes before it repeats a task that has failed; its successor does not.
                cluster.masterProcess().kill();
                startMaster();
            }
            Await.until("the conversion is completed", Await.MAX_TIMEOUT, isDone);
        }
        assertAsStored("in the end");
        pause(true);
        for (FileId id : large)
            if (live.containsKey(id))
                Await.until(id + " can be deleted", Await.MAX_TIMEOUT, () -> delete(servers.getFirst(), id));
        Await.until("the collection is deleted", Await.MAX_TIMEOUT, () -> {
            http.send(http.request(cluster.master() + "/col/delete?collection=" + collection)
                    .POST(BodyPublishers.noBody()));
            return files("dat|ec[0-9]+").isEmpty();
        });
        return current;
    }

    /** Gives the paused leader a reason for the conversion, and returns how to tell that it is complete. */
    private Callable<Boolean> prepare(Conversion conversion) throws Exception {
        pause(true);
        if (conversion == Conversion.MOVE) {
            store(
                    "&replication=000&writableVolumeCount=2&dataNode="
                            + servers.getFirst().address(),
                    2);
            return this::areLargeFilesApart;
        }
        store("&replication=001&writableVolumeCount=1", 1);
        if (conversion == Conversion.ENCODE) return () -> isEncoded(2);
        pause(false);
        Await.until("the volume is encoded", Await.MAX_TIMEOUT, () -> isEncoded(2));
        pause(true);
        if (conversion == Conversion.REBUILD) {
            loseShard();
            return () -> isEncoded(2);
        }
        FileId garbage = large.getFirst();
        Await.until(garbage + " is deleted", Await.MAX_TIMEOUT, () -> delete(servers.getFirst(), garbage));
        live.remove(garbage);
        deleted.add(garbage);
        return () -> isEncoded(1);
    }

    /** Stores the small files, and the large ones in one volume or in two. */
    private void store(String placement, int volumes) throws Exception {
        for (int i = 0; i < SMALL_FILES; i++) store(placement, SMALL_BYTES, _ -> true);
        FileId first = store(placement, LARGE_BYTES, _ -> true);
        large.add(first);
        large.add(store(placement, LARGE_BYTES, id -> id.volume().equals(first.volume()) == (volumes == 1)));
    }

    private FileId store(String placement, int bytes, Predicate<FileId> isWanted) throws Exception {
        byte[] content = new Seed(collections).derive(live.size()).bytes(bytes);
        FileId id = Await.value("a file is stored", Await.MAX_TIMEOUT, () -> {
            HttpFiles.Assignment assigned = http.tryAssign(cluster.master(), "?collection=" + collection + placement)
                    .orElseThrow();
            if (!isWanted.test(assigned.id())) return Optional.empty();
            FullResponse stored = http.post(assigned.url() + "/" + assigned.id(), "application/octet-stream", content);
            return Optional.of(assigned.id()).filter(_ -> stored.status() == 201);
        });
        live.put(id, content);
        return id;
    }

    /** Returns whether the volume has only its 2+1 shards, one on each server, with this many rows at most. */
    private boolean isEncoded(int rows) throws Exception {
        List<File> shards = files("ec[0-9]+");
        long maxBytes = (long) rows << 20;
        // The master replaces the encoded volume with new, empty ones.
        String volume = "_" + live.keySet().iterator().next().volume() + ".dat";
        return files("dat").stream().noneMatch(file -> file.getName().endsWith(volume))
                && shards.size() == 3
                && shards.stream().map(File::getName).distinct().count() == 3
                && shards.stream().map(File::getParent).distinct().count() == 3
                && shards.stream().allMatch(shard -> shard.length() <= maxBytes)
                && cluster.locations(live.keySet().iterator().next().volume()).size() == 3;
    }

    /** Returns whether the volumes of the two large files each have one replica, on different servers. */
    private boolean areLargeFilesApart() {
        List<File> replicas = files("dat").stream()
                .filter(file -> large.stream().anyMatch(id -> file.getName().endsWith("_" + id.volume() + ".dat")))
                .toList();
        return replicas.size() == 2
                && !replicas.getFirst().getParent().equals(replicas.getLast().getParent());
    }

    private void loseShard() {
        File shard = files("ec00").getFirst();
        int volume = live.keySet().iterator().next().volume().bits();
        VolumeCluster.Server holder = servers.stream()
                .filter(server -> shard.toPath().startsWith(server.data()))
                .findAny()
                .orElseThrow();
        call(holder.grpcPort(), channel -> {
            var stub = VolumeServerGrpc.newBlockingStub(channel);
            stub.volumeEcShardsUnmount(VolumeEcShardsUnmountRequest.newBuilder()
                    .setVolumeId(volume)
                    .addShardIds(0)
                    .build());
            stub.volumeEcShardsDelete(VolumeEcShardsDeleteRequest.newBuilder()
                    .setVolumeId(volume)
                    .setCollection(collection)
                    .addShardIds(0)
                    .build());
        });
    }

    /** Deletes a file while the victim is down. If that fails, the file may or may not exist. */
    private void tryToDelete(Optional<VolumeCluster.Server> victim) throws InterruptedException {
        FileId id = live.keySet().iterator().next();
        live.remove(id);
        VolumeCluster.Server running = servers.get(victim.equals(Optional.of(servers.getFirst())) ? 1 : 0);
        try {
            if (http.delete(running.address() + "/" + id).status() == 202) deleted.add(id);
        } catch (IOException e) {
            System.out.println("the deletion of " + id + " got no response: " + e);
        }
    }

    /** A 404 is the response to a retry. */
    private boolean delete(VolumeCluster.Server server, FileId id) throws IOException, InterruptedException {
        FullResponse response = http.delete(server.address() + "/" + id);
        if (response.status() != 202 && response.status() != 404) throw new IOException(response.toString());
        return true;
    }

    /** A file may be unavailable for a while, but a live one is never missing and a deleted one never returned. */
    private void assertAsStored(String when) throws InterruptedException {
        for (VolumeCluster.Server server : servers) {
            for (Map.Entry<FileId, byte[]> file : live.entrySet()) {
                FullResponse response = read(server, file.getKey());
                assertThat(response.status())
                        .as(
                                "%s on %s %s: %s",
                                file.getKey(), server.address(), when, response.status() == 200 ? "" : response.text())
                        .isEqualTo(200);
                assertThat(Arrays.equals(response.body(), file.getValue()))
                        .as("content of %s %s", file.getKey(), when)
                        .isTrue();
            }
            for (FileId id : deleted)
                assertThat(read(server, id).status())
                        .as("deleted %s on %s %s", id, server.address(), when)
                        .isEqualTo(404);
        }
    }

    private FullResponse read(VolumeCluster.Server server, FileId id) throws InterruptedException {
        return Await.value(id + " gets a response from " + server.address(), Await.MAX_TIMEOUT, () -> {
            FullResponse response = http.get(server.address() + "/" + id);
            if (response.status() >= 500) throw new IOException(response.toString());
            return Optional.of(response);
        });
    }

    /** Returns the collection's files with a matching extension. */
    private List<File> files(String extension) {
        return servers.stream()
                .flatMap(server ->
                        Stream.of(Objects.requireNonNull(server.data().toFile().listFiles())))
                .filter(file -> file.getName().matches(collection + "_[0-9]+\\.(" + extension + ")"))
                .toList();
    }

    private void pause(boolean isPaused) throws InterruptedException {
        ChangeRepairsRequest request =
                ChangeRepairsRequest.newBuilder().setPaused(isPaused).build();
        Await.until("the leader accepts the change", Await.MAX_TIMEOUT, () -> {
            call(
                    cluster.masterGrpcPort(),
                    channel -> MastersGrpc.newBlockingStub(channel).changeRepairs(request));
            return true;
        });
    }

    private static void call(int port, Consumer<Channel> calls) {
        ManagedChannel channel = ManagedChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .build();
        try {
            calls.accept(channel);
        } finally {
            channel.shutdownNow();
        }
    }
}
