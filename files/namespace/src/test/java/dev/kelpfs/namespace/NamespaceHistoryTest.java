package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests linearizability. Several clients concurrently create, rename, delete, look up and list the same few names. The
 * results must match some sequential order in which each operation takes effect between its invocation and its
 * response.
 */
class NamespaceHistoryTest {
    private static final int CLIENTS = 4;
    private static final int OPERATIONS = 6;
    private static final int HISTORIES = 150;

    @Test
    void concurrentOperationsAreLinearizable() {
        SeededRounds.run("NamespaceHistoryTest", 2, seed -> {
            try (TestDirectory directory = TestDirectory.create("history");
                    EntryStore store = RocksDbStore.open(directory.resolve("names"));
                    Namespace namespace = Namespace.open(
                            store,
                            ChangeLog.open(store, InstantSource.system(), new Random(1)),
                            InstantSource.system(),
                            new BucketPaths(EntryPath.parse("/buckets")),
                            () -> PathRules.NONE);
                    ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
                for (int i = 0; i < HISTORIES; i++) {
                    List<OperationHistory.Call> history = history(namespace, threads, seed.derive(i), "/h" + i);
                    assertThat(OperationHistory.isLinearizable(history))
                            .as(seed + ", history " + i + ": " + history)
                            .isTrue();
                }
            }
        });
    }

    /**
     * Tests the checker itself: a read that returns a deleted file is invalid unless the delete was still in progress.
     */
    @Test
    void staleReadIsNotLinearizable() {
        OperationHistory.Call created = call(OperationHistory.Kind.CREATE, "made", 1, 2);
        OperationHistory.Call deleted = call(OperationHistory.Kind.DELETE, "gone", 3, 5);
        assertThat(OperationHistory.isLinearizable(
                        List.of(created, deleted, call(OperationHistory.Kind.FIND, "7", 6, 7))))
                .isFalse();
        assertThat(OperationHistory.isLinearizable(
                        List.of(created, deleted, call(OperationHistory.Kind.FIND, "7", 4, 7))))
                .isTrue();
    }

    private static OperationHistory.Call call(OperationHistory.Kind kind, String result, long called, long returned) {
        return new OperationHistory.Call(new OperationHistory.Operation(kind, "a", "b", 7), result, called, returned);
    }

    private static List<OperationHistory.Call> history(
            Namespace namespace, ExecutorService threads, Seed seed, String root) throws Exception {
        AtomicLong time = new AtomicLong();
        List<OperationHistory.Call> history = Collections.synchronizedList(new ArrayList<>());
        CyclicBarrier start = new CyclicBarrier(CLIENTS);
        List<Future<?>> clients = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            SplittableRandom random = seed.derive(client).random();
            clients.add(threads.submit(() -> {
                start.await();
                for (int i = 0; i < OPERATIONS; i++) {
                    OperationHistory.Operation operation = OperationHistory.Operation.random(random);
                    long called = time.incrementAndGet();
                    Map<OperationHistory.Operation, String> results = results(namespace, root, operation);
                    long returned = time.incrementAndGet();
                    results.forEach(
                            (about, result) -> history.add(new OperationHistory.Call(about, result, called, returned)));
                }
                return null;
            }));
        }
        for (Future<?> client : clients) client.get();
        return history;
    }

    /**
     * Runs one operation. A listing is not a snapshot: it observes each name at a different moment, as if the names
     * were looked up one by one.
     */
    private static Map<OperationHistory.Operation, String> results(
            Namespace namespace, String root, OperationHistory.Operation operation) throws Exception {
        if (operation.kind() != OperationHistory.Kind.LIST)
            return Map.of(operation, result(namespace, root, operation));
        Map<OperationHistory.Operation, String> results = new HashMap<>();
        for (String name : OperationHistory.NAMES) results.put(OperationHistory.Operation.find(name), "none");
        namespace.list(
                EntryPath.parse(root),
                NameRange.ALL,
                entry -> results.put(
                                OperationHistory.Operation.find(entry.getName()),
                                "" + entry.getAttributes().getUid())
                        != null);
        return results;
    }

    private static String result(Namespace namespace, String root, OperationHistory.Operation operation)
            throws Exception {
        EntryPath path = EntryPath.parse(root + "/" + operation.name());
        try {
            return switch (operation.kind()) {
                case CREATE -> {
                    Entry file = Entry.newBuilder()
                            .setAttributes(FuseAttributes.newBuilder()
                                    .setFileMode(0644)
                                    .setUid(operation.value()))
                            .build();
                    namespace.create(path, file, WriteOptions.DEFAULT.onlyIf(Precondition.ABSENT));
                    yield "made";
                }
                case DELETE -> namespace.delete(path, DeleteOptions.DEFAULT).isPresent() ? "gone" : "none";
                case RENAME -> {
                    namespace.rename(path, EntryPath.parse(root + "/" + operation.other()), Origin.LOCAL);
                    yield "moved";
                }
                case FIND, LIST ->
                    namespace
                            .find(path)
                            .map(entry -> "" + entry.getAttributes().getUid())
                            .orElse("none");
            };
        } catch (NamespaceException e) {
            return "refused";
        }
    }
}
