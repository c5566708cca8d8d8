package dev.kelpfs.namespace.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.LockAttributes;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.HeldJournal;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.changelog.SharedRows;
import dev.kelpfs.namespace.changelog.SnapshotRows;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.HeldUsage;
import dev.kelpfs.wire.kelp.RecoveryStatusRequest;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreJob.Phase;
import dev.kelpfs.wire.kelp.RestoreRequest;
import dev.kelpfs.wire.kelp.SnapshotSchedule;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The rules of the retention window, restores and snapshots, on three filers unless a test is about one. */
class RecoveryTest {
    private static final EntryPath DATA = EntryPath.parse("/data");
    private static final Duration MOMENT = Duration.ofSeconds(1);

    @AutoClose
    private final RecoveryFixture fixture = new RecoveryFixture(true);

    private final Recovery recovery = fixture.first().recovery;
    private final Namespace namespace = fixture.first().namespace;
    private final RecoveryFixture.Filer other = fixture.filers.getLast();

    RecoveryTest() throws IOException {}

    private static RestoreRequest.Builder undelete(String path) {
        return RestoreRequest.newBuilder().setPath(path).setDeletedSinceNanos(0);
    }

    private static RestoreRequest.Builder at(long nanos) {
        return RestoreRequest.newBuilder().setPath("/data").setAtNanos(nanos);
    }

    private void window(String path, Duration window) throws Exception {
        recovery.configure(ConfigureRetentionRequest.newBuilder()
                .setPath(path)
                .setWindowSeconds(window.toSeconds())
                .build());
    }

    @Test
    void onlyNewStoreGetsTheInitialWindow() throws Exception {
        MemoryStore migrated = new MemoryStore();
        migrated.apply(List.of(new StoreChange.Put(DATA, fixture.file("a"))));
        MemoryStore existing = new MemoryStore();
        ChangeLog.open(existing, InstantSource.system(), new SplittableRandom(1));
        for (MemoryStore store : List.of(migrated, existing)) {
            ChangeLog log = ChangeLog.open(store, InstantSource.system(), new SplittableRandom(1), Duration.ofDays(1));
            assertThat(log.retention().windowNanos(DATA)).isZero();
        }
        assertThat(other.log.retention().windowNanos(DATA)).isEqualTo(RecoveryFixture.WINDOW.toNanos());
    }

    @Test
    void longestRuleDecidesAndUploadsAndSecretsAreNotHeld() throws Exception {
        window("/data/scratch", Duration.ZERO);
        window("/data/scratch/long", Duration.ofHours(2));
        Map.of(
                        "/data/f",
                        "a",
                        "/data/scratch/f",
                        "b",
                        "/data/scratch/long/f",
                        "c",
                        "/buckets/one/.uploads/1/part",
                        "d",
                        "/etc/iam/key",
                        "e")
                .forEach((path, content) -> assertDoesNotThrow(() -> {
                    fixture.write(path, content);
                    fixture.delete(path);
                }));
        fixture.sweep(other);
        assertThat(fixture.data.chunks.values()).containsExactlyInAnyOrder('a', 'c');
        fixture.advance(Duration.ofMinutes(61));
        fixture.sweep(other);
        assertThat(fixture.data.chunks.values()).containsExactly('c');
    }

    @Test
    void undeleteCopiesNothingAndKeepsNewerFiles() throws Exception {
        fixture.write("/data/a/one", "old");
        fixture.write("/data/two", "old");
        fixture.delete("/data");
        fixture.write("/data/two", "new");
        assertThat(fixture.restore(undelete("/data")).getKeptNewer()).isOne();
        fixture.advance(Duration.ofDays(1));
        fixture.sweep(other);
        assertThat(fixture.files("/data")).isEqualTo(Map.of("/a/one", "old", "/two", "new"));
        assertThat(fixture.data.copies).isZero();
        assertThat(fixture.data.chunks).hasSize(6);
    }

