package dev.kelpfs.namespace.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.RecoveryStatusRequest;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreJob.Phase;
import dev.kelpfs.wire.kelp.RestoreRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Applies random writes, renames, deletes, snapshots, purges, evictions and crashes, restores to random times, and
 * compares every byte with a model. In the end all data must be deleted.
 */
class RecoveryModelTest {
    private static final int STEPS = 120;
    private static final String ROOT = "/data";

    @Test
    void oneFilerRestoresEveryStateAndReturnsAllSpace() {
        SeededRounds.run("RecoveryModelTest.standalone", 30, seed -> run(seed, false));
    }

    @Test
    void threeFilersRestoreEveryStateAndReturnAllSpace() {
        SeededRounds.run("RecoveryModelTest.replicated", 15, seed -> run(seed, true));
    }

    private static void run(Seed seed, boolean isReplicated) throws Exception {
        try (RecoveryFixture fixture = new RecoveryFixture(isReplicated)) {
            Run run = new Run(fixture, seed.random());
            fixture.write(ROOT + "/first", "x");
            run.model.put("/first", "x");
            for (int i = 0; i < STEPS; i++) run.step();
            run.finish();
        }
    }

    private record Moment(long nanos, Map<String, String> files) {}

    private record Snapshot(String directory, String name, Map<String, String> files) {}

    private static final class Run {
        final RecoveryFixture fixture;
        final SplittableRandom random;
        final List<Moment> history = new ArrayList<>();
        final List<Snapshot> snapshots = new ArrayList<>();
        final List<String> trace = new ArrayList<>();
        Map<String, String> model = new TreeMap<>();
        RecoveryFixture.Filer filer;
        long nowNanos;

        /** Earlier times may have lost data to a purge or an eviction. */
        long intactSince;

        Run(RecoveryFixture fixture, SplittableRandom random) {
            this.fixture = fixture;
            this.random = random;
        }

        void step() throws Exception {
            filer = any(fixture.filers);
            int choice = random.nextInt(100);
            if (choice < 25) write();
            else if (choice < 40) modify();
            else if (choice < 50) delete(random.nextInt(4) == 0 ? directory() : file());
            else if (choice < 60) rename();
            else if (choice < 66) changeSnapshots();
            else if (choice < 76) fixture.sweep(filer);
            else if (choice < 78) giveUpData();
            else if (choice < 80) fixture.restart();
            else if (choice < 92) restoreTime();
            else restoreSnapshot();
            nowNanos = fixture.advance(Duration.ofSeconds(1 + random.nextInt(180)));
            history.add(new Moment(nowNanos, Map.copyOf(model)));
            check();
        }

        void check() throws Exception {
            assertThat(fixture.files(any(fixture.filers), ROOT))
                    .as("after %s", trace)
                    .isEqualTo(model);
            for (Snapshot snapshot : snapshots) {
                assertThat(fixture.files(
                                any(fixture.filers), ROOT + snapshot.directory + "/.snapshot/" + snapshot.name))
                        .as("%s after %s", snapshot, trace)
                        .isEqualTo(below(snapshot.files, snapshot.directory));
            }
        }

        void write() throws Exception {
            String file = file();
            String content = Integer.toString(random.nextInt(1 << 20), Character.MAX_RADIX);
            trace.add("write " + file);
            Entry entry = random.nextInt(5) > 0
                    ? fixture.file(content)
                    : RecoveryFixture.file(List.of()).toBuilder()
                            .setContent(ByteString.copyFromUtf8(content))
                            .build();
            filer.namespace.create(path(file), entry, WriteOptions.DEFAULT);
            model.put(file, content);
        }

