package dev.kelpfs.filesystem;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FileChunkManifest;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.ChangeReceipt;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests files that gateways hold open during concurrent changes and server failures. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenFileIT {
    private static final EntryPath PATH = EntryPath.parse("/open/file");
    private static final int PIECE_BYTES = 4 << 20;

    private TestDirectory directory;
    private FilerCluster cluster;
    private FaultyTree files;

    /** A file tree that injects failures on demand. */
    private static final class FaultyTree extends ForwardingFileTree {
        volatile int piecesToFail;
        volatile boolean dropsResponse;

        FaultyTree(FileTree files) {
            super(files);
        }

        @Override
        public FileChunk storeChunk(EntryPath path, byte[] content, WriteSpec terms) throws IOException {
            if (piecesToFail > 0) {
                piecesToFail--;
                throw new IOException("no volume server responds");
            }
            return super.storeChunk(path, content, terms);
        }

        @Override
        public Entry modify(EntryPath path, EntryModification.Builder change) throws IOException {
            Entry result = super.modify(path, change);
            if (!dropsResponse) return result;
            dropsResponse = false;
            throw new IOException("connection lost before the response arrived");
        }
    }

    @BeforeAll
    void start() throws IOException {
        directory = TestDirectory.create("open-file");
        cluster = FilerCluster.start(directory);
        cluster.filer("open", UnaryOperator.identity());
        files = new FaultyTree(new LocalFileTree(cluster.files()));
    }

    @AfterAll
    void stop() throws IOException {
        cluster.close();
        directory.close();
    }

    private OpenFile open() throws IOException {
        OpenFile.Settings settings = new OpenFile.Settings(
                WriteSpec.of("", -1).withChunksOf(PIECE_BYTES), 2, Thread::startVirtualThread, InstantSource.system());
        return new OpenFile(
                files,
                settings,
                () -> PATH,
                files.find(PATH).orElse(Entry.getDefaultInstance()),
                BlockPool.forOneFile());
    }

    private void store(String text) throws IOException {
        OpenFile file = open();
        file.replace(FuseAttributes.newBuilder().setFileMode(0644).build());
        write(file, text.getBytes(UTF_8), 0);
        file.commit(PATH, false);
    }

    private static void write(OpenFile file, byte[] bytes, long offset) throws IOException {
        file.write(offset, ByteBuffer.wrap(bytes));
    }

    private String content() throws IOException {
        Entry entry = files.find(PATH).orElseThrow();
        int size = (int) EntryContent.size(entry);
        if (!entry.getContent().isEmpty()) return entry.getContent().toStringUtf8();
        try (InputStream in = files.open(entry.getChunksList(), 0, size)) {
            return new String(in.readNBytes(size), UTF_8);
        }
    }

    /** Regression test: the new content was committed with a hole in it. */
    @Test
    void failedUploadIsReportedAndRetried() throws Exception {
        store("the old content");
        OpenFile file = open();
        file.resize(0);
        files.piecesToFail = 1;
        write(file, "a".repeat(PIECE_BYTES).getBytes(UTF_8), 0);
        Await.until(
                "a later write reports the failure",
                Await.MAX_TIMEOUT,
                () -> catchThrowable(() -> write(file, new byte[] {'b'}, PIECE_BYTES)) != null);
        assertThat(content()).isEqualTo("the old content");
        file.commit(PATH, false);
        assertThat(content().startsWith("a".repeat(PIECE_BYTES))).isTrue();
    }

    @Test
    void truncatesInsideManifest() throws Exception {
        store("");
        FileChunk chunk = files.storeChunk(PATH, "0123456789".getBytes(UTF_8), WriteSpec.of("", 10));
        byte[] list = FileChunkManifest.newBuilder().addChunks(chunk).build().toByteArray();
        FileChunk manifest = files.storeChunk(PATH, list, WriteSpec.of("", list.length)).toBuilder()
                .setIsChunkManifest(true)
                .setSize(10)
                .build();
        files.modify(PATH, EntryModification.newBuilder().addChunks(manifest));
        OpenFile file = open();
        file.resize(4);
        file.resize(6);
        ByteBuffer preview = ByteBuffer.allocate(6);
        file.read(0, 6).copyTo(preview);
        file.commit(PATH, false);
        assertThat(content()).isEqualTo("0123\0\0").isEqualTo(new String(preview.array(), UTF_8));
    }

    @Test
    void scatteredWritesAreMergedIntoFewChunks() throws Exception {
        store(".".repeat(30_000));
        OpenFile file = open();
        for (int i = 0; i < 3_000; i++) write(file, new byte[] {'x'}, i * 10L);
        file.commit(PATH, false);

        assertThat(content()).isEqualTo("x.........".repeat(3_000));
        assertThat(files.find(PATH).orElseThrow().getChunksCount()).isEqualTo(2);
    }

    @Test
    void mergedWritesKeepAnotherClientsWriteToAGap() throws Exception {
        store(".".repeat(200));
        OpenFile file = open();
        for (int i = 0; i < 20; i++) write(file, new byte[] {'x'}, i * 10L);
        OpenFile other = open();
        write(other, new byte[] {'y'}, 5);
        other.commit(PATH, false);
        file.commit(PATH, false);

        assertThat(content()).isEqualTo("x....y...." + "x.........".repeat(19));
    }

    @Test
    void preservesConcurrentChanges() throws Exception {
        store("0123456789");
        OpenFile reader = open();
        OpenFile other = open();
        other.resize(3);
        other.change(attributes -> attributes.setFileMode(0600));
        other.commit(PATH, false);
        reader.change(attributes -> attributes.setUid(7));
        reader.commit(PATH, false);
        assertThat(content()).isEqualTo("012");
        FuseAttributes attributes = files.find(PATH).orElseThrow().getAttributes();
        assertThat(List.of(attributes.getFileMode(), attributes.getUid())).containsExactly(0600, 7);
    }

    @Test
    void unmodifiedFileSeesRemoteChanges() throws Exception {
        store("old");
        OpenFile reader = open();
        store("much newer");
        reader.refresh(files.find(PATH).orElseThrow());
        assertThat(reader.size()).isEqualTo(10);
        byte[] read = new byte[10];
        assertThat(reader.read(0, read.length).copyTo(ByteBuffer.wrap(read))).isEqualTo(10);
        assertThat(new String(read, UTF_8)).isEqualTo("much newer");
    }

    @Test
    void keepsDataIfCommitOutcomeIsUnknown() throws Exception {
        store("old");
        OpenFile file = open();
        file.resize(0);
        write(file, "new".getBytes(UTF_8), 0);
        files.dropsResponse = true;
        assertThatThrownBy(() -> file.commit(PATH, false)).hasMessageContaining("before the response arrived");
        file.close();
        assertThat(content()).isEqualTo("new");
    }

    @Test
    void appendOfUnknownOutcomeIsNotRepeated() throws Exception {
        store("0");
        OpenFile file = open();
        file.append(ByteBuffer.wrap(new byte[] {'A'}));
        files.dropsResponse = true;
        assertThatThrownBy(() -> file.commit(PATH, true)).hasMessageContaining("before the response arrived");
        assertThatThrownBy(() -> file.commit(PATH, false)).hasMessageContaining("cannot be repeated");
        assertThat(content()).isEqualTo("0A");
    }

    @Test
    void localAppendLeavesReceipt() throws Exception {
        store("0");
        OpenFile file = open();
        file.append(ByteBuffer.wrap(new byte[] {'A'}));
        EntryModification.Builder change = file.changes();
        Entry appended = files.modify(PATH, change);
        ChangeReceipt receipt = cluster.files().namespace().receipts().resolve(change.getId());
        assertThat(receipt.getOutcome().getEntry().getChunksList()).isEqualTo(appended.getChunksList());
    }

    @Test
    void failedLocalAppendIsResolvedAndRetried() throws Exception {
        store("0");
        OpenFile file = open();
        file.append(ByteBuffer.wrap(new byte[] {'A'}));
        // A piece that cannot be stored fails the commit in a way that does not reveal its outcome.
        EntryModification.Builder change = file.changes();
        change.getPiecesBuilder(0).setReplication("bad");
        Throwable failure = catchThrowable(() -> files.modify(PATH, change));
        assertThat(((FilerException) failure).doubt().orElseThrow().resolve()).isEmpty();
        file.commit(PATH, false);
        assertThat(content()).isEqualTo("0A");
    }

    @Test
    void changesInlineContentWithoutItsPath() throws Exception {
        Entry.Builder inline = Entry.newBuilder().setContent(ByteString.copyFromUtf8("0123456789"));
        inline.getAttributesBuilder().setFileSize(10);
        files.change(List.of(PATH), changes -> {
            changes.put(PATH, inline.build());
            return PATH;
        });
        OpenFile file = open();
        files.rename(PATH, PATH.parent().child("away"), true);
        write(file, "ab".getBytes(UTF_8), 2);
        file.spill();
        file.resize(7);
        write(file, "c".getBytes(UTF_8), 9);
        ByteBuffer read = ByteBuffer.allocate(9);
        file.read(1, 9).copyTo(read);
        assertThat(new String(read.array(), UTF_8)).isEqualTo("1ab456\0\0c");
        files.rename(PATH.parent().child("away"), PATH, true);
        file.commit(PATH, false);
        assertThat(content()).isEqualTo("01ab456\0\0c");
    }

    @Test
    void partialUploadDoesNotInheritHardLink() throws Exception {
        store("whole");
        EntryPath part = PATH.parent().child("file.part");
        files.change(List.of(PATH), changes -> {
            changes.put(
                    PATH,
                    changes.find(PATH).orElseThrow().toBuilder()
                            .setHardLinkId(ByteString.copyFrom(new byte[17]))
                            .setHardLinkCounter(2)
                            .build());
            return PATH;
        });
        OpenFile file = open();
        file.resize(0);
        write(file, "pa".getBytes(UTF_8), 0);
        file.completeAs(part);
        assertThat(content()).isEqualTo("whole");
        assertThat(files.find(part).orElseThrow().getHardLinkId()).isEmpty();
    }
}