    @Test
    void restoreLeavesNewerFilesUnlessAskedAndCanBeUndone() throws Exception {
        fixture.write("/data/changed", "old");
        fixture.write("/data/deleted", "old");
        long before = fixture.advance(MOMENT);
        fixture.write("/data/changed", "new");
        fixture.write("/data/added", "new");
        fixture.delete("/data/deleted");
        fixture.restore(at(before));
        Map<String, String> mixed = Map.of("/changed", "new", "/added", "new", "/deleted", "old");
        assertThat(fixture.files("/data")).isEqualTo(mixed);

        RestoreJob exact = fixture.restore(at(before).setOverwrite(true).setRemoveNewer(true));
        assertThat(fixture.files("/data")).isEqualTo(Map.of("/changed", "old", "/deleted", "old"));
        fixture.restore(at(exact.getStartedNanos()).setOverwrite(true).setRemoveNewer(true));
        assertThat(fixture.files("/data")).isEqualTo(mixed);
    }

    @Test
    void undeleteRestoresFileThatWasOpenButNotOneThatMoved() throws Exception {
        fixture.write("/data/open", "a");
        fixture.write("/data/moved", "b");
        Entry open = namespace.find(DATA.child("open")).orElseThrow();
        Entry moved = namespace.find(DATA.child("moved")).orElseThrow();
        for (String name : List.of("open", "moved"))
            namespace.delete(DATA.child(name), DeleteOptions.DEFAULT.keepingData());
        namespace.create(DATA.child("target"), moved, WriteOptions.DEFAULT);
        namespace.create(DATA.child(".closed-1-2"), open, WriteOptions.DEFAULT);
        fixture.delete("/data/.closed-1-2");
        fixture.restore(undelete("/data"));
        recovery.purge(DATA);
        fixture.sweep(other);
        assertThat(fixture.files("/data")).isEqualTo(Map.of("/open", "a", "/target", "b"));
    }

    @Test
    void restoreNeverLiftsObjectLock() throws Exception {
        fixture.write("/data/one", "a");
        long before = fixture.advance(MOMENT);
        namespace.edit(
                DATA.child("one"),
                current -> current.orElseThrow().toBuilder()
                        .putExtended(LockAttributes.HOLD, ByteString.copyFromUtf8("ON"))
                        .build(),
                WriteOptions.DEFAULT);
        assertThat(fixture.restore(at(before).setOverwrite(true)).getRejected()).isOne();
        assertThat(namespace.find(DATA.child("one")).orElseThrow().containsExtended(LockAttributes.HOLD))
                .isTrue();
    }

    @Test
    void objectThatBecameDirectoryComesBack() throws Exception {
        fixture.write("/data/key", "old");
        long before = fixture.advance(MOMENT);
        fixture.write("/data/key/below", "new");
        fixture.restore(at(before).setRemoveNewer(true));
        assertThat(fixture.files("/data")).isEqualTo(Map.of("/key", "old"));
    }

    @Test
    void evictionThatCommitsFirstRejectsTheWholeRestore() throws Exception {
        fixture.write("/data/one", "a");
        fixture.write("/data/two", "b");
        fixture.delete("/data/one");
        fixture.advance(MOMENT);
        fixture.delete("/data/two");
        fixture.beforeCommit = () -> other.recovery.evict(Set.of(FakeData.VOLUME), 1);
        RestoreJob job = fixture.restore(undelete("/data"));
        assertThat(job.getPhase()).isEqualTo(Phase.FAILED);
        assertThat(fixture.files("/data")).isEmpty();

        Instant earliest =
                Instant.parse(job.getProblem().substring(job.getProblem().lastIndexOf(' ') + 1));
        fixture.restore(undelete("/data").setDeletedSinceNanos(EpochNanos.of(earliest)));
        assertThat(fixture.files("/data")).isEqualTo(Map.of("/two", "b"));
    }

