package dev.kelpfs.filesystem;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.Durability;
import dev.kelpfs.core.Md5;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.filesystem.object.DefaultRetention;
import dev.kelpfs.filesystem.object.FolderEntry;
import dev.kelpfs.filesystem.object.ObjectLock;
import dev.kelpfs.filesystem.object.Retention;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.Versioning;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.fs.WholeFiles;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FileChunkManifest;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SSEType;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.s3.BucketMetadata;
import dev.kelpfs.wire.s3.EncryptionConfiguration;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules of buckets as the file API enforces them, in the filer's process and over the network. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BucketFilesIT {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final String SECRET = "plaintext-";

    private final AtomicInteger names = new AtomicInteger();
    private TestDirectory directory;
    private FilerCluster cluster;
    private Server filer;
    private FileTree stored;
    private FileTree local;
    private RemoteFileTree remote;

    private enum Side {
        LOCAL,
        REMOTE
    }

    private enum Kind {
        VERSIONED,
        SUSPENDED,
        ENCRYPTED,
        LOCKED_AND_ENCRYPTED
    }

    @BeforeAll
    void start() throws Exception {
        directory = TestDirectory.create("bucket-files");
        cluster = FilerCluster.start(directory);
        filer = cluster.filer("names", config -> config.with(FilerConfig.DURABILITY, Durability.RELAXED));
        stored = new LocalFileTree(cluster.files().stored());
        local = new LocalFileTree(cluster.files());
        remote = RemoteFileTree.connect(FilerClientOptions.of(filer.address()), id -> "");
    }

    @AfterAll
    void stop() throws IOException {
        remote.close();
        cluster.close();
        directory.close();
    }

    private FileTree files(Side side) {
        return side == Side.LOCAL ? local : remote;
    }

    /** Returns a new directory in the shared bucket of a kind, since every bucket needs volumes of its own. */
    private EntryPath in(Kind kind) throws IOException {
        EntryPath bucket = EntryPath.parse(
                "/buckets/" + kind.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        configure(bucket, entry -> {
            if (kind != Kind.ENCRYPTED)
                entry.putExtended(Versioning.ATTRIBUTE, text(kind == Kind.SUSPENDED ? "Suspended" : "Enabled"));
            if (kind == Kind.LOCKED_AND_ENCRYPTED) {
                entry.putExtended(Versioning.LOCK_ATTRIBUTE, text("Enabled"));
                DefaultRetention.put(entry, Optional.of(new DefaultRetention(Retention.Mode.COMPLIANCE, 1, 0)));
            }
            if (encrypts(kind))
                entry.setContent(BucketMetadata.newBuilder()
                        .setEncryption(EncryptionConfiguration.newBuilder()
                                .setSseAlgorithm(kind == Kind.ENCRYPTED ? "AES256" : "aws:kms"))
                        .build()
                        .toByteString());
        });
        EntryPath path = bucket.child("d" + names.incrementAndGet());
        local.create(path, folder());
        return path;
    }

    private static boolean encrypts(Kind kind) {
        return kind == Kind.ENCRYPTED || kind == Kind.LOCKED_AND_ENCRYPTED;
    }

    private void configure(EntryPath bucket, Consumer<Entry.Builder> settings) throws IOException {
        Entry.Builder entry = folder().toBuilder();
        settings.accept(entry);
        stored.change(List.of(bucket), changes -> {
            changes.put(bucket, entry.build());
            return bucket;
        });
    }

    private static ByteString text(String value) {
        return ByteString.copyFromUtf8(value);
    }

    private static Entry folder() {
        return blank(EntryMode.DIRECTORY | 0755).setIsDirectory(true).build();
    }

    private static Entry.Builder blank(int mode) {
        return Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(mode)
                        .setMtime(1_600_000_000)
                        .setCrtime(1_600_000_000));
    }

    private static void put(FileApi files, EntryPath path, String content) throws IOException {
        byte[] bytes = content.getBytes(UTF_8);
        WholeFiles.write(
                files, path, new ByteArrayInputStream(bytes), WriteSpec.of("", bytes.length), _ -> blank(0640));
    }

    private static String read(FileApi files, Entry file) throws IOException {
        try (InputStream in = files.open(file, 0, EntryContent.size(file))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static String read(FileApi files, EntryPath path) throws IOException {
        return read(files, files.find(path).orElseThrow());
    }

    private static OpenFile open(FileApi files, EntryPath path) throws IOException {
        Entry entry = files.find(path).isPresent()
                ? files.find(path).orElseThrow()
                : files.create(path, blank(0640).build()).entry();
        WriteSpec data = WriteSpec.of(WriteSpec.NOT_COMPRESSED, -1).withChunksOf(CHUNK_BYTES);
        return new OpenFile(
                files,
                new OpenFile.Settings(data, 2, Runnable::run, InstantSource.system()),
                () -> path,
                files.readable(path, entry),
                BlockPool.forOneFile());
    }

    private static ByteBuffer buffer(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    private static List<String> list(FileApi files, EntryPath path, NameRange range) throws IOException {
        List<String> found = new ArrayList<>();
        files.list(path, range, entry -> found.add(entry.getName()));
        return found;
    }

    private List<Entry> versions(EntryPath path) throws IOException {
        List<Entry> found = new ArrayList<>();
        stored.list(path.parent().child(path.name() + ".versions"), NameRange.ALL, found::add);
        return found.reversed();
    }

    /** Returns an object's versions, oldest first, with a dash for a delete marker. */
    private List<String> history(EntryPath path) throws IOException {
        List<String> contents = new ArrayList<>();
        for (Entry version : versions(path))
            contents.add(new StoredObject("", version).isDeleteMarker() ? "-" : read(local, version));
        return contents;
    }

    private static void assertRejected(Reason reason, ThrowingCallable call) {
        assertThatExceptionOfType(FilerException.class).isThrownBy(call).satisfies(rejected -> {
            assertThat(rejected.reason()).isEqualTo(reason);
            assertThat(rejected.changedNothing()).isTrue();
        });
    }

    @ParameterizedTest
    @EnumSource
    void everyWriteDeletionAndRenameKeepsTheOldVersion(Side side) throws IOException {
        FileTree files = files(side);
        EntryPath home = in(Kind.VERSIONED);
        EntryPath a = home.child("a");
        put(files, a, "one");
        put(files, a, "one");
        OpenFile file = open(files, a);
        file.append(buffer("+two"));
        file.finish(a);
        file.resize(2);
        file.finish(a);
        files.modify(a, EntryModification.newBuilder().setFileMode(0600));
        files.rename(a, home.child("b"), false);

        assertThat(files.find(home.child("b")).orElseThrow().getAttributes().getFileMode())
                .isEqualTo(0600);
        assertThat(files.delete(home.child("b"))).isTrue();
        assertThat(files.delete(home.child("b"))).isFalse();
        assertThat(history(a)).containsExactly("one", "one", "one+two", "on", "-");
        assertThat(history(home.child("b"))).containsExactly("on", "-");
        assertThat(list(files, home, NameRange.ALL)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anOpenFileYieldsOneLockedAndEncryptedVersionPerClose(Side side) throws IOException {
        FileTree files = files(side);
        EntryPath path = in(Kind.LOCKED_AND_ENCRYPTED).child("log");
        String line = SECRET.repeat(CHUNK_BYTES / 8);
        OpenFile file = open(files, path);
        for (int i = 1; i <= 3; i++) {
            file.append(buffer(line));
            file.commit(path, false);
            assertThat(read(files, path)).isEqualTo(line.repeat(i));
            assertNoPlaintext(files.find(path).orElseThrow());
        }
        open(files, path).finish(path);
        assertThat(WriteAttributes.isDraft(versions(path).getFirst()))
                .as("after a reader's close")
                .isTrue();
        file.finish(path);

        assertThat(history(path)).containsExactly(line.repeat(3));
        Entry version = versions(path).getFirst();
        assertThat(ObjectLock.of(version).retention()).isPresent();
        assertThat(version.getChunksList()).allMatch(chunk -> chunk.getSseType() != SSEType.NONE);
        assertThat(new StoredObject("", version).etag())
                .isEqualTo(HexFormat.of().formatHex(Md5.of(line.repeat(3).getBytes(UTF_8))));
    }

    @Test
    void aDraftBecomesALockedVersionWhenItIsSyncedOrSuperseded() throws IOException {
        EntryPath path = in(Kind.LOCKED_AND_ENCRYPTED).child("f");
        OpenFile file = open(remote, path);
        file.append(buffer("synced"));
        file.commit(path, true);
        file.append(buffer(", abandoned"));
        file.commit(path, false);
        put(local, path, "other");

        assertThat(history(path)).containsExactly("synced", "synced, abandoned", "other");
        assertThat(versions(path))
                .allMatch(version -> ObjectLock.of(version).retention().isPresent());
    }

    /** Checks that the volume servers' copy of a file does not contain {@link #SECRET}. */
    private void assertNoPlaintext(Entry file) throws IOException {
        for (FileChunk chunk : file.getChunksList()) {
            FileChunk bare = chunk.toBuilder()
                    .clearCipherKey()
                    .clearETag()
                    .setIsCompressed(false)
                    .setOffset(0)
                    .build();
            try (InputStream in = stored.open(List.of(bare), 0, chunk.getSize())) {
                assertThat(new String(in.readAllBytes(), UTF_8)).doesNotContain(SECRET);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void uncommittedChunksAreEncryptedAndOverwritesGetANewKeystream(Side side) throws IOException {
        FileTree files = files(side);
        EntryPath path = in(Kind.ENCRYPTED).child("f");
        put(files, path, SECRET.repeat(100));
        Entry before = stored.find(path).orElseThrow();
        OpenFile file = open(files, path);
        file.write(10, buffer("PLAINTEXT-" + SECRET));
        file.spill();
        assertNoPlaintext(file.uploaded());
        ByteBuffer preview = ByteBuffer.allocate(40);
        file.read(0, 40).copyTo(preview);
        file.finish(path);

        assertThat(new String(preview.array(), UTF_8)).isEqualTo(SECRET + "PLAINTEXT-" + SECRET + SECRET);
        assertThat(read(files, path)).isEqualTo(SECRET + "PLAINTEXT-" + SECRET.repeat(98));
        assertThat(stored.find(path).orElseThrow().getChunks(0).getSseMetadata())
                .isNotEqualTo(before.getChunks(0).getSseMetadata());
    }

    @ParameterizedTest
    @EnumSource
    void anEncryptedFileStaysEncryptedAfterTheDefaultIsRemoved(Side side) throws IOException {
        FileTree files = files(side);
        EntryPath path = in(Kind.ENCRYPTED).child("f");
        put(files, path, SECRET);
        configure(path.parent().parent(), _ -> {});
        OpenFile file = open(files, path);
        file.append(buffer(SECRET));
        file.spill();
        assertNoPlaintext(file.uploaded());
        file.commit(path, false);
        file.append(buffer(SECRET));
        file.commit(path, true);
        file.commit(path, true);
        assertNoPlaintext(file.stored());
        file.finish(path);

        assertThat(read(files, path)).isEqualTo(SECRET.repeat(3));
        assertThat(EntryContent.isEncryptedByGateway(stored.find(path).orElseThrow()))
                .isTrue();
    }

    /** A mount renames over an open file, and exchanges two files, with such a transaction. */
    @ParameterizedTest
    @EnumSource
    void aTransactionCannotMoveDataAcrossABucketBoundary(Side side) throws IOException {
        FileTree files = files(side);
        EntryPath version = in(Kind.VERSIONED).child("f");
        EntryPath outside = EntryPath.parse("/outside-" + side);
        put(files, version, "version");
        put(files, outside, "plain");

        for (List<EntryPath> move : List.of(
                List.of(version, outside), List.of(outside, in(Kind.ENCRYPTED).child("f")))) {
            assertRejected(
                    Reason.CROSS_BUCKET,
                    () -> files.change(move, changes -> {
                        Entry file = changes.require(move.getFirst());
                        changes.deleteKeepingData(move.getFirst());
                        changes.put(move.getLast(), file);
                        return true;
                    }));
        }
        assertThat(history(version)).containsExactly("version");
    }

    @Test
    void renamingDirectoriesLosesNoObjectWithADirectorysName() throws IOException {
        EntryPath home = in(Kind.VERSIONED);
        EntryPath target = home.child("t");
        WholeFiles.write(
                stored,
                target,
                new ByteArrayInputStream(new byte[3]),
                WriteSpec.of("", 3),
                _ -> blank(0640).putExtended("X-Amz-Meta-Kept", text("yes")));
        put(stored, target.child("x"), "x");
        remote.delete(target.child("x"));
        put(remote, home.child("s").child("f"), "f");

        remote.rename(home.child("s"), target, true);

        assertThat(FolderEntry.of(stored.find(target).orElseThrow())
                        .object()
                        .orElseThrow()
                        .getExtendedMap())
                .containsKey("X-Amz-Meta-Kept");
        EntryPath moved = home.parent().child("elsewhere").child("t");
        remote.rename(home, moved.parent(), false);
        assertThat(remote.find(home)).isEmpty();
        assertThat(read(remote, moved.child("f"))).isEqualTo("f");
        assertThat(history(moved)).containsExactly("\0\0\0");
        assertThat(history(target)).containsExactly("-");
    }

    @ParameterizedTest
    @EnumSource(names = {"VERSIONED", "SUSPENDED"})
    void aNullVersionInADirectorysEntryMovesWithIt(Kind kind) throws IOException {
        EntryPath home = in(kind);
        put(stored, home.child("d").child("a"), "object");
        put(stored, home.child("d").child("a").child("b"), "below");

        remote.rename(home.child("d"), home.child("e"), false);

        EntryPath moved = home.child("e").child("a");
        assertThat(list(remote, home, NameRange.ALL)).containsExactly("e");
        assertThat(read(remote, moved.child("b"))).isEqualTo("below");
        remote.delete(moved.child("b"));
        remote.delete(moved);
        assertThat(read(remote, moved)).isEqualTo("object");
    }

    @Test
    void anEncryptedObjectWithUntypedChunksInAManifestIsDecrypted() throws IOException {
        EntryPath path = in(Kind.ENCRYPTED).child("old");
        put(local, path, SECRET);
        Entry.Builder old = stored.find(path).orElseThrow().toBuilder();
        FileChunk data =
                old.getChunks(0).toBuilder().clearSseType().clearSseMetadata().build();
        byte[] list = FileChunkManifest.newBuilder().addChunks(data).build().toByteArray();
        FileChunk manifest = stored.storeChunk(path, list, WriteSpec.of("", list.length));
        old.setChunks(0, manifest.toBuilder().setIsChunkManifest(true).setSize(data.getSize()));
        EntryPath folded = path.parent().child("folded");
        stored.change(List.of(folded), changes -> {
            changes.deleteKeepingData(path);
            changes.put(folded, old.build());
            return folded;
        });

        assertThat(read(remote, folded)).isEqualTo(SECRET);
        assertThat(read(
                        remote,
                        remote.modify(folded, EntryModification.newBuilder().setCutTo(5))))
                .isEqualTo("plain");
    }

    @Test
    void aLargeDirectoryMovesInBatchesAndContinuesAfterAFailure() throws IOException {
        EntryPath home = in(Kind.VERSIONED);
        EntryPath from = home.child("from");
        EntryPath to = home.child("to");
        List<EntryPath> paths = new ArrayList<>();
        for (int i = 0; i < 4001; i++) paths.add(from.child("d" + i / 1500).child("f" + i));
        stored.change(List.of(from), changes -> {
            for (EntryPath path : paths) changes.put(path, blank(0640).build());
            return from;
        });
        paths.add(from.child("z"));
        put(local, paths.getLast(), "needs a volume server");
        cluster.setRules(filer, "{\"locations\":[{\"locationPrefix\":\"" + to + "/d1/\",\"readOnly\":true}]}");

        assertThatIOException().isThrownBy(() -> local.rename(from, to, false)).withMessageContaining("only part");
        Map<EntryPath, Entry> shown = new TreeMap<>();
        walk(local, home, shown);
        assertThat(shown).hasSameSizeAs(paths).containsKeys(paths.getFirst().moved(from, to), paths.getLast());
        assertThat(paths).allMatch(path -> shown.containsKey(path) != shown.containsKey(path.moved(from, to)));
        assertRejected(Reason.NOT_EMPTY, () -> remote.rename(in(Kind.VERSIONED), to, true));

        cluster.setRules(filer, "{}");
        remote.rename(from, to, false);

        shown.clear();
        walk(local, home, shown);
        assertThat(shown.keySet())
                .isEqualTo(paths.stream().map(path -> path.moved(from, to)).collect(Collectors.toSet()));
        assertThat(list(remote, home, NameRange.ALL)).containsExactly("to");
        assertThat(read(remote, to.child("z"))).isEqualTo("needs a volume server");
        assertThat(remote.find(to).orElseThrow().getExtendedMap()).doesNotContainKey(WriteAttributes.RENAME);
    }

    @Test
    void anInterruptedRenameKeepsNewerFilesAndAcceptsNoOtherTarget() throws IOException {
        EntryPath home = in(Kind.SUSPENDED);
        EntryPath from = home.child("from");
        EntryPath to = home.child("to");
        stored.change(List.of(from), changes -> {
            for (int i = 0; i < 1010; i++)
                changes.put(from.child("f" + i), blank(0640).build());
            return from;
        });
        put(local, from.child("z"), "older");
        cluster.setRules(filer, "{\"locations\":[{\"locationPrefix\":\"" + to + "/z\",\"readOnly\":true}]}");
        assertThatIOException().isThrownBy(() -> local.rename(from, to, false)).withMessageContaining("only part");
        cluster.setRules(filer, "{}");
        put(remote, to.child("z"), "newer");

        assertRejected(Reason.ALREADY_EXISTS, () -> remote.rename(from, to, false));
        assertRejected(Reason.ALREADY_EXISTS, () -> local.rename(from, to, true));
        assertThat(read(remote, to.child("z"))).isEqualTo("newer");
        assertThat(read(remote, from.child("z"))).isEqualTo("older");

        EntryPath other = home.child("other");
        assertRejected(Reason.NOT_PERMITTED, () -> remote.rename(from, other, false));
        local.rename(to, home.child("abandoned"), false);
        remote.rename(from, other, false);
        assertThat(read(remote, other.child("z"))).isEqualTo("older");
        assertThat(remote.find(other).orElseThrow().getExtendedMap()).doesNotContainKey(WriteAttributes.RENAME_TARGET);
    }

    /** Returns an encrypted object without what only recent gateways write. */
    private Entry.Builder asOfOlderGateway(EntryPath path) throws IOException {
        Entry.Builder old = stored.find(path).orElseThrow().toBuilder().removeExtended(WriteAttributes.ID);
        old.getChunksBuilderList().forEach(chunk -> chunk.clearSseType().clearSseMetadata());
        String key = old.getExtendedOrThrow(ContentAttributes.SERVER_KEY).toStringUtf8();
        return old.putExtended(ContentAttributes.SERVER_KEY, text(key.replace("keyCommitment", "unused")));
    }

    @ParameterizedTest
    @EnumSource
    void aFileThatMayOrMayNotBeEncryptedCanOnlyBeReplaced(Side side) throws IOException {
        FileTree files = files(side);
        EntryPath path = in(Kind.ENCRYPTED).child("old");
        put(local, path, SECRET);
        Entry old = asOfOlderGateway(path).build();
        stored.change(List.of(path), changes -> {
            changes.put(path, old);
            return path;
        });

        assertThatIOException().isThrownBy(() -> read(files, path)).withMessageContaining("cannot tell whether");
        assertRejected(
                Reason.NOT_PERMITTED,
                () -> files.modify(path, EntryModification.newBuilder().setCutTo(5)));
        assertThat(stored.find(path).orElseThrow().getChunksList()).isEqualTo(old.getChunksList());
        put(files, path, "replaced");
        assertThat(read(files, path)).isEqualTo("replaced");
    }

    @ParameterizedTest
    @EnumSource
    void anAppendToAnEmptyEncryptedObjectLeavesItsWriterEncrypted(Side side) throws IOException {
        FileTree files = files(side);
        EntryPath path = in(Kind.ENCRYPTED).child("f");
        put(files, path, "");
        configure(path.parent().parent(), _ -> {});
        OpenFile file = open(files, path);
        file.append(buffer(SECRET));
        file.spill();
        assertThat(file.uploaded().getChunksList()).isNotEmpty();
        assertNoPlaintext(file.uploaded());
        file.finish(path);

        assertThat(read(files, path)).isEqualTo(SECRET);
        assertNoPlaintext(stored.find(path).orElseThrow());
    }

    /** Older gateways stored no type in the chunks, and small objects inline. */
    @ParameterizedTest
    @CsvSource({"LOCAL, false", "LOCAL, true", "REMOTE, false", "REMOTE, true"})
    void anObjectIsEncryptedIfItsAttributesSaySo(Side side, boolean isInline) throws IOException {
        FileTree files = files(side);
        EntryPath home = in(Kind.ENCRYPTED);
        EntryPath path = home.child("old");
        put(local, path, SECRET);
        Entry.Builder old = asOfOlderGateway(path).putExtended(StoredObject.ETAG, text("tag"));
        if (isInline)
            old.setContent(ByteString.readFrom(stored.open(old.getChunksList(), 0, SECRET.length())))
                    .clearChunks();
        stored.change(List.of(path), changes -> {
            changes.put(path, old.build());
            changes.put(
                    home.child("customer"),
                    blank(0640)
                            .setContent(text("ciphertext"))
                            .putExtended(ContentAttributes.CUSTOMER_MD5, text("digest"))
                            .build());
            return path;
        });

        assertThat(read(files, path)).isEqualTo(SECRET);
        assertThat(read(files, files.modify(path, EntryModification.newBuilder().setFileMode(0600))))
                .isEqualTo(SECRET);
        assertThatIOException().isThrownBy(() -> read(files, home.child("customer")));
        OpenFile file = open(files, path);
        file.append(buffer("more"));
        file.spill();
        assertThat(read(file)).isEqualTo(SECRET + "more");
        file.finish(path);
        assertThat(read(files, path)).isEqualTo(SECRET + "more");
        assertNoPlaintext(stored.find(path).orElseThrow());
    }

    @Test
    void aRestartedFilerFinishesIdleDraftsAndTheirWritersContinue() throws Exception {
        AtomicReference<Duration> timeout = new AtomicReference<>(Duration.ofDays(1));
        Member member =
                cluster.restartableFiler("drafts", config -> config.with(FilerConfig.DRAFT_TIMEOUT, timeout.get()));
        Entry settings = stored.find(in(Kind.LOCKED_AND_ENCRYPTED).parent()).orElseThrow();
        EntryPath bucket = EntryPath.parse("/buckets/drafts");
        EntryPath path = bucket.child("idle");
        try (RemoteFileTree files =
                RemoteFileTree.connect(FilerClientOptions.of(member.server().address()), id -> "")) {
            files.create(bucket.parent(), folder());
            files.create(bucket, settings);
            // Deleted chunks stay readable until their volume is vacuumed.
            List<FileChunk> vacuumed = new ArrayList<>();
            FileTree afterVacuum = new ForwardingFileTree(files) {
                @Override
                public InputStream open(Entry file, long offset, long length) throws IOException {
                    if (!Collections.disjoint(file.getChunksList(), vacuumed)) throw new IOException("chunk not found");
                    return files.open(file, offset, length);
                }
            };
            files.create(path, blank(0640).build());
            OpenFile idle = open(afterVacuum, path);
            idle.append(buffer("first"));
            idle.commit(path, false);
            List<FileChunk> drafted = idle.stored().getChunksList();
            idle.write(4, buffer("T, second"));
            idle.spill();
            OpenFile superseded = open(files, bucket.child("superseded"));
            superseded.append(buffer("old"));
            superseded.commit(bucket.child("superseded"), false);
            put(files, bucket.child("superseded"), "new");

            member.stop();
            timeout.set(Duration.ofSeconds(1));
            member.start();
            FileTree raw = new LocalFileTree(cluster.files().stored());
            Map<EntryPath, Entry> versions = new TreeMap<>();
            Await.until("all drafts are finished", Duration.ofMinutes(1), () -> {
                walk(raw, bucket, versions);
                return versions.values().stream().noneMatch(WriteAttributes::isUnfinished);
            });
            assertThat(versions.values())
                    .allMatch(EntryContent::isEncryptedByGateway)
                    .allMatch(version -> ObjectLock.of(version).retention().isPresent());
            vacuumed.addAll(drafted);

            assertThat(read(idle)).isEqualTo("firsT, second");
            idle.finish(path);
            walk(raw, bucket, versions);
            List<String> contents = new ArrayList<>();
            for (Entry version : versions.values()) contents.add(read(files, version));
            assertThat(contents).containsExactly("firsT, second", "first", "new", "old");
        } finally {
            member.stop();
        }
    }

    private static String read(OpenFile file) throws IOException {
        ByteBuffer content = ByteBuffer.allocate((int) file.size());
        file.read(0, content.capacity()).copyTo(content);
        return new String(content.array(), UTF_8);
    }

    @Test
    void aVersionWithManifestsCanBeTruncatedWithoutSharingData() throws IOException {
        EntryPath path = in(Kind.VERSIONED).child("f");
        FileChunk one = local.storeChunk(path, new byte[] {'x'}, WriteSpec.of("", 1));
        List<FileChunk> chunks = new ArrayList<>();
        for (int i = 0; i < ChunkManifests.CHUNKS_PER_MANIFEST; i++)
            chunks.add(one.toBuilder().setOffset(i).build());
        local.create(path, blank(0640).addAllChunks(chunks).build());
        assertThat(versions(path).getFirst().getChunksList()).singleElement().matches(FileChunk::getIsChunkManifest);

        Entry cut = remote.modify(path, EntryModification.newBuilder().setCutTo(3));

        assertThat(read(remote, cut)).isEqualTo("xxx");
        assertThat(cut.getChunksList()).map(ChunkIds::of).doesNotContain(ChunkIds.of(one));
    }

    @ParameterizedTest
    @EnumSource
    void theInternalLayoutIsInvisibleAndUnwritable(Side side) throws IOException {
        FileTree files = files(side);
        EntryPath home = in(Kind.VERSIONED);
        put(files, home.child("doc"), "kept");
        EntryPath version = home.child("doc.versions")
                .child(versions(home.child("doc")).getFirst().getName());
        EntryPath part = home.parent().child(".uploads").child("part");
        put(stored, part, "part");

        for (EntryPath path : List.of(version, version.parent(), part, part.parent())) {
            assertThat(files.find(path)).isEmpty();
            assertThat(list(files, path, NameRange.ALL)).isEmpty();
            assertRejected(Reason.NOT_PERMITTED, () -> put(files, path, "forged"));
            assertRejected(Reason.NOT_PERMITTED, () -> files.delete(path));
            assertRejected(Reason.NOT_PERMITTED, () -> files.rename(path, home.child("out"), true));
            assertRejected(Reason.NOT_PERMITTED, () -> files.rename(home.child("doc"), path, true));
        }
        assertRejected(
                Reason.NOT_PERMITTED,
                () -> files.link(home.child("doc"), home.child("link"), new Random(1), Instant.EPOCH));
        assertRejected(
                Reason.NOT_EMPTY,
                () -> files.change(List.of(home.parent()), changes -> {
                    changes.delete(home.parent());
                    return true;
                }));
        assertThat(list(files, home.parent(), NameRange.ALL)).doesNotContain(".uploads");
        assertThat(history(home.child("doc"))).containsExactly("kept");
    }

    @ParameterizedTest
    @EnumSource
    void listsVersionsInTheOrderOfTheirNames(Side side) throws IOException {
        EntryPath home = in(Kind.VERSIONED);
        List<String> all = List.of(".a", "a", "a b", "a-b", "a.txt", "a.txt.gz", "a.version", "a.zip", "a0", "b");
        for (String name : all) put(local, home.child(name), "");

        for (int i = 0; i < all.size(); i++) {
            assertThat(list(files(side), home, new NameRange(all.get(i), true, "")))
                    .isEqualTo(all.subList(i, all.size()));
            assertThat(list(files(side), home, NameRange.after(all.get(i)))).isEqualTo(all.subList(i + 1, all.size()));
        }
        assertThat(list(files(side), home, NameRange.startingWith("a.v"))).containsExactly("a.version");
    }

    @Test
    void aRemovedDirectoryKeepsItsHistoryAndReturnsWithANewObject() throws IOException {
        EntryPath home = in(Kind.VERSIONED);
        EntryPath deep = home.child("x").child("y").child("f");
        put(remote, deep, "old");
        assertThat(remote.delete(home.child("x"), true)).isTrue();
        assertThat(list(remote, home, NameRange.ALL)).isEmpty();
        assertRejected(Reason.NOT_FOUND, () -> remote.create(deep, blank(0640).build()));

        put(stored, deep.parent().child("g"), "new");

        assertThat(list(remote, home, NameRange.ALL)).containsExactly("x");
        assertThat(list(remote, deep.parent(), NameRange.ALL)).containsExactly("g");
        assertThat(history(deep)).containsExactly("old", "-");
    }

    @ParameterizedTest
    @EnumSource
    void aQuotaRejectsOnlyWhatMakesTheBucketLarger(Side side) throws IOException {
        FileTree files = files(side);
        EntryPath bucket = EntryPath.parse("/buckets/quota");
        configure(bucket, entry -> entry.setQuota(100));
        EntryPath path = bucket.child("f");
        put(files, path, "x".repeat(90));
        assertRejected(Reason.QUOTA_EXCEEDED, () -> put(files, bucket.child("g"), "x".repeat(11)));
        put(files, path, "y".repeat(100));
        OpenFile file = open(files, path);
        file.append(buffer("z"));
        assertRejected(Reason.QUOTA_EXCEEDED, () -> file.finish(path));
        file.close();
        files.rename(path, bucket.child("g"), false);

        assertThat(read(files, bucket.child("g"))).isEqualTo("y".repeat(100));
        files.delete(bucket.child("g"));
    }

    @Test
    void concurrentAppendersAllSucceed() throws Exception {
        EntryPath path = in(Kind.LOCKED_AND_ENCRYPTED).child("log");
        put(local, path, "");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> writers = new ArrayList<>();
            for (String letter : List.of("a", "b", "c", "d")) {
                writers.add(threads.submit(() -> {
                    for (int i = 0; i < 5; i++) {
                        OpenFile file = open(letter.compareTo("c") < 0 ? local : remote, path);
                        file.append(buffer(letter));
                        file.finish(path);
                    }
                    return letter;
                }));
            }
            for (Future<?> writer : writers) writer.get();
        }
        assertThat(read(local, path).chars().sorted().toArray())
                .isEqualTo("aaaaabbbbbcccccddddd".chars().toArray());
        assertThat(versions(path)).hasSize(21);
    }

    @Test
    void aRemoteClientWaitsForALargeCopyWhichKeepsItsHoles() throws IOException {
        EntryPath home = in(Kind.VERSIONED);
        OpenFile file = open(remote, home.child("a"));
        file.write(1L << 40, buffer("end"));
        file.finish(home.child("a"));

        remote.rename(home.child("a"), home.child("b"), false);
        remote.change(List.of(home), changes -> {
            changes.put(home.child("c"), changes.require(home.child("b")));
            return true;
        });

        Entry copy = remote.find(home.child("c")).orElseThrow();
        assertThat(copy.getChunksList()).singleElement().returns(3L, FileChunk::getSize);
        assertThat(remote.open(copy, (1L << 40) - 1, 4)).hasContent("\0end");
    }

    @Test
    void subscribersSeeFilesRatherThanVersions() throws IOException {
        EntryPath home = in(Kind.VERSIONED);
        try (ChangeStream changes = remote.follow("test", home, remote.latestChange())) {
            put(local, home.child("f"), "1");
            assertThat(next(changes)).isEqualTo(" > f");
            put(local, home.child("f"), "2");
            assertThat(next(changes)).isEqualTo("f > f");
            local.delete(home.child("f"));
            assertThat(next(changes)).isEqualTo("f > ");
        }
    }

    private static String next(ChangeStream changes) throws IOException {
        EventNotification change = changes.next().orElseThrow().getEventNotification();
        return change.getOldEntry().getName() + " > " + change.getNewEntry().getName();
    }

    static Stream<Arguments> everyKind() {
        return Stream.of(Kind.values()).map(kind -> Arguments.of(kind, kind.ordinal() + Long.getLong("kelp.seed", 1)));
    }

    /** Whatever happens, the files match a model, and no two stored entries share data that deleting one would lose. */
    @ParameterizedTest
    @MethodSource("everyKind")
    void randomOperationsMatchAModel(Kind kind, long seed) throws IOException {
        Random random = new Random(seed);
        EntryPath home = in(kind);
        Map<EntryPath, String> model = new TreeMap<>();
        for (int step = 0; step < 60; step++) {
            FileTree files = random.nextBoolean() ? local : remote;
            if (kind == Kind.SUSPENDED)
                configure(
                        home.parent(),
                        entry -> entry.putExtended(
                                Versioning.ATTRIBUTE, text(random.nextInt(3) == 0 ? "Enabled" : "Suspended")));
            step(files, home, model, random, SECRET + step);
            Map<EntryPath, Entry> shown = new TreeMap<>();
            walk(files, home, shown);
            assertThat(shown.keySet()).as("step %d", step).isEqualTo(model.keySet());
            for (EntryPath path : shown.keySet())
                assertThat(read(files, shown.get(path)))
                        .as("%s at step %d", path, step)
                        .isEqualTo(model.get(path));
        }
        Map<EntryPath, Entry> all = new TreeMap<>();
        walk(stored, home, all);
        assertThat(all.values().stream()
                        .flatMap(entry -> entry.getChunksList().stream())
                        .map(ChunkIds::of))
                .doesNotHaveDuplicates();
        for (Entry entry : all.values()) {
            assertThat(WriteAttributes.isDraft(entry)).isFalse();
            assertThat(read(local, entry)).hasSize((int) EntryContent.size(entry));
            if (encrypts(kind)) assertNoPlaintext(entry);
        }
    }

    private static void walk(FileApi files, EntryPath path, Map<EntryPath, Entry> found) throws IOException {
        for (Listing entries = files.list(path); entries.hasNext(); ) {
            Entry entry = entries.next();
            if (EntryMode.isDirectory(entry)) walk(files, path.child(entry.getName()), found);
            else found.put(path.child(entry.getName()), entry);
        }
    }

    private static void step(FileTree files, EntryPath home, Map<EntryPath, String> model, Random random, String data)
            throws IOException {
        // These names are files at some times and directories at others.
        EntryPath path = home.child(List.of("a", "a.b", "c").get(random.nextInt(3)));
        EntryPath other = home.child(List.of("a", "a.b", "c").get(random.nextInt(3)));
        boolean isDirectory = files.find(path).filter(EntryMode::isDirectory).isPresent();
        EntryPath file = isDirectory ? path.child("f") : path;
        switch (random.nextInt(7)) {
            case 0 -> {
                put(files, file, data);
                model.put(file, data);
            }
            case 1, 2 -> {
                OpenFile open = open(files, file);
                String kept = model.getOrDefault(file, "");
                kept = kept.substring(0, random.nextInt(kept.length() + 1));
                open.resize(kept.length());
                if (random.nextBoolean()) open.commit(file, random.nextBoolean());
                open.write(kept.length(), buffer(data));
                open.finish(file);
                model.put(file, kept + data);
            }
            case 3 -> {
                files.change(List.of(path), changes -> {
                    changes.delete(path);
                    return path;
                });
                model.keySet().removeIf(each -> each.isWithin(path));
            }
            case 4 -> {
                if (files.create(path, folder()).isNew()) {
                    put(files, path.child("f"), data);
                    model.put(path.child("f"), data);
                }
            }
            case 5 -> {
                boolean isFree = files.find(other).isEmpty() || (model.containsKey(path) && model.containsKey(other));
                if (files.find(path).isEmpty() || !isFree) return;
                files.rename(path, other, true);
                if (model.containsKey(file)) model.put(file.moved(path, other), model.remove(file));
            }
            default -> {
                if (path.equals(other) || !model.containsKey(path) || !model.containsKey(other)) return;
                files.change(List.of(path, other), changes -> {
                    Entry first = changes.require(path);
                    Entry second = changes.require(other);
                    changes.deleteKeepingData(path);
                    changes.deleteKeepingData(other);
                    changes.put(path, second);
                    changes.put(other, first);
                    return true;
                });
                model.put(path, model.put(other, model.get(path)));
            }
        }
    }
}