        /** Changes a file so that its old and new state share data, directly or through manifests. */
        void modify() throws Exception {
            String file = file();
            Optional<Entry> old = filer.namespace.find(path(file)).filter(entry -> entry.getChunksCount() > 0);
            if (old.isEmpty()) return;
            List<FileChunk> chunks =
                    new ArrayList<>(fixture.data.plain(old.get().getChunksList()));
            StringBuilder content = new StringBuilder(model.get(file));
            int at = random.nextInt(chunks.size());
            content.setCharAt(at, (char) ('A' + random.nextInt(26)));
            chunks.set(at, fixture.data.store(content.charAt(at), at));
            boolean groups = random.nextInt(3) == 0;
            trace.add((groups ? "group " : "modify ") + file);
            filer.namespace.create(
                    path(file),
                    RecoveryFixture.file(groups ? List.of(fixture.data.manifest(chunks)) : chunks),
                    WriteOptions.DEFAULT);
            model.put(file, content.toString());
        }

        void delete(String name) throws Exception {
            if (hasSnapshots(name)) return;
            trace.add("delete " + name);
            filer.namespace.delete(path(name), DeleteOptions.DEFAULT.recursively());
            model.keySet().removeIf(file -> isWithin(file, name));
        }

        void rename() throws Exception {
            boolean isDirectory = random.nextBoolean();
            String from = isDirectory ? directory() : file();
            String to = isDirectory ? directory() : file();
            boolean isTaken = isDirectory && filer.namespace.find(path(to)).isPresent();
            if (filer.namespace.find(path(from)).isEmpty() || isTaken || isWithin(to, from) || hasSnapshots(from))
                return;
            trace.add("rename " + from + " " + to);
            filer.namespace.rename(path(from), path(to), Origin.LOCAL);
            for (RecoveryFixture.Filer each : fixture.filers) each.log.moves().awaitNone(path(to));
            Map<String, String> moved = below(model, from);
            model.keySet().removeIf(file -> isWithin(file, from));
            moved.forEach((rest, content) -> model.put(to + rest, content));
        }

        void changeSnapshots() throws Exception {
            if (snapshots.size() > random.nextInt(5)) {
                deleteSnapshot(any(snapshots));
                return;
            }
            Snapshot snapshot =
                    new Snapshot(random.nextBoolean() ? "" : directory(), "s" + history.size(), Map.copyOf(model));
            if (filer.namespace.find(path(snapshot.directory)).isEmpty()) return;
            trace.add("snapshot " + snapshot.directory + " " + snapshot.name);
            filer.recovery.snapshots().create(path(snapshot.directory), snapshot.name);
            snapshots.add(snapshot);
        }

        void deleteSnapshot(Snapshot snapshot) throws Exception {
            trace.add("delete " + snapshot.name);
            filer.recovery.snapshots().delete(path(snapshot.directory), snapshot.name);
            snapshots.remove(snapshot);
        }

        void giveUpData() throws Exception {
            trace.add("give up");
            if (random.nextBoolean()) filer.recovery.purge(path(directory()));
            else filer.recovery.evict(Set.of(FakeData.VOLUME), 1 + random.nextInt(20));
            intactSince = fixture.advance(Duration.ofSeconds(1));
        }

        void restoreTime() throws Exception {
            if (history.isEmpty()) return;
            Moment moment = any(history.subList(Math.max(0, history.size() - 50), history.size()));
            boolean mustWork = moment.nanos >= intactSince
                    && nowNanos - moment.nanos
                            < RecoveryFixture.WINDOW.minusMinutes(1).toNanos();
            trace.add("restore to step " + history.indexOf(moment));
            restore(
                    RestoreRequest.newBuilder().setAtNanos(moment.nanos),
                    random.nextBoolean() ? "" : directory(),
                    moment.files,
                    mustWork);
        }

        void restoreSnapshot() throws Exception {
            if (snapshots.isEmpty()) return;
            Snapshot snapshot = any(snapshots);
            trace.add("restore " + snapshot.name);
            restore(RestoreRequest.newBuilder().setSnapshot(snapshot.name), snapshot.directory, snapshot.files, true);
        }