    @Test
    void restoreThatCommitsFirstBeatsExpiryAndPurge() throws Exception {
        fixture.write("/data/one", "a");
        fixture.delete("/data/one");
        fixture.sweep(other);
        fixture.advance(RecoveryFixture.WINDOW.minus(MOMENT));
        recovery.restores().start(undelete("/data").build());
        fixture.advance(Duration.ofDays(1));
        fixture.sweep(other);
        assertThatThrownBy(() -> other.recovery.purge(DATA)).hasMessageContaining("a restore is running");
        other.recovery.restores().runAll();
        fixture.sweep(other);
        assertThat(fixture.files("/data")).isEqualTo(Map.of("/one", "a"));
    }

    @Test
    void evictionLosesToRestoreThatCommitsAfterItsReads() throws Exception {
        fixture.write("/data/one", "a");
        fixture.delete("/data/one");
        fixture.sweep(other);
        fixture.beforeCommit = () -> fixture.restore(undelete("/data"));
        assertThat(other.recovery.evict(Set.of(FakeData.VOLUME), 1)).isZero();
        fixture.sweep(other);
        assertThat(fixture.files("/data")).isEqualTo(Map.of("/one", "a"));
    }

    @Test
    void ttlEndsFileInWindowAndSnapshot() throws Exception {
        Entry.Builder expiring = fixture.file("a").toBuilder();
        expiring.getAttributesBuilder().setTtlSec(600).setCrtime(fixture.advance(MOMENT) / EpochNanos.PER_SECOND);
        namespace.create(DATA.child("one"), expiring.build(), WriteOptions.DEFAULT);
        recovery.snapshots().create(DATA, "s");
        long before = fixture.advance(MOMENT);
        fixture.delete("/data/one");
        fixture.advance(Duration.ofMinutes(5));
        assertThat(fixture.restore(at(before)).getCreated()).isOne();

        fixture.advance(Duration.ofMinutes(6));
        assertThat(fixture.files("/data"))
                .as("a restore does not extend the TTL")
                .isEmpty();
        assertThat(fixture.files("/data/.snapshot/s")).isEmpty();
        assertThat(fixture.restore(at(before)).getCreated()).isZero();
    }

    @Test
    void volumeWithChunksThatOutliveTheirManifestIsNotEvicted() throws Exception {
        Entry plain = fixture.file("ab");
        namespace.create(
                DATA.child("one"),
                RecoveryFixture.file(List.of(fixture.data.manifest(plain.getChunksList()))),
                WriteOptions.DEFAULT);
        namespace.create(DATA.child("one"), plain, WriteOptions.DEFAULT);
        assertThat(recovery.evictVolume(Map.of(FakeData.VOLUME, 3L))).isEmpty();

        fixture.delete("/data/one");
        fixture.sweep(other);
        assertThat(recovery.evictVolume(Map.of(FakeData.VOLUME, 3L))).contains(FakeData.VOLUME);
    }

    @Test
    void evictionFindsChunksWhoseManifestIsInAnotherVolume() throws Exception {
        Entry plain = fixture.file("ab");
        fixture.data.volume = new VolumeId(2);
        namespace.create(
                DATA.child("one"),
                RecoveryFixture.file(List.of(fixture.data.manifest(plain.getChunksList()))),
                WriteOptions.DEFAULT);
        fixture.delete("/data/one");
        assertThat(recovery.evictVolume(Map.of(FakeData.VOLUME, 2L))).contains(FakeData.VOLUME);
        fixture.sweep(other);
        assertThat(fixture.data.chunks).isEmpty();
    }

    @Test
    void strictModeNeverEvicts() throws Exception {
        fixture.write("/data/one", "a");
        fixture.delete("/data/one");
        recovery.configure(
                ConfigureRetentionRequest.newBuilder().setStrict(true).build());
        assertThat(other.recovery.evict(Set.of(FakeData.VOLUME), 1)).isZero();
    }

