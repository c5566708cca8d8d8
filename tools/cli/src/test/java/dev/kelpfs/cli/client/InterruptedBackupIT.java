package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.backup.SavedCluster;
import dev.kelpfs.admin.backup.SavedMetadata.Revision;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.cli.client.BackupDirectory.Saved;
import dev.kelpfs.cli.client.FaultyCalls.CrashPoint;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests {@code cluster.backup} under crashes and concurrent file changes. */
@ExtendWith(TestDirectories.class)
class InterruptedBackupIT {
    /** Exceeds the number of calls in a complete run. */
    private static final int MAX_CALLS = 500;

    @Test
    void previousBackupStaysIntact(TestDirectory directory, TestDirectory data) throws Exception {
        BackupDirectory backup = new BackupDirectory(directory.path());
        try (InProcessCluster cluster = new InProcessCluster(data, InProcessCluster.NO_REPAIR)) {
            InProcessCluster.Node server = cluster.startServer("data", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                store(filer, "/vacuumed", "v");
                store(filer, "/stays", "v");
                store(filer, "/appended", "a");
                assertThat(backup.save(cluster, filer).report().isComplete()).isTrue();

                int vacuumed = replace(filer, "/vacuumed", "v");
                StoredFiles.vacuum(cluster, server, vacuumed);
                replace(filer, "/appended", "a");
                store(filer, "/new", "n");
                Set<String> before = Set.of("/appended", "/stays", "/vacuumed");
                Set<String> after = Set.of("/appended", "/new", "/stays", "/vacuumed");
                int runs = 0;
                int crashAt = 1;
                while (!saveUntilCall(crashAt, backup, cluster, filer)) {
                    assertThat(crashAt).as("call at which the backup crashes").isLessThan(MAX_CALLS);
                    try (SavedCluster saved = backup.open(cluster.channels())) {
                        saved.rollBack();
                        // If the crash comes at the very end, the new backup is already complete.
                        assertThat(names(saved)).as("after call " + crashAt).isIn(before, after);
                    }
                    runs++;
                    crashAt += 8;
                }
                // Each volume takes a few calls, and the master may have created only one volume per collection so far.
                assertThat(runs).isGreaterThan(1);
                try (SavedCluster saved = backup.open(cluster.channels())) {
                    assertThat(saved.rollBack())
                            .as("no backup has started since")
                            .isFalse();
                    assertThat(names(saved)).isEqualTo(after);
                    assertThat(saved.volumes().volumes()).hasSizeGreaterThan(2);
                }
                assertDeletedVolumesAreDropped(backup, cluster, filer);
            }
        }
    }

    private static void assertDeletedVolumesAreDropped(
            BackupDirectory backup, InProcessCluster cluster, FilerClient filer) throws Exception {
        for (String name : List.of("vacuumed", "stays")) {
            filer.delete(DeleteEntryRequest.newBuilder()
                    .setDirectory("/")
                    .setName(name)
                    .setIsDeleteData(true)
                    .build());
        }
        InProcessCluster.ShellResult deleted = cluster.shell("lock; collection.delete -collection=v -apply; unlock");
        assertThat(deleted.succeeded()).as(deleted.err()).isTrue();
        Saved last = backup.save(cluster, filer);
        assertThat(last.report().isComplete()).as(last.problems().toString()).isTrue();
        try (SavedCluster saved = backup.open(cluster.channels())) {
            assertThat(saved.volumes().volumes())
                    .isNotEmpty()
                    .noneMatch(copy -> copy.name().collection().text().equals("v"));
            assertThat(names(saved)).containsExactly("/appended", "/new");
        }
    }

