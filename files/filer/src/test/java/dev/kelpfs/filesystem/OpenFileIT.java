package dev.kelpfs.filesystem;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.filesystem.open.OpenFile;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.Collection;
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
        public WrittenContent store(EntryPath path, InputStream content, WriteSpec terms) throws IOException {
            if (piecesToFail > 0) {
                piecesToFail--;
                throw new IOException("no volume server responds");
            }
            return super.store(path, content, terms);
        }

        @Override
        public <T> T change(Collection<EntryPath> paths, Step<T> step) throws IOException {
            T result = super.change(paths, step);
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
        return OpenFile.existing(
                files, InstantSource.system(), PATH, files.find(PATH).orElseThrow());
    }

    private void store(String text) throws IOException {
        OpenFile file = OpenFile.create(
                files,
                InstantSource.system(),
                PATH,
                FuseAttributes.newBuilder().setFileMode(0644).build());
        file.truncate(0);
        write(file, text.getBytes(UTF_8), 0);
        file.commit();
    }

    private static void write(OpenFile file, byte[] bytes, long offset) throws IOException {
        file.write(bytes, 0, bytes.length, offset);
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
    void commitFailsAfterLostPiece() throws Exception {
        store("the old content");
        OpenFile file = open();
        file.truncate(0);
        files.piecesToFail = 1;
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 5; i++) write(file, new byte[PIECE_BYTES], (long) i * PIECE_BYTES);
                    file.commit();
                })
                .hasMessageContaining("no volume server responds");
        assertThatThrownBy(file::commit).hasMessageContaining("no volume server responds");
        file.discard();
        assertThat(content()).isEqualTo("the old content");
    }

    @Test
    void preservesConcurrentChanges() throws Exception {
        store("0123456789");
        OpenFile reader = open();
        OpenFile other = open();
        other.truncate(3);
        other.change(attributes -> attributes.setFileMode(0600));
        other.commit();
        reader.change(attributes -> attributes.setUid(7));
        reader.commit();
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
        assertThat(reader.read(read, 0, read.length, 0)).isEqualTo(10);
        assertThat(new String(read, UTF_8)).isEqualTo("much newer");
    }

    @Test
    void keepsDataIfCommitOutcomeIsUnknown() throws Exception {
        store("old");
        OpenFile file = open();
        file.truncate(0);
        write(file, "new".getBytes(UTF_8), 0);
        files.dropsResponse = true;
        assertThatThrownBy(file::commit).hasMessageContaining("before the response arrived");
        file.discard();
        assertThat(content()).isEqualTo("new");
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
        file.truncate(0);
        write(file, "pa".getBytes(UTF_8), 0);
        file.commitAs(part);
        assertThat(content()).isEqualTo("whole");
        assertThat(files.find(part).orElseThrow().getHardLinkId()).isEmpty();
    }
}