        /** The restore must take full effect or none, whatever happens while it runs. */
        void restore(RestoreRequest.Builder request, String directory, Map<String, String> files, boolean mustWork)
                throws Exception {
            boolean isElsewhere = random.nextInt(4) == 0;
            if (isElsewhere) request.setTarget("/copy");
            else request.setOverwrite(true).setRemoveNewer(true);
            trace.add("of " + directory + (isElsewhere ? " elsewhere" : ""));
            long id;
            try {
                id = filer.recovery
                        .restores()
                        .start(request.setPath(ROOT + directory).build())
                        .getId();
            } catch (NamespaceException e) {
                assertThat(mustWork).as("%s after %s", e, trace).isFalse();
                assertThat(e).hasMessageContaining("the earliest time is");
                return;
            }
            if (random.nextInt(4) == 0) interfere();
            any(fixture.filers).recovery.restores().runAll();
            RestoreJob job = filer.recovery.restores().get(id);
            if (job.getPhase() == Phase.FAILED) {
                assertThat(mustWork).as("%s after %s", job, trace).isFalse();
                assertThat(job.getProblem()).contains("The earliest time that works");
                return;
            }
            assertThat(job.getPhase()).as("%s after %s", job, trace).isEqualTo(Phase.DONE);
            if (isElsewhere) {
                assertThat(fixture.files("/copy")).as("copy after %s", trace).isEqualTo(below(files, directory));
                fixture.delete("/copy");
                return;
            }
            model.keySet().removeIf(file -> isWithin(file, directory));
            below(files, directory).forEach((rest, content) -> model.put(directory + rest, content));
        }

        /** Crashes part of the way through a restore, and then tries to take its data away. */
        void interfere() throws Exception {
            trace.add("interfere");
            fixture.commitsUntilCrash = random.nextInt(4);
            filer.recovery.restores().runAll();
            fixture.restart();
            if (random.nextInt(3) == 0) fixture.advance(RecoveryFixture.WINDOW);
            any(fixture.filers).recovery.evict(Set.of(FakeData.VOLUME), Long.MAX_VALUE);
            intactSince = fixture.advance(Duration.ofSeconds(1));
            fixture.sweep(any(fixture.filers));
        }

        void finish() throws Exception {
            for (Snapshot snapshot : List.copyOf(snapshots)) deleteSnapshot(snapshot);
            fixture.advance(RecoveryFixture.WINDOW);
            fixture.sweep(filer);
            check();
            fixture.delete(ROOT);
            fixture.advance(RecoveryFixture.WINDOW.plusSeconds(1));
            fixture.sweep(filer);
            assertThat(fixture.data.chunks).as("after %s", trace).isEmpty();
            assertThat(fixture.data.manifests).isEmpty();
            for (RecoveryFixture.Filer each : fixture.filers) {
                assertThat(each.store.lastNumber(Journal.HELD)).isZero();
                assertThat(each.recovery
                                .status(RecoveryStatusRequest.getDefaultInstance())
                                .getHeldList())
                        .isEmpty();
            }
        }

        boolean hasSnapshots(String name) {
            return snapshots.stream().anyMatch(snapshot -> isWithin(snapshot.directory, name));
        }

        String directory() {
            return any(List.of("/a", "/a-b", "/b", "/a/a", "/b/c"));
        }

        String file() {
            return (random.nextInt(4) == 0 ? "" : directory()) + "/f" + random.nextInt(2);
        }

        <T> T any(List<T> items) {
            return items.get(random.nextInt(items.size()));
        }
    }

    private static EntryPath path(String name) {
        return EntryPath.parse(ROOT + name);
    }

    private static boolean isWithin(String name, String directory) {
        return name.equals(directory) || name.startsWith(directory + "/");
    }

    private static Map<String, String> below(Map<String, String> files, String directory) {
        Map<String, String> found = new TreeMap<>();
        files.forEach((name, content) -> {
            if (isWithin(name, directory)) found.put(name.substring(directory.length()), content);
        });
        return found;
    }
}