    @Test
    void purgeAlsoEndsTheWindowOfInlineFiles() throws Exception {
        namespace.create(
                DATA.child("inline"),
                fixture.file("").toBuilder()
                        .setContent(ByteString.copyFromUtf8("a"))
                        .build(),
                WriteOptions.DEFAULT);
        fixture.write("/data/chunked", "bc");
        long before = fixture.advance(MOMENT);
        fixture.delete("/data");
        assertThat(recovery.purge(DATA).getPurgedBytes()).isEqualTo(2);
        fixture.deleteQueued(other);
        assertThat(fixture.data.chunks).isEmpty();
        assertThat(fixture.restore(at(before)).getProblem()).startsWith("the data of 2 files is gone");
    }

    @Test
    void deletedBucketKeepsItsCollectionAndNeverFillsItsSuccessor() throws Exception {
        try (RecoveryFixture single = new RecoveryFixture(false)) {
            single.write("/buckets/one/secret", "old");
            single.delete("/buckets/one");
            HeldJournal.read(single.first().store, Journal.DELETIONS, 0, (_, deletion) -> {
                assertThat(deletion.getCollection()).isEmpty();
                return true;
            });
            assertThat(single.first()
                            .recovery
                            .status(RecoveryStatusRequest.getDefaultInstance())
                            .getHeldList())
                    .extracting(HeldUsage::getBucket, HeldUsage::getBytes)
                    .containsExactly(Tuple.tuple("one", 3L));
            single.advance(MOMENT);
            single.write("/buckets/one/own", "new");
            single.restore(undelete("/buckets/one"));
            assertThat(single.files("/buckets/one")).containsOnlyKeys("/own");
            single.restore(undelete("/buckets/one").setTarget("/buckets/two"));
            assertThat(single.files("/buckets/two")).isEqualTo(Map.of("/secret", "old"));
        }
    }

    @Test
    void writeThatRacesWithSnapshotIsPreserved() throws Exception {
        window("/", Duration.ZERO);
        fixture.write("/data/one", "old");
        fixture.beforeCommit = () -> other.recovery.snapshots().create(DATA, "s");
        fixture.write("/data/one", "new");
        fixture.sweep(other);
        assertThat(fixture.files("/data/.snapshot/s")).isEqualTo(Map.of("/one", "old"));
    }

    @Test
    void snapshotKeepsDataThatLeavesItsDirectory() throws Exception {
        window("/", Duration.ZERO);
        Entry linked = fixture.file("a").toBuilder()
                .setHardLinkId(ByteString.copyFromUtf8("link"))
                .setHardLinkCounter(2)
                .build();
        namespace.create(DATA.child("linked"), linked, WriteOptions.DEFAULT);
        namespace.create(EntryPath.parse("/link"), linked, WriteOptions.DEFAULT);
        fixture.write("/data/moved", "b");
        long id = recovery.snapshots().create(DATA, "s").getId();
        namespace.create(
                EntryPath.parse("/link"), linked.toBuilder().clearChunks().build(), WriteOptions.DEFAULT);
        namespace.rename(DATA.child("moved"), EntryPath.parse("/outside"), Origin.LOCAL);
        fixture.delete("/outside");
        assertThat(recovery.purge(EntryPath.ROOT).getSnapshotBytes()).isEqualTo(2);
        fixture.sweep(other);
        assertThat(fixture.files("/data/.snapshot/s")).isEqualTo(Map.of("/linked", "a", "/moved", "b"));
        assertThat(recovery.status(RecoveryStatusRequest.newBuilder()
                                .setSnapshotBytes(true)
                                .build())
                        .getSnapshotBytesMap())
                .isEqualTo(Map.of(id, 2L));

        recovery.snapshots().delete(DATA, "s");
        fixture.sweep(other);
        assertThat(fixture.data.chunks).isEmpty();
        SnapshotRows rows = new SnapshotRows(id);
        for (EntryPath directory :
                List.of(rows.index(), rows.of(DATA), rows.links(), SharedRows.DIRECTORIES.getFirst()))
            other.store.list(directory, NameRange.ALL, row -> fail("left behind: " + row));
    }

