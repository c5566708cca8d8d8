package dev.kelpfs.cli.durability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Durability;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.exchanges.RawHttpClient.RawResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * Records the changes that a stack acknowledges, captures its disk as a crash would leave it, and checks what a new
 * stack finds there. The first stack keeps running, so one run can capture several crashes. Each key must be changed by
 * one thread at a time.
 */
final class PowerLossRun implements AutoCloseable {
    /** The successive contents of a key, including the one being written. Empty means absent. */
    private static final class History {
        final List<Optional<ByteBuffer>> versions = new CopyOnWriteArrayList<>(List.of(Optional.empty()));
        volatile int acknowledged;
        volatile int durable;
    }

    /** A disk after a crash, and the contents that each key may have on it. */
    private record Crash(String name, MemoryDisk disk, Map<String, List<Optional<ByteBuffer>>> allowed) {}

    private final ClusterRuntime runtime;
    private final Durability durability;
    private final FaultyDisk disk = new FaultyDisk(new MemoryDisk(), this::onCall);
    /** The actions to run before each disk call. Guarded by the disk's lock. */
    private final Map<Integer, List<Runnable>> scheduled = new TreeMap<>();

    private volatile boolean failsDataSyncs;
    private final Map<String, History> histories = new ConcurrentHashMap<>();
    private final List<Crash> crashes = new CopyOnWriteArrayList<>();
    private final Stack stack;

    PowerLossRun(ClusterRuntime runtime, Stack.Layout layout, Durability durability, Ticker filerTicker)
            throws IOException {
        this.runtime = runtime;
        this.durability = durability;
        this.stack = new Stack(runtime, disk, layout, durability, List.of(), filerTicker);
    }

    Stack stack() {
        return stack;
    }

    private Fault onCall(DiskCall call) {
        List<Runnable> actions = scheduled.remove(call.number());
        if (actions != null) actions.forEach(Runnable::run);
        if (call.kind() == DiskCall.Kind.SYNC
                && failsDataSyncs
                && call.path().toString().endsWith(".dat"))
            return new Fault.Fail(new DeviceErrorException(call.path(), "sync"), 0);
        return Fault.NONE;
    }

    /** Makes all later syncs of volume data fail. */
    void failDataSyncs() {
        failsDataSyncs = true;
    }

    /** Runs an action just before the disk executes a later call. */
    void afterCalls(int calls, Runnable action) {
        synchronized (disk) {
            scheduled
                    .computeIfAbsent(disk.calls() + 1 + calls, _ -> new ArrayList<>())
                    .add(action);
        }
    }

    /** Runs the actions whose disk call has not happened. */
    void runScheduled() {
        synchronized (disk) {
            scheduled.values().forEach(actions -> actions.forEach(Runnable::run));
            scheduled.clear();
        }
    }

    /** A request that returns once it is acknowledged. */
    @FunctionalInterface
    interface Request {
        void send() throws IOException;
    }

    void put(Protocol protocol, String key, byte[] content) throws IOException {
        change(
                key,
                Optional.of(content),
                protocol == Protocol.FILER_WITH_FSYNC,
                () -> protocol.put(stack, key, content));
    }

    void deleteIfPresent(Protocol protocol, String key) throws IOException {
        if (history(key).versions.getLast().isPresent())
            change(key, Optional.empty(), false, () -> protocol.delete(stack, key));
    }

    void change(String key, Optional<byte[]> content, boolean isSynced, Request request) throws IOException {
        History history = history(key);
        history.versions.add(content.map(ByteBuffer::wrap));
        request.send();
        history.acknowledged = history.versions.size() - 1;
        if (isSynced || durability == Durability.DURABLE) history.durable = history.acknowledged;
    }

    private History history(String key) {
        return histories.computeIfAbsent(key, _ -> new History());
    }

    /** Captures a power loss, which must keep the changes that were acknowledged as durable. */
    void losePower(Function<FaultyDisk, MemoryDisk> loss) {
        capture("power loss", loss, history -> history.durable);
    }

    /** Captures a crash of all processes, which must keep all acknowledged changes. */
    void killProcesses() {
        capture("process crash", FaultyDisk::afterProcessDeath, history -> history.acknowledged);
    }

    private void capture(String name, Function<FaultyDisk, MemoryDisk> loss, Function<History, Integer> oldest) {
        synchronized (disk) {
            Map<String, List<Optional<ByteBuffer>>> allowed = new HashMap<>();
            histories.forEach((key, history) -> {
                int first = oldest.apply(history);
                List<Optional<ByteBuffer>> versions = new ArrayList<>(history.versions);
                allowed.put(key, versions.subList(first, versions.size()));
            });
            crashes.add(new Crash(name + " after disk call " + disk.calls(), loss.apply(disk), allowed));
        }
    }

    /** Stops the stack, then restarts and checks it after each captured crash. */
    void verify() throws IOException, InterruptedException {
        stack.close();
        // Gateways have no state on the disk, and start faster in the filer's process.
        Stack.Layout layout = stack.layout().withLocalGateways();
        for (Crash crash : crashes) {
            String context = durability + ", " + stack.layout() + ", " + crash.name();
            try (Stack restarted =
                    new Stack(runtime, crash.disk(), layout, durability, stack.storeWrites(), Ticker.system())) {
                awaitVolumeServers(restarted);
                for (var each : crash.allowed().entrySet())
                    verify(restarted, each.getKey(), each.getValue(), context + ", key " + each.getKey());
                Protocol.S3.put(restarted, "after", new byte[] {1});
            }
        }
    }

    private static void awaitVolumeServers(Stack stack) throws InterruptedException {
        Await.until("the volume servers have registered", Await.MAX_TIMEOUT, () -> {
            String topology = Protocol.send(stack.master(), "GET", "/dir/status", Protocol.NO_BODY)
                    .text();
            return stack.volumeServers().stream().allMatch(server -> topology.contains(server.http()));
        });
    }

    private static void verify(Stack stack, String key, List<Optional<ByteBuffer>> allowed, String context)
            throws IOException {
        // The read through the gateway covers only one replica, and succeeds on deleted data until it is vacuumed.
        for (FileId chunk : stack.chunks(key)) {
            for (ServerAddress replica : stack.volumeServers()) {
                assertThat(Protocol.send(replica, "GET", "/" + chunk, Protocol.NO_BODY)
                                .status())
                        .as("%s: status of chunk %s", context, chunk)
                        .isEqualTo(200);
            }
        }
        RawResponse response = Protocol.send(stack.s3(), "GET", "/data/" + key, Protocol.NO_BODY);
        assertThat(response.status()).as(context).isIn(200, 404);
        assertThat(response.status() == 404 ? Optional.empty() : Optional.of(ByteBuffer.wrap(response.body())))
                .as(context)
                .isIn(allowed);
    }

    @Override
    public void close() {
        stack.close();
    }
}
