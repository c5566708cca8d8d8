package dev.kelpfs.filer.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Applies random changes to three filers that replicate from each other in random order, with interruptions, restarts
 * and power losses. Every file must have its data at all times. In the end the filers must converge, with no stored
 * file missing and no deleted file resurrected.
 */
class ReplicatedHistoryTest {
    private static final int FILERS = 3;
    private static final int STEPS = 150;
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final long FAR_AHEAD_MILLIS = 100_000_000_000L;

    @Test
    void filersConverge() throws Exception {
        SeededRounds.run("replicated history", 30, seed -> new History(seed).run());
    }

    private static final class History {
        private final Seed seed;
        private final SplittableRandom random;
        private final AtomicLong clock = new AtomicLong(1_800_000_000_000L);
        private final Set<FileId> volumes = ConcurrentHashMap.newKeySet();
        private final List<SimulatedFiler> filers = new ArrayList<>();
        /** Files that are not changed concurrently, mapped to their data. */
        private final Map<EntryPath, FileId> stored = new HashMap<>();

        private final Map<EntryPath, FileId> deleted = new HashMap<>();
        /** Data of aborted uploads, mapped to the filer that received the upload. */
        private final Map<FileId, SimulatedFiler> orphans = new HashMap<>();

        private final List<String> trace = new ArrayList<>();
        private int chunks;

        History(Seed seed) {
            this.seed = seed;
            this.random = seed.random();
        }

        void run() throws Exception {
            boolean hasClockSkew = random.nextInt(5) == 0;
            for (int i = 0; i < FILERS; i++) {
                long skew = hasClockSkew && i == 0 ? FAR_AHEAD_MILLIS : random.nextInt(-3, 4);
                filers.add(new SimulatedFiler(clock, skew, new Random(random.nextLong()), volumes));
            }
            for (SimulatedFiler filer : filers) followAll(filer);
            for (int i = 0; i < STEPS; i++) {
                clock.addAndGet(random.nextInt(10_000));
                step(filers.get(random.nextInt(FILERS)));
            }
            for (SimulatedFiler filer : filers) filer.restart(false);
            // A directory that gains entries on one filer and is deleted on another is resent, so convergence takes
            // several rounds.
            for (int i = 0; i < 6; i++) {
                clock.addAndGet(60_000);
                for (SimulatedFiler filer : filers) followAll(filer);
                for (SimulatedFiler filer : filers) deleteData(filer);
            }
            for (SimulatedFiler filer : filers)
                assertThat(filer.digests())
                        .as(describe())
                        .isEqualTo(filers.getFirst().digests());
            Map<EntryPath, List<FileId>> files = filers.getFirst().files();
            stored.forEach((path, data) -> assertThat(files).as(describe()).containsEntry(path, List.of(data)));
            assertThat(files.keySet().stream().filter(deleted::containsKey))
                    .as("deleted files, " + describe())
                    .isEmpty();
            assertThat(volumes.stream().filter(deleted::containsValue))
                    .as("data of deleted files, " + describe())
                    .isEmpty();
            assertThat(volumes.stream().filter(orphans::containsKey))
                    .as("data of aborted uploads, " + describe())
                    .isEmpty();
            filers.forEach(SimulatedFiler::close);
        }

        private String describe() {
            return seed + String.join("\n", trace);
        }

        private void step(SimulatedFiler filer) throws Exception {
            switch (random.nextInt(24)) {
                case 0, 1, 2, 3, 4, 5 -> {
                    SimulatedFiler other = filers.get((filers.indexOf(filer) + random.nextInt(1, FILERS)) % FILERS);
                    int messages = random.nextInt(1, 6);
                    logStep(filer, "follows " + filers.indexOf(other) + " for " + messages);
                    boolean isBusy = random.nextBoolean();
                    filer.follow(other, messages, () -> {
                        if (isBusy) change(other);
                    });
                }
                case 6, 7 -> deleteData(filer);
                case 8 -> filer.sync();
                case 9 -> {
                    logStep(filer, "restarts");
                    filer.restart(false);
                }
                case 10 -> losePower(filer);
                case 11, 12, 13 -> storeUncontended(filer);
                case 14 -> deleteUncontended(filer);
                case 15 -> {
                    logStep(filer, "aborts an upload");
                    orphans.put(upload(filer), filer);
                }
                case 16 -> filer.finishMoves();
                default -> change(filer);
            }
        }