    @Test
    void snapshotKeepsChunksThatRestoreTakesOutOfItsManifest() throws Exception {
        Entry plain = fixture.file("ab");
        EntryPath file = DATA.child("one");
        namespace.create(file, plain, WriteOptions.DEFAULT);
        long before = fixture.advance(MOMENT);
        namespace.create(
                file,
                RecoveryFixture.file(List.of(fixture.data.manifest(plain.getChunksList()))),
                WriteOptions.DEFAULT);
        recovery.snapshots().create(DATA, "s");
        fixture.write("/data/one", "c");
        fixture.sweep(other);
        fixture.restore(at(before).setOverwrite(true));
        fixture.delete("/data/one");
        recovery.purge(DATA);
        fixture.sweep(other);
        assertThat(fixture.files("/data/.snapshot/s")).isEqualTo(Map.of("/one", "ab"));
    }

    @Test
    void snapshotsAreReadOnlyAndProtectTheirDirectory() throws Exception {
        fixture.write("/data/one", "a");
        SnapshotRows rows =
                new SnapshotRows(recovery.snapshots().create(DATA, "s").getId());
        fixture.write("/data/one", "b");
        EntryPath shown = EntryPath.parse("/data/.snapshot/s/one");
        EntryPath row = rows.of(DATA).child("one");
        for (EntryPath path : List.of(shown, shown.parent().parent(), row)) {
            assertThatThrownBy(() -> fixture.write(path.toString(), "c")).hasMessageStartingWith("read only");
            assertThatThrownBy(() -> fixture.delete(path.toString())).hasMessageStartingWith("read only");
            assertThatThrownBy(() -> namespace.rename(path, DATA.child("x"), Origin.LOCAL))
                    .hasMessageStartingWith("read only");
        }
        assertThat(namespace.find(row)).isEmpty();
        assertThatThrownBy(() -> fixture.delete("/data")).hasMessageContaining("has snapshots");
        assertThatThrownBy(() -> namespace.rename(DATA, EntryPath.parse("/x"), Origin.LOCAL))
                .hasMessageContaining("has snapshots");
        assertThat(fixture.files("/data")).isEqualTo(Map.of("/one", "b"));
    }

    @Test
    void snapshotGrantsNoAccessThatTheLiveFileDenies() throws Exception {
        for (String name : List.of("chmod", "chown", "deleted")) fixture.write("/data/" + name, "a");
        recovery.snapshots().create(DATA, "s");
        Entry.Builder file = RecoveryFixture.file(List.of()).toBuilder();
        file.getAttributesBuilder().setFileMode(0600);
        namespace.create(DATA.child("chmod"), file.build(), WriteOptions.DEFAULT);
        fixture.delete("/data/chown");
        file.getAttributesBuilder().setUid(7).setFileMode(0640);
        namespace.create(DATA.child("chown"), file.build(), WriteOptions.DEFAULT);
        fixture.delete("/data/deleted");

        EntryPath shown = EntryPath.parse("/data/.snapshot/s");
        Map<String, Integer> modes = new HashMap<>();
        namespace.list(shown, NameRange.ALL, entry -> {
            modes.put(entry.getName(), entry.getAttributes().getFileMode());
            assertThat(namespace.find(shown.child(entry.getName()))).contains(entry);
            return true;
        });
        assertThat(modes).isEqualTo(Map.of("chmod", 0600, "chown", 0240, "deleted", 0644));
    }

    @Test
    void realSnapshotDirectoryIsNeverHidden() throws Exception {
        fixture.write("/data/.snapshot/s/one", "a");
        assertThatThrownBy(() -> recovery.snapshots().create(DATA, "s")).hasMessageContaining("would hide");
        assertThat(fixture.files("/data/.snapshot")).isEqualTo(Map.of("/s/one", "a"));
    }

    @Test
    void batchesShrinkWithTheRowsThatSnapshotsNeed() throws Exception {
        String content = "x".repeat(200);
        for (int i = 0; i < 12; i++) fixture.write("/data/from/f" + i, content);
        for (int i = 0; i < 20; i++) recovery.snapshots().create(DATA, "s" + i);
        Map<String, String> files = fixture.files("/data");
        fixture.maxWrite = 0;
        namespace.rename(DATA.child("from"), DATA.child("to"), Origin.LOCAL);
        other.log.moves().awaitNone(DATA);
        fixture.restore(
                RestoreRequest.newBuilder().setPath("/data").setSnapshot("s0").setRemoveNewer(true));
        assertThat(fixture.files("/data")).isEqualTo(files);
        assertThat(fixture.maxWrite).isLessThan(20_000);
    }

