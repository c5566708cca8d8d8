package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NamespaceTest {
    private static final long NOW = 1_800_000_000;

    private final MemoryStore store = new MemoryStore();
    private final InstantSource clock = InstantSource.fixed(Instant.ofEpochSecond(NOW));
    private ChangeLog log;
    private Namespace namespace;
    private PathRules rules = PathRules.NONE;
    private final FakeStoredData data = new FakeStoredData();

    @BeforeEach
    void open() throws IOException {
        log = ChangeLog.open(store, clock, new Random(1));
        namespace = Namespace.open(store, log, clock, new BucketPaths(path("/buckets")), () -> rules, data);
    }

    @AfterEach
    void close() {
        namespace.close();
    }

    @Test
    void createsMissingParentsAndPublishesThemFirst() throws Exception {
        create("/a/b/f", 0640);
        Entry parent = namespace.find(path("/a/b")).orElseThrow();
        assertThat(parent.getAttributes().getFileMode()).isEqualTo(EntryMode.DIRECTORY | 0751);
        assertThat(parent.getAttributes().getCrtime()).isEqualTo(NOW);
        assertThat(events()).containsExactly("+/a", "+/a/b", "+/a/b/f");
    }

    @Test
    void fileBecomesDirectoryWhenChildIsCreated() throws Exception {
        create("/f", 0600);
        create("/f/g", 0600);
        assertThat(namespace.find(path("/f")).orElseThrow().getAttributes().getFileMode())
                .isEqualTo(EntryMode.DIRECTORY | 0711);
        assertThat(events()).containsExactly("+/f", "+/f", "+/f/g");

        namespace.create(path("/short"), file("short", 0600, expiring(NOW)), WriteOptions.DEFAULT);
        assertThatThrownBy(() -> create("/short/g", 0600)).hasMessageContaining("/short is a file with a TTL");
    }

    /**
     * Otherwise its data would be deleted along with the old bucket's, because both use the collection of that name.
     */
    @Test
    void recreatingBucketWaitsForOldDataDeletion() throws Exception {
        log.droppedCollections().follow(List.of());
        create("/buckets/one/f", 0600);
        namespace.delete(path("/buckets/one"), DeleteOptions.DEFAULT.recursively());
        AtomicBoolean isDeleted = new AtomicBoolean();
        AtomicBoolean wasDeletedBefore = new AtomicBoolean();
        Thread creator = Thread.ofPlatform().start(() -> {
            try {
                create("/buckets/one/f", 0600);
                wasDeletedBefore.set(isDeleted.get());
            } catch (NamespaceException | IOException e) {
                throw new IllegalStateException(e);
            }
        });
        Await.until(
                "the creator is blocked or has finished",
                Await.MAX_TIMEOUT,
                () -> creator.getState() == Thread.State.TIMED_WAITING || !creator.isAlive());
        isDeleted.set(true);
        log.droppedCollections().deleted("one");
        creator.join();
        assertThat(wasDeletedBefore).isTrue();
        assertThat(namespace.find(path("/buckets/one/f"))).isPresent();
    }

    @Test
    void rejectsChunksUploadedBeforeBucketDeletion() throws Exception {
        log.droppedCollections().follow(List.of());
        create("/buckets/one/f", 0600);
        namespace.delete(path("/buckets/one"), DeleteOptions.DEFAULT.recursively());
        log.droppedCollections().deleted("one");
        FileChunk early = FileChunk.newBuilder()
                .setFileId("3,01637037d6")
                .setSize(1)
                .setModifiedTsNs(NOW * 1_000_000_000 - 1)
                .build();
        Entry file = Entry.newBuilder().addChunks(early).build();
        assertRejected(Reason.NOT_FOUND, () -> namespace.create(path("/buckets/one/g"), file, WriteOptions.DEFAULT));
        Entry later = Entry.newBuilder()
                .addChunks(early.toBuilder().setModifiedTsNs(NOW * 1_000_000_000 + 1))
                .build();
        assertThat(namespace
                        .create(path("/buckets/one/g"), later, WriteOptions.DEFAULT)
                        .entry()
                        .getChunksCount())
                .isOne();
    }

    private static DataDeletion parse(JournalRecord record) {
        try {
            return DataDeletion.parseFrom(record.bytes());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void expiredObjectEmitsDeleteEvent() throws Exception {
        EntryPath object = path("/buckets/one/f");
        Entry expired = Entry.newBuilder()
                .putExtended("Seaweed-X-Amz-Meta-a", ByteString.copyFromUtf8("b"))
                .setAttributes(FuseAttributes.newBuilder()
                        .setTtlSec(1)
                        .setCrtime(NOW - 9)
                        .setMtime(NOW - 9))
                .build();
        namespace.create(object, expired, WriteOptions.DEFAULT);
        assertThat(namespace.find(object)).isEmpty();
        assertThat(events()).last().isEqualTo("-/buckets/one/f");
    }

    @Test
    void deletesDirectoryBottomUp() throws Exception {
        for (String file : List.of("/d/x", "/d/s/y", "/d/s/z")) create(file, 0600);
        assertRejected(Reason.NOT_EMPTY, () -> namespace.delete(path("/d"), DeleteOptions.DEFAULT));
        int before = events().size();
        namespace.delete(path("/d"), DeleteOptions.DEFAULT.recursively());
        assertThat(events().subList(before, events().size()))
                .containsExactly("-/d/s/y", "-/d/s/z", "-/d/s", "-/d/x", "-/d");
        assertThat(namespace.find(path("/d/s/y"))).isEmpty();
        assertThat(namespace.delete(path("/d"), DeleteOptions.DEFAULT))
                .as("delete is idempotent")
                .isEmpty();
    }

    @Test
    void directoryRenamePublishesEventsForContents() throws Exception {
        for (String file : List.of("/d/x", "/d/s/y", "/e/old")) create(file, 0600);
        assertRejected(Reason.NOT_EMPTY, () -> namespace.rename(path("/d"), path("/e"), Origin.LOCAL));
        namespace.delete(path("/e/old"), DeleteOptions.DEFAULT);
        int before = events().size();
        namespace.rename(path("/d"), path("/e"), Origin.LOCAL);
        assertThat(namespace.find(path("/e/s/y"))).isPresent();
        assertThat(namespace.find(path("/d/s/y"))).isEmpty();

        // A write to the old path is ordered after all events for its former contents.
        create("/d/x", 0600);
        assertThat(events().subList(before, events().size()))
                .containsExactly("-/e", "/d>/e", "/d/s>/e/s", "/d/s/y>/e/s/y", "/d/x>/e/x", "+/d", "+/d/x");
    }

    /** A rename updates ctime, as on local file systems. Backup tools rely on this to detect renamed files. */
    @Test
    void renameUpdatesCtime() throws Exception {
        for (String path : List.of("/old/file", "/old/link", "/old/directory/file")) {
            Entry.Builder entry =
                    file("", 0600, FuseAttributes.newBuilder().setMtime(NOW - 9).setCtime(NOW - 9)).toBuilder();
            if (path.endsWith("link"))
                entry.setHardLinkId(ByteString.copyFromUtf8("0123456789abcdef\1"))
                        .setHardLinkCounter(2);
            namespace.create(path(path), entry.build(), WriteOptions.DEFAULT);
        }
        for (String name : List.of("file", "link", "directory")) {
            FuseAttributes before =
                    namespace.find(path("/old/" + name)).orElseThrow().getAttributes();
            namespace.rename(path("/old/" + name), path("/new-" + name), Origin.LOCAL);
            FuseAttributes moved =
                    namespace.find(path("/new-" + name)).orElseThrow().getAttributes();
            assertThat(moved.getCtime()).as(name).isEqualTo(NOW);
            assertThat(moved.getMtime()).as(name).isEqualTo(before.getMtime());
        }
    }

    @Test
    void rejectsUnsafeRenames() throws Exception {
        create("/d/f", 0600);
        create("/g", 0600);
        create("/buckets/one/f", 0600);
        create("/buckets/two/f", 0600);
        assertRejected(Reason.INVALID, () -> namespace.rename(path("/d"), path("/d/f/e"), Origin.LOCAL));
        assertRejected(Reason.IS_DIRECTORY, () -> namespace.rename(path("/g"), path("/d"), Origin.LOCAL));
        assertRejected(Reason.IS_FILE, () -> namespace.rename(path("/d"), path("/g"), Origin.LOCAL));
        assertRejected(Reason.NOT_FOUND, () -> namespace.rename(path("/none"), path("/x"), Origin.LOCAL));
        assertRejected(
                Reason.CROSS_BUCKET,
                () -> namespace.rename(path("/buckets/one"), path("/buckets/three"), Origin.LOCAL));
        assertRejected(Reason.CROSS_BUCKET, () -> namespace.rename(path("/buckets"), path("/former"), Origin.LOCAL));
        for (String[] pair :
                new String[][] {{"/buckets/one/f", "/buckets/two/g"}, {"/buckets/one/f", "/h"}, {"/g", "/buckets/one/h"}
                }) {
            assertRejected(Reason.CROSS_BUCKET, () -> namespace.rename(path(pair[0]), path(pair[1]), Origin.LOCAL));
            assertRejected(
                    Reason.CROSS_BUCKET,
                    () -> namespace.change(List.of(), changes -> {
                        Entry linked = changes.find(path(pair[0])).orElseThrow().toBuilder()
                                .setHardLinkId(ByteString.copyFromUtf8("0123456789abcdef\1"))
                                .setHardLinkCounter(2)
                                .build();
                        changes.create(path(pair[0]), linked, WriteOptions.DEFAULT);
                        return changes.create(path(pair[1]), linked, WriteOptions.DEFAULT);
                    }));
            assertThat(namespace.find(path(pair[0])).orElseThrow().getHardLinkCounter())
                    .isZero();
        }
        namespace.rename(path("/d"), path("/da"), Origin.LOCAL);
        assertThat(namespace.find(path("/da/f"))).isPresent();
    }

    @Test
    void hidesExpiredEntries() throws Exception {
        namespace.create(path("/d/old"), file("old", 0600, expiring(NOW - 60)), WriteOptions.DEFAULT);
        namespace.create(path("/d/new"), file("new", 0600, expiring(NOW - 59)), WriteOptions.DEFAULT);
        assertThat(list("/d")).containsExactly("new");
        assertThat(namespace.find(path("/d/old"))).isEmpty();
        assertThat(store.find(path("/d/old")))
                .as("an expired entry is removed on access")
                .isEmpty();
    }

    @Test
    void editsCurrentEntry() throws Exception {
        create("/f", 0600);
        Written same = namespace.edit(path("/f"), current -> current.orElseThrow(), WriteOptions.DEFAULT);
        assertThat(same.event()).as("no change, so no event").isEmpty();
        Written changed = namespace.edit(
                path("/f"),
                current -> current.orElseThrow().toBuilder()
                        .putExtended("k", com.google.protobuf.ByteString.copyFromUtf8("v"))
                        .build(),
                WriteOptions.DEFAULT);
        assertThat(namespace.find(path("/f"))).contains(changed.entry());
        assertRejected(
                Reason.ALREADY_EXISTS,
                () -> namespace.create(
                        path("/f"),
                        file("f", 0600, FuseAttributes.newBuilder()),
                        WriteOptions.DEFAULT.onlyIf(Precondition.ABSENT)));
    }

    @Test
    void transactionsAreAtomic() throws Exception {
        create("/parts/1", 0600);
        namespace.change(List.of(path("/object")), changes -> {
            changes.create(path("/object"), file("object", 0600, FuseAttributes.newBuilder()), WriteOptions.DEFAULT);
            assertThat(changes.find(path("/object")))
                    .as("visible in the transaction")
                    .isPresent();
            assertThat(namespace.find(path("/object")))
                    .as("not visible outside the transaction")
                    .isEmpty();
            changes.delete(path("/parts"), DeleteOptions.DEFAULT.recursively().keepingData());
            return true;
        });
        assertThat(namespace.find(path("/object"))).isPresent();
        assertThat(namespace.find(path("/parts/1"))).isEmpty();

        assertRejected(
                Reason.NOT_FOUND,
                () -> namespace.change(List.of(), changes -> {
                    changes.delete(path("/object"), DeleteOptions.DEFAULT);
                    throw new NamespaceException(Reason.NOT_FOUND, "something else");
                }));
        assertThat(namespace.find(path("/object")))
                .as("a rejected transaction has no effect")
                .isPresent();
    }

    @Test
    void enforcesPathRules() throws Exception {
        create("/ro/old", 0600);
        namespace.create(
                path("/w/d/f"),
                file("f", 0400, FuseAttributes.newBuilder()).toBuilder()
                        .setWormEnforcedAtTsNs(1)
                        .build(),
                WriteOptions.DEFAULT);
        rules = PathRules.parse("""
                {"version": 1, "locations": [{"locationPrefix": "/ro", "readOnly": true}, {"locationPrefix": "/w", "worm": true},
                {"locationPrefix": "/s", "maxFileNameLength": 3, "ttl": "3m"}]}""");
        assertRejected(Reason.READ_ONLY, () -> create("/ro/new", 0600));
        create("/w/x", 0600);
        assertRejected(Reason.READ_ONLY, () -> namespace.rename(path("/w/x"), path("/ro/x"), Origin.LOCAL));
        namespace.edit(
                path("/ro/old"),
                current -> current.orElseThrow().toBuilder().setQuota(1).build(),
                WriteOptions.DEFAULT);
        namespace.delete(path("/ro/old"), DeleteOptions.DEFAULT);

        assertRejected(Reason.WRITE_ONCE, () -> namespace.delete(path("/w"), DeleteOptions.DEFAULT.recursively()));
        assertRejected(Reason.WRITE_ONCE, () -> namespace.rename(path("/w/d"), path("/e"), Origin.LOCAL));
        assertRejected(Reason.WRITE_ONCE, () -> create("/w/d/f", 0600));
        namespace.edit(
                path("/w/d/f"),
                current -> current.orElseThrow().toBuilder().setQuota(1).build(),
                WriteOptions.DEFAULT.withSameContent());
        assertRejected(Reason.NAME_TOO_LONG, () -> create("/s/four", 0600));
        create("/s/abc", 0600);
        assertThat(store.find(path("/s/abc")).orElseThrow().getAttributes().getTtlSec())
                .isEqualTo(180);
    }

    /** Regression test: moved files expired after the TTL of their old path. */
    @Test
    void moveOnlyEverExtendsTtl() throws Exception {
        rules = PathRules.parse("""
                {"version": 1, "locations": [{"locationPrefix": "/tmp/", "ttl": "1m"}, {"locationPrefix": "/logs/", "ttl": "1h"}]}""");
        FileChunk chunk =
                FileChunk.newBuilder().setFileId("3,01637037d6").setSize(1).build();
        for (String file : List.of("/tmp/x", "/tmp/y", "/logs/z", "/tmp/dir/a/x", "/keep/x", "/keep/dir/x")) {
            namespace.create(path(file), Entry.newBuilder().addChunks(chunk).build(), WriteOptions.DEFAULT);
        }
        namespace.create(
                path("/asked"),
                Entry.newBuilder()
                        .addChunks(chunk)
                        .setAttributes(FuseAttributes.newBuilder().setTtlSec(300))
                        .build(),
                WriteOptions.DEFAULT);
        assertThat(ttlOf("/tmp/dir/a/x")).isEqualTo(60);
        String[][] moves = {
            {"/tmp/x", "/out", "/out", "0", "copied"},
            {"/tmp/dir", "/kept", "/kept/a/x", "0", "copied"},
            {"/keep/x", "/tmp/new", "/tmp/new", "0", ""},
            {"/keep/dir", "/logs/dir", "/logs/dir/x", "0", ""},
            {"/logs/z", "/tmp/z", "/tmp/z", "3600", ""},
            {"/tmp/y", "/logs/y", "/logs/y", "3600", "copied"},
            {"/asked", "/elsewhere", "/elsewhere", "300", ""}
        };
        for (String[] move : moves) {
            data.copies.clear();
            namespace.rename(path(move[0]), path(move[1]), Origin.LOCAL);
            assertThat(ttlOf(move[2])).as("%s after the move", move[2]).isEqualTo(Integer.parseInt(move[3]));
            // The data lives as long as the entry.
            assertThat(data.copies)
                    .isEqualTo(move[4].isEmpty() ? List.of() : List.of(Ttl.covering(Integer.parseInt(move[3]))));
        }
    }

    /** Gateways move an object in their own transaction, which sees the entries at both keys. */
    @Test
    void transactionalMoveTakesTtlOfNewPath() throws Exception {
        rules = PathRules.parse("{\"version\": 1, \"locations\": [{\"locationPrefix\": \"/tmp/\", \"ttl\": \"1m\"}]}");
        FileChunk chunk =
                FileChunk.newBuilder().setFileId("3,01637037d6").setSize(1).build();
        namespace.create(path("/tmp/x"), Entry.newBuilder().addChunks(chunk).build(), WriteOptions.DEFAULT);
        data.copies.clear();
        for (String[] move : new String[][] {{"/tmp/x", "/kept", "0"}, {"/kept", "/tmp/back", "0"}}) {
            namespace.change(List.of(), changes -> {
                Entry file = changes.find(path(move[0])).orElseThrow();
                changes.delete(path(move[0]), DeleteOptions.DEFAULT.keepingData());
                return changes.create(
                        path(move[1]), file.toBuilder().clearName().build(), WriteOptions.DEFAULT);
            });
            assertThat(ttlOf(move[1])).as(move[1]).isEqualTo(Integer.parseInt(move[2]));
        }
        assertThat(data.copies).as("the data lives as long as the entry").containsExactly(Ttl.NONE);
    }

    @Test
    void rewritingRestartsTtlButAppendingDoesNot() throws Exception {
        FileChunk first =
                FileChunk.newBuilder().setFileId("3,01637037d6").setSize(1).build();
        FileChunk second =
                first.toBuilder().setFileId("3,02637037d6").setOffset(1).build();
        FileChunk third = first.toBuilder()
                .setFileId("3,03637037d6")
                .setModifiedTsNs((NOW - 5) * 1_000_000_000)
                .build();
        namespace.create(
                path("/f"),
                file("f", 0600, expiring(NOW - 50)).toBuilder().addChunks(first).build(),
                WriteOptions.DEFAULT);
        Written appended = namespace.edit(
                path("/f"),
                old -> old.orElseThrow().toBuilder().addChunks(second).build(),
                WriteOptions.DEFAULT);
        assertThat(appended.entry().getAttributes().getCrtime()).isEqualTo(NOW - 50);
        Written rewritten = namespace.edit(
                path("/f"),
                old -> old.orElseThrow().toBuilder()
                        .clearChunks()
                        .addChunks(third)
                        .build(),
                WriteOptions.DEFAULT);
        assertThat(rewritten.entry().getAttributes().getCrtime()).isEqualTo(NOW - 5);
    }

    @Test
    void oldModificationTimeDoesNotExpireObject() throws Exception {
        Entry object = file("f", 0600, expiring(NOW).setMtime(NOW - 1000)).toBuilder()
                .putExtended("Seaweed-X-Amz-Owner", ByteString.copyFromUtf8("anna"))
                .build();
        namespace.create(path("/f"), object, WriteOptions.DEFAULT);
        assertThat(namespace.find(path("/f"))).isPresent();
    }

    /** Regression test: the rule applied only to uploads. */
    @Test
    void protectsFilesMovedToWormPath() throws Exception {
        create("/open/old", 0600);
        create("/open/dir/a/x", 0600);
        rules = PathRules.parse("""
                {"version": 1, "locations": [{"locationPrefix": "/fixed/", "worm": true, "wormRetentionTimeSeconds": 3600}]}""");
        namespace.rename(path("/open/old"), path("/fixed/old"), Origin.LOCAL);
        namespace.rename(path("/open/dir"), path("/fixed/dir"), Origin.LOCAL);
        for (String file : List.of("/fixed/old", "/fixed/dir/a/x")) {
            assertRejected(Reason.WRITE_ONCE, () -> namespace.delete(path(file), DeleteOptions.DEFAULT));
            assertRejected(Reason.WRITE_ONCE, () -> namespace.rename(path(file), path("/out"), Origin.LOCAL));
        }
        // Its mtime is old, but retention counts from its arrival.
        Entry copied = Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0600).setMtime(1))
                .build();
        namespace.create(path("/fixed/copied"), copied, WriteOptions.DEFAULT.complete());
        assertRejected(Reason.WRITE_ONCE, () -> namespace.delete(path("/fixed/copied"), DeleteOptions.DEFAULT));
    }

    /** Otherwise a protected file could be modified through its other link. */
    @Test
    void rejectsHardLinksToProtectedFiles() throws Exception {
        create("/closed/x", 0600);
        create("/fixed/x", 0600);
        create("/open/x", 0600);
        rules = PathRules.parse(
                "{\"version\": 1, \"locations\": [{\"locationPrefix\": \"/closed/\", \"readOnly\": true},"
                        + " {\"locationPrefix\": \"/fixed/\", \"worm\": true}]}");
        assertRejected(Reason.READ_ONLY, () -> link("/closed/x", "/open/new"));
        assertRejected(Reason.WRITE_ONCE, () -> link("/fixed/x", "/open/new"));
        assertRejected(Reason.WRITE_ONCE, () -> link("/open/x", "/fixed/new"));
        link("/open/x", "/open/new");
        assertRejected(Reason.WRITE_ONCE, () -> namespace.rename(path("/open/new"), path("/fixed/new"), Origin.LOCAL));
        namespace.delete(path("/open/x"), DeleteOptions.DEFAULT);
        namespace.rename(path("/open/new"), path("/fixed/new"), Origin.LOCAL);
        assertThat(namespace.find(path("/fixed/new")))
                .as("it was the only remaining link")
                .isPresent();
    }

    /** The other link predates the rule, so it cannot be rejected. */
    @Test
    void wormFileCannotBeModifiedThroughOtherLink() throws Exception {
        create("/fixed/x", 0600);
        link("/fixed/x", "/open/x");
        rules = PathRules.parse("""
                {"version": 1, "locations": [{"locationPrefix": "/fixed/", "worm": true, "wormRetentionTimeSeconds": 3600},
                {"locationPrefix": "/tmp/", "ttl": "1m"}]}""");
        change("/open/x", file -> file.setQuota(1));
        change("/fixed/x", file -> file.getAttributesBuilder().setFileMode(0400));
        Entry fixed = namespace.find(path("/fixed/x")).orElseThrow();

        FileChunk chunk =
                FileChunk.newBuilder().setFileId("3,01637037d6").setSize(1).build();
        assertRejected(
                Reason.WRITE_ONCE, () -> namespace.append(path("/open/x"), List.of(chunk), WriteOptions.DEFAULT));
        assertRejected(
                Reason.WRITE_ONCE,
                () -> change("/open/x", file -> file.getAttributesBuilder().setFileMode(0600)));
        assertRejected(Reason.WRITE_ONCE, () -> change("/open/x", file -> file.setHardLinkCounter(1)));
        namespace.rename(path("/open/x"), path("/tmp/x"), Origin.LOCAL);
        link("/tmp/x", "/tmp/third");
        change("/tmp/x", file -> file.setWormEnforcedAtTsNs(0));
        namespace.delete(path("/tmp"), DeleteOptions.DEFAULT.recursively());
        // Mimics a restore from a metadata backup.
        assertRejected(
                Reason.WRITE_ONCE,
                () -> namespace.create(
                        path("/open/x"), fixed.toBuilder().addChunks(chunk).build(), WriteOptions.DEFAULT));
        assertThat(namespace.find(path("/fixed/x")).orElseThrow().toBuilder()
                        .setHardLinkCounter(2)
                        .build())
                .isEqualTo(fixed);
    }

    /** The rules match the directory's contents, not its own path. */
    @Test
    void directoryRenameEnforcesRulesOnContents() throws Exception {
        create("/dir/sub/x", 0600);
        link("/dir/sub/x", "/open/x");
        rules = PathRules.parse(
                "{\"version\": 1, \"locations\": [{\"locationPrefix\": \"/closed/sub/\", \"readOnly\": true},"
                        + " {\"locationPrefix\": \"/fixed/\", \"worm\": true}]}");
        assertRejected(Reason.READ_ONLY, () -> namespace.rename(path("/dir"), path("/closed"), Origin.LOCAL));
        assertRejected(Reason.WRITE_ONCE, () -> namespace.rename(path("/dir"), path("/fixed/dir"), Origin.LOCAL));
        change("/open/x", file -> file.setQuota(1));
        namespace.delete(path("/open/x"), DeleteOptions.DEFAULT);
        namespace.rename(path("/dir"), path("/fixed/dir"), Origin.LOCAL);
        assertRejected(Reason.WRITE_ONCE, () -> change("/fixed/dir/sub/x", file -> file.setQuota(2)));
    }

    /** Regression test: the file expired after a minute under all of its links. */
    @Test
    void linkInTtlPathDoesNotExpireFile() throws Exception {
        rules = PathRules.parse("{\"version\": 1, \"locations\": [{\"locationPrefix\": \"/tmp/\", \"ttl\": \"1m\"}]}");
        create("/open/x", 0600);
        link("/open/x", "/tmp/x");
        assertThat(ttlOf("/open/x")).isZero();
        namespace.rename(path("/tmp/x"), path("/open/y"), Origin.LOCAL);
        namespace.rename(path("/open/y"), path("/tmp/y"), Origin.LOCAL);
        assertThat(ttlOf("/open/x")).isZero();
    }

    private void change(String file, Consumer<Entry.Builder> edit) throws Exception {
        namespace.edit(
                path(file),
                current -> {
                    Entry.Builder changed = current.orElseThrow().toBuilder();
                    edit.accept(changed);
                    return changed.build();
                },
                WriteOptions.DEFAULT);
    }

    /** Creates a hard link, as mounts and SFTP do. */
    private void link(String file, String other) throws Exception {
        namespace.change(List.of(), changes -> {
            Entry known = changes.find(path(file)).orElseThrow();
            Entry linked = known.toBuilder()
                    .setHardLinkId(ByteString.copyFromUtf8("0123456789abcdef\1"))
                    .setHardLinkCounter(Math.max(1, known.getHardLinkCounter()) + 1)
                    .build();
            changes.create(path(file), linked, WriteOptions.DEFAULT);
            return changes.create(path(other), linked.toBuilder().clearName().build(), WriteOptions.DEFAULT);
        });
    }

    private int ttlOf(String file) throws IOException {
        return namespace.find(path(file)).orElseThrow().getAttributes().getTtlSec();
    }

    /** Regression test: the object itself was protected, but any of its ancestor directories could be deleted. */
    @Test
    void protectsAncestorsOfLockedObject() throws Throwable {
        namespace.create(
                path("/buckets/safe"),
                Entry.newBuilder()
                        .setIsDirectory(true)
                        .putExtended("Seaweed-X-Amz-Object-Lock-Enabled", ByteString.copyFromUtf8("true"))
                        .build(),
                WriteOptions.DEFAULT);
        String mode = "Seaweed-X-Amz-Object-Lock-Mode";
        String until = "Seaweed-X-Amz-Retention-Until-Date";
        String object = "/buckets/safe/dir/x.versions/v_1";
        List<Map<String, String>> locks = List.of(
                Map.of(mode, "COMPLIANCE", until, "" + (NOW + 1)),
                Map.of(mode, "GOVERNANCE", until, "" + (NOW + 1)),
                Map.of("Seaweed-X-Amz-Legal-Hold", "ON"));
        for (Map<String, String> lock : locks) {
            Entry.Builder locked = Entry.newBuilder()
                    .addChunks(FileChunk.newBuilder().setFileId("3,01637037d6").setSize(1));
            lock.forEach((key, value) -> locked.putExtended(key, ByteString.copyFromUtf8(value)));
            namespace.create(path(object), locked.build(), WriteOptions.DEFAULT);
            for (String each :
                    List.of(object, "/buckets/safe/dir/x.versions", "/buckets/safe/dir", "/buckets/safe", "/buckets")) {
                assertRejected(
                        Reason.WRITE_ONCE, () -> namespace.delete(path(each), DeleteOptions.DEFAULT.recursively()));
            }
            assertRejected(
                    Reason.WRITE_ONCE,
                    () -> namespace.rename(path("/buckets/safe/dir"), path("/buckets/safe/other"), Origin.LOCAL));
            // The gateway decides who may bypass the lock, and only in governance mode.
            Namespace.Transactional<Boolean> deletion = changes -> {
                changes.delete(path(object), DeleteOptions.DEFAULT);
                return true;
            };
            assertRejected(Reason.WRITE_ONCE, () -> namespace.change(List.of(path(object)), deletion));
            ThrowingCallable gateway = () -> namespace.changeObjects(List.of(path(object)), deletion);
            if (lock.containsValue("GOVERNANCE")) gateway.call();
            else assertRejected(Reason.WRITE_ONCE, gateway);
            namespace.edit(path(object), current -> Entry.getDefaultInstance(), WriteOptions.DEFAULT.withSameContent());
        }
        namespace.delete(path("/buckets/safe"), DeleteOptions.DEFAULT.recursively());
    }

    /**
     * Regression test: a path rule may use the same collection as a bucket, and its files were deleted with the bucket.
     */
    @Test
    void sharedCollectionOutlivesBucket() throws Exception {
        rules = PathRules.parse("""
                {"version": 1, "locations": [{"locationPrefix": "/logs/", "collection": "ruled"}]}""");
        data.files.put("used", 2L);
        FileChunk chunk =
                FileChunk.newBuilder().setFileId("3,01637037d6").setSize(1).build();
        for (String bucket : List.of("ruled", "used", "usual", "own", "others")) {
            data.hasOthers = bucket.equals("others");
            namespace.create(
                    path("/buckets/" + bucket + "/f"),
                    Entry.newBuilder().addChunks(chunk).build(),
                    WriteOptions.DEFAULT);
            namespace.delete(path("/buckets/" + bucket), DeleteOptions.DEFAULT.recursively());
        }
        List<DataDeletion> deleted = new ArrayList<>();
        store.read(Journal.DELETIONS, 0, record -> deleted.add(parse(record)));
        assertThat(deleted).extracting(DataDeletion::getCollection).containsExactly("", "", "", "own", "");
        assertThat(deleted).extracting(DataDeletion::getChunksCount).containsExactly(1, 1, 1, 0, 1);
    }

    /** SeaweedFS's mount links with two requests, so the filer cannot see that the names are in different buckets. */
    @Test
    void hardLinkOutsideBucketKeepsItsData() throws Exception {
        for (String bucket : List.of("kept", "deleted", "replaced")) {
            EntryPath inside = path("/buckets/" + bucket + "/d/f");
            Entry linked = Entry.newBuilder()
                    .addChunks(FileChunk.newBuilder().setFileId("3,01637037d6").setSize(1))
                    .setHardLinkId(ByteString.copyFromUtf8("0123456789abcde" + bucket.charAt(0) + "\1"))
                    .setHardLinkCounter(2)
                    .build();
            namespace.create(inside, linked, WriteOptions.DEFAULT);
            namespace.create(path("/outside/" + bucket), linked, WriteOptions.DEFAULT);
            if (bucket.equals("deleted")) namespace.delete(inside, DeleteOptions.DEFAULT);
            if (bucket.equals("replaced")) namespace.create(inside, Entry.getDefaultInstance(), WriteOptions.DEFAULT);
            namespace.delete(path("/buckets/" + bucket), DeleteOptions.DEFAULT.recursively());
            // SeaweedFS's S3 gateway drops the collection next.
            assertThatThrownBy(() -> namespace.requireDeletable(bucket)).hasMessageContaining("hard links");
        }
        List<DataDeletion> deleted = new ArrayList<>();
        store.read(Journal.DELETIONS, 0, record -> deleted.add(parse(record)));
        assertThat(deleted).extracting(DataDeletion::getCollection).containsOnly("");
        assertThat(deleted).extracting(DataDeletion::getChunksCount).containsOnly(0);

        data.files.put("kept", 1L);
        namespace.create(path("/buckets/kept/new"), Entry.getDefaultInstance(), WriteOptions.DEFAULT);
        assertThatThrownBy(() -> namespace.requireDeletable("kept")).hasMessageContaining("hard links");
        namespace.create(path("/buckets/deleted/new"), Entry.getDefaultInstance(), WriteOptions.DEFAULT);
        namespace.requireDeletable("deleted");
    }

    /** Copies no data, but records the requested TTL of each copy. */
    private static final class FakeStoredData implements StoredData {
        final Map<String, Long> files = new HashMap<>();
        final List<Ttl> copies = new ArrayList<>();
        boolean hasOthers;

        @Override
        public boolean isDefaultCollection(String collection) {
            return collection.equals("usual");
        }

        @Override
        public boolean isSoleNamespace() {
            return !hasOthers;
        }

        @Override
        public long files(String collection) {
            return files.getOrDefault(collection, 0L);
        }

        @Override
        public List<FileChunk> copy(EntryPath path, List<FileChunk> chunks, Ttl ttl) {
            copies.add(ttl);
            String id = "4,0" + copies.size() + "637037d6";
            return chunks.stream()
                    .map(chunk -> chunk.toBuilder().clearFid().setFileId(id).build())
                    .toList();
        }

        @Override
        public void discard(Collection<FileChunk> chunks) {}
    }

    /** Regression test: an overwritten file kept its entry forever but lost its data after the rule's TTL. */
    @Test
    void noEntryOutlivesItsData() throws Exception {
        namespace.create(
                path("/buckets/kept"),
                Entry.newBuilder()
                        .setIsDirectory(true)
                        .putExtended("Seaweed-X-Amz-Versioning", ByteString.copyFromUtf8("Enabled"))
                        .build(),
                WriteOptions.DEFAULT);
        List<String> old = List.of("/old", "/buckets/one/old", "/buckets/kept/old");
        for (String file : old) create(file, 0600);
        rules = PathRules.parse("""
                {"version": 1, "locations": [{"locationPrefix": "/", "ttl": "3m"}]}""");
        List<String> all = new ArrayList<>(old);
        for (int i = 0; i < 2; i++) all.addAll(List.of("/new", "/buckets/one/new", "/buckets/kept/new"));
        for (int i = 0; i < all.size(); i++) {
            EntryPath path = path(all.get(i));
            Ttl data = namespace.dataTtl(path);
            FileChunk chunk = FileChunk.newBuilder()
                    .setFileId("3,0" + (i + 1) + "637037d6")
                    .setSize(1)
                    .build();
            Entry file = namespace
                    .create(
                            path,
                            file(path.name(), 0600, FuseAttributes.newBuilder()).toBuilder()
                                    .addChunks(chunk)
                                    .build(),
                            WriteOptions.DEFAULT)
                    .entry();
            int kept = file.getAttributes().getTtlSec();
            assertThat(data.isNone() || kept > 0 && kept <= data.duration().toSeconds())
                    .as("%s has a TTL of %d s, and its data has %s", path, kept, data)
                    .isTrue();
            boolean expires = path.name().equals("new") && !path.isBelow(path("/buckets/kept"));
            assertThat(kept).as("%s", path).isEqualTo(expires ? 180 : 0);
        }
        FileChunk early = FileChunk.newBuilder()
                .setFileId("3,a1637037d6")
                .setSize(1)
                .setModifiedTsNs((NOW - 100) * 1_000_000_000)
                .build();
        Entry slow = namespace
                .create(path("/slow"), Entry.newBuilder().addChunks(early).build(), WriteOptions.DEFAULT)
                .entry();
        assertThat(slow.getAttributes().getTtlSec())
                .as("its first chunk is 100 s old")
                .isEqualTo(80);
        Entry copied = namespace
                .create(
                        path("/copied"),
                        slow.toBuilder()
                                .setAttributes(FuseAttributes.newBuilder().setCrtime(NOW - 100))
                                .build(),
                        WriteOptions.DEFAULT)
                .entry();
        assertThat(copied.getAttributes().getTtlSec())
                .as("its timestamps come from another cluster")
                .isEqualTo(180);
    }

    @Test
    void listsLargeDirectoriesPageByPage() throws Exception {
        for (int i = 0; i < 3000; i++) create("/d/%04d".formatted(i), 0600);
        List<String> seen = list("/d");
        assertThat(seen).hasSize(3000).isSorted().doesNotHaveDuplicates();
        namespace.rename(path("/d"), path("/e"), Origin.LOCAL);
        Await.until(
                "events for all files are published", Duration.ofSeconds(60), () -> events().size() == 3001 + 1 + 3000);
        assertThat(events().getLast()).isEqualTo("/d/2999>/e/2999");
    }

    private void create(String path, int mode) throws NamespaceException, IOException {
        namespace.create(path(path), file(path(path).name(), mode, FuseAttributes.newBuilder()), WriteOptions.DEFAULT);
    }

    private static Entry file(String name, int mode, FuseAttributes.Builder attributes) {
        return Entry.newBuilder()
                .setName(name)
                .setAttributes(attributes.setFileMode(mode).setMtime(NOW))
                .build();
    }

    private static FuseAttributes.Builder expiring(long created) {
        return FuseAttributes.newBuilder().setCrtime(created).setTtlSec(60);
    }

    private List<String> list(String directory) throws IOException {
        List<String> seen = new ArrayList<>();
        namespace.list(path(directory), NameRange.ALL, entry -> seen.add(entry.getName()));
        return seen;
    }

    /** Returns all events so far: {@code +} created, {@code -} deleted, {@code =} updated, {@code from>to} moved. */
    private List<String> events() throws IOException {
        List<String> events = new ArrayList<>();
        long[] last = new long[1];
        log.read(0, event -> {
            assertThat(event.getTsNs()).isGreaterThan(last[0]);
            last[0] = event.getTsNs();
            return events.add(text(event));
        });
        return events;
    }

    private static String text(SubscribeMetadataResponse event) {
        EventNotification change = event.getEventNotification();
        String old = change.hasOldEntry()
                ? EntryPath.of(event.getDirectory(), change.getOldEntry().getName())
                        .toString()
                : "";
        String now = change.hasNewEntry()
                ? EntryPath.of(change.getNewParentPath(), change.getNewEntry().getName())
                        .toString()
                : "";
        if (old.isEmpty()) return "+" + now;
        if (now.isEmpty()) return "-" + old;
        return old.equals(now) ? "=" + now : old + ">" + now;
    }

    private static void assertRejected(Reason reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        NamespaceException.class,
                        rejection -> assertThat(rejection.reason()).isEqualTo(reason));
    }

    private static EntryPath path(String text) {
        return EntryPath.parse(text);
    }
}
