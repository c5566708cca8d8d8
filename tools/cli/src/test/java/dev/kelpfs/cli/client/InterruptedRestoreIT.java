package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.client.BackupDirectory.Saved;
import dev.kelpfs.cli.client.FaultyCalls.CrashPoint;
import dev.kelpfs.client.Placement;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Crashes {@code cluster.restore} at successive calls and checks that each run resumes the previous one. */
@ExtendWith(TestDirectories.class)
class InterruptedRestoreIT {
    private static final int FILES = 6;
    /** Exceeds the number of calls in a complete run. */
    private static final int MAX_CALLS = 500;

    @Test
    void eachRunResumesPreviousOne(TestDirectory directory, TestDirectory first, TestDirectory second)
            throws Exception {
        BackupDirectory backup = new BackupDirectory(directory.path());
        try (InProcessCluster old = new InProcessCluster(first);
                InProcessCluster next = new InProcessCluster(second)) {
            old.startServer("data", "r1");
            next.startServer("data", "r1");
            try (FilerClient from = BackupDirectory.connect(old);
                    FilerClient to = BackupDirectory.connect(next)) {
                for (int i = 0; i < FILES; i++) store(from, "/saved/" + i, "c" + i);
                store(from, "/saved/last/file", "");
                save(backup, old, from);
                int runs = 0;
                int crashAt = 1;
                while (!restoreUntilCall(crashAt, backup, next, to)) {
                    assertThat(crashAt).as("call at which the restore crashes").isLessThan(MAX_CALLS);
                    runs++;
                    crashAt += 3;
                }
                assertThat(runs).isGreaterThan(3);
                for (int i = 0; i < FILES; i++)
                    assertThat(content(to, "/saved/" + i)).isEqualTo("content of /saved/" + i);

                // The backup now belongs to the new cluster, so the old cluster cannot overwrite it.
                assertThatThrownBy(() -> save(backup, old, from))
                        .hasMessageContaining("holds the backup of another cluster");
                save(backup, next, to);
                assertThatThrownBy(() -> restoreUntilCall(0, backup, next, to))
                        .hasMessageContaining("the cluster already has volumes");
            }
        }
    }

    @Test
    void windowIsShortenedToMaximumOfNewStore(TestDirectory directory, TestDirectory first, TestDirectory second)
            throws Exception {
        BackupDirectory backup = new BackupDirectory(directory.path());
        try (InProcessCluster old = new InProcessCluster(first);
                InProcessCluster next = new InProcessCluster(second)) {
            old.startServer("data", "r1");
            next.startServer("data", "r1");
            // Like Redis, the in-memory store allows one day.
            next.startFiler(false, config -> config.with(FilerConfig.STORE, Optional.empty()));
            try (FilerClient from = BackupDirectory.connect(old);
                    FilerClient to = FilerClient.connect(FilerClientOptions.of(next.filer()))) {
                for (var window : Map.of("/long", 72, "/short", 2).entrySet()) {
                    BackupDirectory.recovery(old, old.channels())
                            .configure(ConfigureRetentionRequest.newBuilder()
                                    .setPath(window.getKey())
                                    .setWindowSeconds(window.getValue() * 3600L)
                                    .build());
                }
                store(from, "/long/file", "");
                save(backup, old, from);

                List<String> messages = new ArrayList<>();
                assertThat(backup.restore(next, to, next.channels(), messages::add))
                        .isTrue();
                assertThat(messages)
                        .filteredOn(text -> text.contains("window"))
                        .singleElement()
                        .asString()
                        .contains("/long was shortened to 24h");
                assertThat(BackupDirectory.recovery(next, next.channels())
                                .status()
                                .getState()
                                .getRulesList())
                        .extracting(rule -> rule.getPath() + " " + rule.getWindowSeconds())
                        .containsExactlyInAnyOrder("/long 86400", "/short 7200");
            }
        }
    }