    @Test
    void largeFileUnderManySnapshotsIsPreservedOnce() throws Exception {
        String content = "x".repeat(9000);
        fixture.write("/data/large", content);
        for (int i = 0; i < 100; i++) recovery.snapshots().create(DATA, "s" + i);
        fixture.maxWrite = 0;
        namespace.rename(DATA.child("large"), DATA.child("moved"), Origin.LOCAL);
        assertThat(fixture.maxWrite).isLessThan(content.length() + 1000);
        fixture.maxWrite = 0;
        fixture.delete("/data/moved");
        assertThat(fixture.maxWrite).isLessThan(10);

        for (int i = 0; i < 100; i++) {
            if (i != 50) recovery.snapshots().delete(DATA, "s" + i);
        }
        recovery.purge(DATA);
        fixture.sweep(other);
        assertThat(fixture.files("/data/.snapshot/s50")).isEqualTo(Map.of("/large", content));

        recovery.snapshots().delete(DATA, "s50");
        fixture.sweep(other);
        assertThat(fixture.data.chunks).isEmpty();
        for (EntryPath directory : SharedRows.DIRECTORIES)
            other.store.list(directory, NameRange.ALL, row -> fail("left behind: " + row.getName()));
    }

    @Test
    void dataThatOnlySnapshotReferencesIsListedWithoutRecord() throws Exception {
        fixture.write("/data/one", "a");
        recovery.snapshots().create(DATA, "s");
        namespace.delete(DATA.child("one"), DeleteOptions.DEFAULT.keepingData());
        List<FileChunk> held = new ArrayList<>();
        recovery.visitHeld(held::add);
        assertThat(held).hasSize(1);
    }

    @Test
    void scheduleKeepsItsNewestSnapshots() throws Exception {
        fixture.write("/data/one", "a");
        recovery.snapshots().create(DATA, "manual");
        recovery.snapshots()
                .schedule(SnapshotSchedule.newBuilder()
                        .setPath("/data")
                        .setIntervalSeconds(3600)
                        .setKeep(2)
                        .build());
        for (int i = 0; i < 7; i++) {
            fixture.sweep(other);
            fixture.advance(Duration.ofMinutes(30));
        }
        assertThat(fixture.files("/data/.snapshot"))
                .containsOnlyKeys("/manual/one", "/auto-20300101-020000/one", "/auto-20300101-030000/one");
    }

    @Test
    void largeRestoreResumesAcrossBatchesAndPages() throws Exception {
        ByteString large = ByteString.copyFromUtf8("x".repeat(1 << 20));
        try (RecoveryFixture single = new RecoveryFixture(false)) {
            for (int i = 0; i < 60; i++) {
                single.first()
                        .namespace
                        .create(
                                DATA.child("d" + i % 7).child("f" + i),
                                single.file("a").toBuilder()
                                        .putExtended("large", large)
                                        .build(),
                                WriteOptions.DEFAULT);
            }
            Map<String, String> files = single.files("/data");
            long before = single.advance(MOMENT);
            single.restore(at(before).setTarget("/copy"));
            assertThat(single.files("/copy")).isEqualTo(files);
            single.delete("/data");
            long id =
                    single.first().recovery.restores().start(at(before).build()).getId();
            single.commitsUntilCrash = 10;
            single.first().recovery.restores().runAll();
            single.restart();
            assertThat(single.files("/data")).isNotEmpty().hasSizeLessThan(60);
            single.first().recovery.restores().runAll();
            assertThat(single.files("/data")).isEqualTo(files);
            assertThat(single.first().recovery.restores().get(id).getCreated()).isEqualTo(68);
        }
    }
}