    @Test
    void savesFileOverwrittenAndRenamedDuringBackup(TestDirectory directory, TestDirectory data) throws Exception {
        BackupDirectory backup = new BackupDirectory(directory.path());
        try (InProcessCluster cluster = new InProcessCluster(data, InProcessCluster.NO_REPAIR)) {
            InProcessCluster.Node server = cluster.startServer("data", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster);
                    SavedCluster saved = backup.open(cluster.channels())) {
                store(filer, "/f", "");
                store(filer, "/other", "");
                Set<Long> volumes = saved.metadata().save(filer, () -> {}).volumes();
                replace(filer, "/f", "");
                filer.rename("/f", "/moved");
                filer.rename("/moved", "/twice");
                update(saved, volumes, server);
                Revision revision = saved.metadata().revise(filer, volumes);
                assertThat(revision.lost()).isEmpty();
                update(saved, revision.newVolumes(), server);
                saved.complete();
                assertThat(names(saved)).contains("/twice").doesNotContain("/f", "/moved");
            }
        }
    }

    @Test
    void restoredSnapshotsOwnTheirData(TestDirectory directory, TestDirectory data, TestDirectory fresh)
            throws Exception {
        BackupDirectory backup = new BackupDirectory(directory.path());
        try (InProcessCluster cluster = new InProcessCluster(data, InProcessCluster.NO_REPAIR)) {
            cluster.startServer("data", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                for (String name : List.of("same", "replaced", "deleted", "moved")) write(filer, "/d/" + name, name);
                shell(cluster, "fs.snapshot.create -name=one /d");
                write(filer, "/d/replaced", "second");
                write(filer, "/d/new", "new");
                shell(
                        cluster,
                        "fs.snapshot.create -name=two /d; fs.retention -window=0 /d; fs.retention -window=3h /kept");
                write(filer, "/d/replaced", "third");
                filer.delete("/d", "deleted", false);
                filer.rename("/d/moved", "/outside");
                Saved saved = backup.save(cluster, filer);
                assertThat(saved.report().isComplete())
                        .as(saved.problems().toString())
                        .isTrue();
            }
        }
        try (InProcessCluster cluster = new InProcessCluster(fresh, InProcessCluster.NO_REPAIR)) {
            cluster.startServer("data", "r1");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                assertThat(backup.restore(cluster, filer, cluster.channels())).isTrue();
                assertThat(shell(cluster, "fs.retention")).contains("window of /kept: 3h");
                write(filer, "/unpinned", "unpinned");
                List<FileId> unpinned = chunks(filer, "/unpinned");
                for (String path : List.of("/outside", "/d/same", "/unpinned")) shell(cluster, "fs.rm " + path);
                awaitDeleted(cluster, filer, unpinned);

                Map<String, String> one =
                        Map.of("same", "same", "replaced", "replaced", "deleted", "deleted", "moved", "moved");
                Map<String, String> two = new HashMap<>(one);
                two.putAll(Map.of("replaced", "second", "new", "new"));
                assertThat(contents(filer, "/d/.snapshot/one")).isEqualTo(one);
                assertThat(contents(filer, "/d/.snapshot/two")).isEqualTo(two);

                List<FileId> preserved = new ArrayList<>(chunks(filer, "/d/.snapshot/two/replaced"));
                for (String name : one.keySet()) preserved.addAll(chunks(filer, "/d/.snapshot/one/" + name));
                shell(cluster, "lock; fs.snapshot.delete -name=one /d; fs.snapshot.delete -name=two /d");
                awaitDeleted(cluster, filer, preserved);
                assertThat(contents(filer, "/d")).isEqualTo(Map.of("replaced", "third", "new", "new"));
            }
        }
    }

    private static String shell(InProcessCluster cluster, String line) throws Exception {
        InProcessCluster.ShellResult result = cluster.shell(line);
        assertThat(result.succeeded()).as("%s: %s", line, result).isTrue();
        return result.out();
    }

    private static void write(FilerClient filer, String path, String content) throws IOException {
        FileChunk chunk =
                filer.data().write(path, content.getBytes(StandardCharsets.UTF_8), 0, Placement.DEFAULT, false);
        EntryPath file = EntryPath.parse(path);
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory(file.parent().toString())
                .setEntry(Entry.newBuilder().setName(file.name()).addChunks(chunk))
                .build());
    }

    private static Map<String, String> contents(FilerClient filer, String directory) throws IOException {
        Map<String, String> contents = new HashMap<>();
        for (Entry entry : filer.list(directory, "", "", 100)) {
            try (InputStream in = filer.data().open(entry)) {
                contents.put(entry.getName(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return contents;
    }

    private static List<FileId> chunks(FilerClient filer, String path) throws IOException {
        return List.of(ChunkIds.of(filer.find(path).orElseThrow().getChunks(0)).orElseThrow());
    }

    /** Vacuums, because clients can read deleted data until then. */
    private static void awaitDeleted(InProcessCluster cluster, FilerClient filer, List<FileId> chunks)
            throws Exception {
        for (FileId chunk : chunks) {
            Await.until(chunk + " is deleted", Await.MAX_TIMEOUT, () -> {
                cluster.shell("lock; volume.vacuum -garbageThreshold=0.0001");
                return !filer.data().isStored(chunk);
            });
        }
    }

    private static void update(SavedCluster saved, Set<Long> volumes, InProcessCluster.Node server) throws IOException {
        for (long id : volumes) saved.volumes().update(new VolumeId((int) id), server.grpc(), (_, _) -> {});
    }

    /** Returns the paths of all saved files, asserting that each one's data is in the backup. */
    private static Set<String> names(SavedCluster saved) throws IOException {
        Set<String> names = new TreeSet<>();
        saved.metadata().read(record -> {
            String path = EntryWalk.join(record.getDir(), record.getEntry().getName());
            if (record.getEntry().getChunksCount() == 0) return;
            assertThat(saved.hasAll(record.getEntry().getChunksList()))
                    .as("data of " + path)
                    .isTrue();
            names.add(path);
        });
        return names;
    }

    private static void store(FilerClient filer, String path, String collection) throws IOException {
        Placement place = collection.isEmpty() ? Placement.DEFAULT : Placement.DEFAULT.inCollection(collection);
        FileChunk chunk = filer.data().write(path, new byte[5000], 0, place, false);
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/")
                .setEntry(Entry.newBuilder().setName(path.substring(1)).addChunks(chunk))
                .build());
    }

    /**
     * Overwrites a file and discards its old data.
     *
     * @return the volume that held the old data
     */
    private static int replace(FilerClient filer, String path, String collection) throws IOException {
        Entry old = filer.find(path).orElseThrow();
        store(filer, path, collection);
        filer.data().discard(old.getChunksList());
        return Integer.parseInt(old.getChunks(0).getFileId().split(",")[0]);
    }

    /**
     * Runs a backup that crashes at the given call.
     *
     * @return false if it crashed
     */
    private static boolean saveUntilCall(
            int number, BackupDirectory backup, InProcessCluster cluster, FilerClient filer) throws IOException {
        try (FaultyCalls calls = new FaultyCalls(cluster, number, CrashPoint.CLIENT_DURING)) {
            try {
                backup.save(cluster, filer, calls.channels(), problem -> {
                    throw new IllegalStateException(problem);
                });
            } catch (IOException | IllegalStateException e) {
                if (!calls.hasTriggered()) throw e;
            }
            return !calls.hasTriggered();
        }
    }
}