        private void logStep(SimulatedFiler filer, String describe) {
            trace.add(filers.indexOf(filer) + " " + describe);
        }

        private void followAll(SimulatedFiler filer) throws Exception {
            for (SimulatedFiler other : filers) if (other != filer) filer.follow(other, Integer.MAX_VALUE, () -> {});
        }

        private void deleteData(SimulatedFiler filer) throws Exception {
            logStep(filer, "deletes data");
            filer.deleteData();
            for (SimulatedFiler each : filers) {
                each.files()
                        .forEach((path, data) -> assertThat(volumes)
                                .as(path + " at " + filers.indexOf(each) + ", " + describe())
                                .containsAll(data));
            }
        }

        /** Simulates a power loss. Like a real filer, the restarted one catches up before it serves. */
        private void losePower(SimulatedFiler filer) throws Exception {
            logStep(filer, "loses power");
            // Changes that were not replicated to another filer are lost.
            for (EntryPath path : List.copyOf(stored.keySet())) {
                boolean isReplicated = false;
                for (SimulatedFiler other : filers)
                    isReplicated |= other != filer && other.namespace.find(path).isPresent();
                if (!isReplicated) stored.remove(path);
            }
            orphans.values().removeIf(filer::equals);
            filer.restart(true);
            followAll(filer);
        }

        private FileId upload(SimulatedFiler filer) throws IOException {
            FileId id = FileId.parse("1," + Integer.toHexString(++chunks) + "00000001");
            filer.log.beginUploads(List.of(id));
            volumes.add(id);
            return id;
        }

        private void storeUncontended(SimulatedFiler filer) throws Exception {
            FileId data = upload(filer);
            EntryPath path = EntryPath.parse("/alone/" + chunks);
            logStep(filer, "stores " + path);
            filer.namespace.create(path, file(data), WriteOptions.DEFAULT);
            stored.put(path, data);
        }

        private void deleteUncontended(SimulatedFiler filer) throws Exception {
            for (EntryPath path : new HashSet<>(stored.keySet())) {
                if (filer.namespace.find(path).isEmpty()) continue;
                logStep(filer, "deletes " + path);
                filer.namespace.delete(path, DeleteOptions.DEFAULT);
                filer.sync();
                deleted.put(path, stored.remove(path));
                return;
            }
        }

        private void change(SimulatedFiler filer) throws IOException {
            EntryPath path = path();
            EntryPath to = path();
            filer.finishMoves(List.of(path, to));
            try {
                switch (random.nextInt(8)) {
                    case 0 -> {
                        logStep(filer, "deletes " + path);
                        filer.namespace.delete(path, DeleteOptions.DEFAULT.recursively());
                    }
                    case 1, 2 -> {
                        logStep(filer, "renames " + path + " to " + to);
                        filer.namespace.rename(path, to, Origin.LOCAL);
                    }
                    case 3 -> {
                        FileChunk more = file(upload(filer)).getChunks(0);
                        logStep(filer, "appends " + more.getFileId() + " to " + path);
                        filer.namespace.append(path, List.of(more), WriteOptions.DEFAULT);
                    }
                    default -> {
                        Entry file = file(upload(filer));
                        logStep(filer, "writes " + file.getChunks(0).getFileId() + " to " + path);
                        filer.namespace.create(path, file, WriteOptions.DEFAULT);
                    }
                }
            } catch (NamespaceException e) {
                // For example, a file would replace a directory.
                trace.add("refused");
            }
        }

        private Entry file(FileId data) {
            return Entry.newBuilder()
                    .addChunks(FileChunk.newBuilder().setFileId(data.toString()).setSize(1))
                    .setAttributes(FuseAttributes.newBuilder().setFileMode(0644).setMtime(random.nextInt(1, 1000)))
                    .build();
        }

        private EntryPath path() {
            EntryPath path = EntryPath.ROOT;
            for (int depth = random.nextInt(1, 4); depth > 0; depth--)
                path = path.child(NAMES.get(random.nextInt(NAMES.size())));
            return path;
        }
    }
}