    /** A second run must not overwrite entries that the first run restored and users have since changed. */
    @Test
    void rejectedEntryCanBeRestoredLater(TestDirectory directory, TestDirectory first, TestDirectory second)
            throws Exception {
        BackupDirectory backup = new BackupDirectory(directory.path());
        try (InProcessCluster old = new InProcessCluster(first);
                InProcessCluster next = new InProcessCluster(second)) {
            old.startServer("data", "r1");
            next.startServer("data", "r1");
            try (FilerClient from = BackupDirectory.connect(old);
                    FilerClient to = BackupDirectory.connect(next)) {
                store(from, "/a", "");
                store(from, "/deleted", "");
                store(from, "/etc/later", "");
                store(from, "/etc/s3/sse_settings", "");
                save(backup, old, from);
                to.create(CreateEntryRequest.newBuilder()
                        .setDirectory("/etc/later")
                        .setEntry(Entry.newBuilder().setName("in the way").setIsDirectory(true))
                        .build());
                assertThatThrownBy(() -> restoreUntilCall(0, backup, next, to)).hasMessageContaining("/etc/later");
                assertThat(content(to, "/a")).isEqualTo("content of /a");
                Entry changed = to.find("/a").orElseThrow();
                to.create(CreateEntryRequest.newBuilder()
                        .setDirectory("/")
                        .setEntry(changed.toBuilder()
                                .setAttributes(
                                        changed.getAttributes().toBuilder().setUid(77)))
                        .build());

                to.delete(DeleteEntryRequest.newBuilder()
                        .setDirectory("/")
                        .setName("deleted")
                        .setIsDeleteData(true)
                        .build());
                to.delete(DeleteEntryRequest.newBuilder()
                        .setDirectory("/etc")
                        .setName("later")
                        .setIsRecursive(true)
                        .build());
                assertThat(restoreUntilCall(0, backup, next, to)).isTrue();
                assertThat(content(to, "/etc/later")).isEqualTo("content of /etc/later");
                assertThat(to.find("/etc/s3/sse_settings"))
                        .as("it describes the old cluster's gateways")
                        .isEmpty();
                assertThat(to.find("/deleted")).as("its data was deleted").isEmpty();
                assertThat(to.find("/a").orElseThrow().getAttributes().getUid()).isEqualTo(77);

                // This resembles a filer that has lost its metadata, which must not wipe out the backup.
                to.delete(DeleteEntryRequest.newBuilder()
                        .setDirectory("/")
                        .setName("a")
                        .build());
                to.delete(DeleteEntryRequest.newBuilder()
                        .setDirectory("/etc")
                        .setName("later")
                        .build());
                assertThatThrownBy(() -> save(backup, next, to))
                        .hasMessageContaining("the filer has no files with data");
            }
        }
    }

    private static void store(FilerClient filer, String path, String collection) throws IOException {
        int slash = path.lastIndexOf('/');
        byte[] content = ("content of " + path).getBytes();
        Placement place = collection.isEmpty() ? Placement.DEFAULT : Placement.DEFAULT.inCollection(collection);
        FileChunk chunk = filer.data().write(path, content, 0, place, false);
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory(slash == 0 ? "/" : path.substring(0, slash))
                .setEntry(Entry.newBuilder().setName(path.substring(slash + 1)).addChunks(chunk))
                .build());
    }

    private static String content(FilerClient filer, String path) throws IOException {
        try (InputStream in = filer.data().open(filer.find(path).orElseThrow())) {
            return new String(in.readAllBytes());
        }
    }

    private static void save(BackupDirectory backup, InProcessCluster cluster, FilerClient filer) throws IOException {
        Saved saved = backup.save(cluster, filer);
        assertThat(saved.report().isComplete()).as(saved.problems().toString()).isTrue();
    }

    /**
     * Runs a restore that crashes at the given call (0 for none).
     *
     * @return false if it crashed
     */
    private static boolean restoreUntilCall(
            int number, BackupDirectory backup, InProcessCluster cluster, FilerClient filer) throws IOException {
        try (FaultyCalls calls = new FaultyCalls(cluster, number, CrashPoint.CLIENT_DURING)) {
            try {
                return backup.restore(cluster, filer, calls.channels());
            } catch (IOException e) {
                if (calls.hasTriggered()) return false;
                throw e;
            }
        }
    }
}
