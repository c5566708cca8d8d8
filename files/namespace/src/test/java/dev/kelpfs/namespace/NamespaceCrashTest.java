package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.TreeModel.Node;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.CrashingStore;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.external.MemoryRows;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FileId;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Runs random operations against a model and crashes the process at every store write, both before and after the write
 * takes effect. After recovery, the tree must match the state before or after the operation, an event subscriber must
 * see the same tree, and every chunk must be either referenced by an entry or queued for deletion, but not both.
 */
class NamespaceCrashTest {
    private static final int OPERATIONS = 25;

    @Test
    void crashAtAnyWriteLeavesOldOrNewState() {
        SeededRounds.run("NamespaceCrashTest", 12, seed -> {
            long writes = run(seed, Long.MAX_VALUE, false);
            assertThat(writes).isPositive();
            for (long last = 1; last <= writes; last++) {
                run(seed, last, false);
                run(seed, last, true);
            }
        });
    }

    private static long run(Seed seed, long lastWrite, boolean isApplied) throws Exception {
        MemoryStore disk = new MemoryStore();
        CrashingStore store = new CrashingStore(disk, lastWrite, isApplied);
        return new Run(seed, seed + ", write " + lastWrite + (isApplied ? " applied" : " lost"), new Disk() {
                    @Override
                    public EntryStore first() {
                        return store;
                    }

                    @Override
                    public boolean hasCrashed() {
                        return store.hasCrashed();
                    }

                    @Override
                    public long writes() {
                        return store.writes();
                    }

                    @Override
                    public EntryStore reopen() {
                        return disk;
                    }
                })
                .operations();
    }

    /** Runs the same test on a database that writes one row at a time, crashing the filer at every row. */
    @Test
    void crashAtAnyDatabaseRowLeavesOldOrNewState() {
        SeededRounds.run("NamespaceCrashTest-rows", 2, seed -> {
            long rows = runInDatabase(seed, Long.MAX_VALUE);
            assertThat(rows).isGreaterThan(10);
            for (long last = 1; last <= rows; last++) runInDatabase(seed, last);
        });
    }

    private static long runInDatabase(Seed seed, long lastRow) throws Exception {
        MemoryRows database = new MemoryRows(1);
        MemoryRows.Connection connection = database.connect(lastRow);
        return new Run(seed, seed + ", row " + lastRow, new Disk() {
                    @Override
                    public EntryStore first() throws IOException {
                        return MemoryRows.open(connection);
                    }

                    @Override
                    public boolean hasCrashed() {
                        return connection.isBroken();
                    }

                    @Override
                    public long writes() {
                        return connection.writes();
                    }

                    @Override
                    public EntryStore reopen() throws IOException {
                        return database.open();
                    }
                })
                .operations();
    }

    /** The metadata store, together with the process that crashes. */
    private interface Disk {
        EntryStore first() throws IOException;

        boolean hasCrashed();

        long writes();

        /** Opens the store as the next process would. */
        EntryStore reopen() throws IOException;
    }

    /** One sequence of operations, up to the crash. */
    private static final class Run {
        private final Disk process;
        /** The most recently opened store. */
        private EntryStore disk;

        private final SplittableRandom random;
        private final String name;
        private final TreeModel model = new TreeModel();
        private long chunks;
        private boolean isRecovering;

        Run(Seed seed, String name, Disk process) throws IOException {
            this.process = process;
            this.disk = process.first();
            this.random = seed.random();
            this.name = name;
        }

        long operations() throws Exception {
            try (Namespace namespace = open(disk)) {
                for (int i = 0; i < OPERATIONS; i++) {
                    TreeModel before = model.copy();
                    String operation;
                    try {
                        operation = operate(namespace);
                        awaitRenameEvents();
                    } catch (IOException e) {
                        if (!process.hasCrashed()) throw e;
                        recover(before, "crash");
                        return process.writes();
                    }
                    if (process.hasCrashed()) {
                        recover(before, operation);
                        return process.writes();
                    }
                    assertThat(tree(namespace)).as(name + " after " + operation).isEqualTo(model.toString());
                }
            } catch (IOException e) {
                if (!process.hasCrashed()) throw e;
            }
            recover(model, "all");
            return process.writes();
        }

        private Namespace open(EntryStore opened) throws IOException {
            ChangeLog log = ChangeLog.open(opened, InstantSource.system(), new Random(1));
            return Namespace.open(
                    opened,
                    log,
                    InstantSource.system(),
                    new BucketPaths(EntryPath.parse("/buckets")),
                    () -> PathRules.NONE);
        }

        private String operate(Namespace namespace) throws IOException {
            EntryPath path = path();
            EntryPath other = path();
            return switch (random.nextInt(10)) {
                case 0, 1, 2 -> {
                    Node file = new Node(false, List.of(++chunks, ++chunks));
                    yield check(
                            "create " + path,
                            model.create(path, file),
                            () -> namespace.create(path, entry(file), WriteOptions.DEFAULT));
                }
                case 3 -> {
                    Node directory = new Node(true, List.of());
                    yield check(
                            "mkdir " + path,
                            model.create(path, directory),
                            () -> namespace.create(path, entry(directory), WriteOptions.DEFAULT));
                }
                case 4, 5 -> {
                    long chunk = ++chunks;
                    yield check(
                            "append " + path,
                            model.append(path, chunk),
                            () -> namespace.append(path, List.of(chunk(chunk)), WriteOptions.DEFAULT));
                }
                case 6 ->
                    check(
                            "delete " + path,
                            model.delete(path, false),
                            () -> namespace.delete(path, DeleteOptions.DEFAULT));
                case 7 ->
                    check(
                            "delete all " + path,
                            model.delete(path, true),
                            () -> namespace.delete(path, DeleteOptions.DEFAULT.recursively()));
                default ->
                    check(
                            "rename " + path + " " + other,
                            model.rename(path, other),
                            () -> namespace.rename(path, other, Origin.LOCAL));
            };
        }

        private interface Operation {
            Object run() throws NamespaceException, IOException;
        }

        private String check(String what, boolean isPossible, Operation operation) throws IOException {
            try {
                operation.run();
                assertThat(isPossible).as(name + ": " + what + " succeeded").isTrue();
            } catch (NamespaceException e) {
                assertThat(isPossible)
                        .as(name + ": " + what + " was rejected: " + e.getMessage())
                        .isFalse();
            }
            return what;
        }

        private EntryPath path() {
            StringBuilder path = new StringBuilder();
            for (int depth = random.nextInt(1, 4); depth > 0; depth--)
                path.append('/').append((char) ('a' + random.nextInt(3)));
            return EntryPath.parse(path.toString());
        }

        /** Opens the store as the next process finds it. */
        private void recover(TreeModel before, String operation) throws Exception {
            disk = process.reopen();
            isRecovering = true;
            try (Namespace namespace = open(disk)) {
                awaitRenameEvents();
                String now = tree(namespace);
                String what = name + " after " + operation;
                if (!now.equals(before.toString()) && !now.equals(model.toString())) {
                    // Only a recursive delete may be partially applied.
                    List<String> rest = now.lines().toList();
                    assertThat(before.toString().lines()).as(what).containsAll(rest);
                    assertThat(rest)
                            .as(what)
                            .containsAll(model.toString().lines().toList());
                    assertThat(model.nodes.size())
                            .as(what + " something was deleted")
                            .isLessThan(before.nodes.size());
                }
                assertThat(replayEvents().toString())
                        .as(what + ", as replayed from events")
                        .isEqualTo(now);
                checkData(what, now);
            }
        }

        private void awaitRenameEvents() throws Exception {
            Await.until(
                    "events for the contents of renamed directories are published",
                    Duration.ofSeconds(60),
                    () -> process.hasCrashed() && !isRecovering || disk.lastNumber(Journal.MOVES) == 0);
        }

        /** Returns the tree that a subscriber would build from the events alone. */
        private TreeModel replayEvents() throws IOException {
            TreeModel copy = new TreeModel();
            ChangeLog.open(disk, InstantSource.system(), new Random(1)).read(0, event -> {
                EventNotification change = event.getEventNotification();
                if (change.hasOldEntry()) {
                    EntryPath old = EntryPath.of(
                            event.getDirectory(), change.getOldEntry().getName());
                    assertThat(copy.nodes.remove(old))
                            .as(name + ": " + old + " existed before its delete event")
                            .isNotNull();
                }
                if (change.hasNewEntry()) {
                    copy.nodes.put(
                            EntryPath.of(
                                    change.getNewParentPath(),
                                    change.getNewEntry().getName()),
                            node(change.getNewEntry()));
                }
                return true;
            });
            return copy;
        }

        private void checkData(String what, String tree) throws IOException {
            TreeSet<Long> unneeded = new TreeSet<>();
            disk.read(Journal.DELETIONS, 0, record -> {
                try {
                    DataDeletion.parseFrom(record.bytes())
                            .getChunksList()
                            .forEach(chunk -> unneeded.add(chunk.getFid().getFileKey()));
                    return true;
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            TreeSet<Long> published = new TreeSet<>();
            ChangeLog.open(disk, InstantSource.system(), new Random(1)).read(0, event -> {
                event.getEventNotification()
                        .getNewEntry()
                        .getChunksList()
                        .forEach(chunk -> published.add(chunk.getFid().getFileKey()));
                return true;
            });
            for (long chunk : published) {
                boolean isNeeded = tree.matches("(?s).*[\\[ ]" + chunk + "[],].*");
                assertThat(unneeded.contains(chunk))
                        .as(what + ": chunk " + chunk + " is queued for deletion")
                        .isNotEqualTo(isNeeded);
            }
        }

        private static String tree(Namespace namespace) throws Exception {
            TreeModel found = new TreeModel();
            namespace.walk(EntryPath.ROOT, new TreeVisitor() {
                @Override
                public boolean enter(EntryPath path, Entry entry) {
                    found.nodes.put(path, node(entry));
                    return true;
                }

                @Override
                public void leave(EntryPath path, Entry directory) {}
            });
            return found.toString();
        }

        private static Node node(Entry entry) {
            return new Node(
                    EntryMode.isDirectory(entry),
                    entry.getChunksList().stream()
                            .map(chunk -> chunk.getFid().getFileKey())
                            .toList());
        }

        private static Entry entry(Node node) {
            List<FileChunk> chunks = new ArrayList<>();
            for (long chunk : node.data())
                chunks.add(chunk(chunk).toBuilder().setOffset(chunks.size()).build());
            return Entry.newBuilder()
                    .addAllChunks(chunks)
                    .setAttributes(FuseAttributes.newBuilder()
                            .setFileMode(node.isDirectory() ? EntryMode.DIRECTORY | 0755 : 0644))
                    .build();
        }

        private static FileChunk chunk(long key) {
            return FileChunk.newBuilder()
                    .setFid(FileId.newBuilder().setVolumeId(1).setFileKey(key))
                    .setSize(1)
                    .build();
        }
    }
}
