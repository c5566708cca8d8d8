package dev.kelpfs.nio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.cluster.ClusterControl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.NIOFSDirectory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the contract against a bucket in a real cluster. */
class KelpFilesIT extends FilesContract {
    private static final ClusterControl SERVERS = new ClusterControl();
    private static Map<String, String> cluster = Map.of();
    private static final AtomicInteger TESTS = new AtomicInteger();

    @BeforeAll
    static void start(@TempDir Path data) {
        cluster = SERVERS.apply(List.of("start", data.toString(), "photos"));
    }

    @AfterAll
    static void stop() throws IOException {
        root().getFileSystem().close();
        SERVERS.apply(List.of("stop", cluster.get("cluster")));
    }

    private static Path root() {
        return Path.of(URI.create(cluster.get("files") + "/buckets/photos"));
    }

    /** Lucene exercises most file system features: locks, file and directory syncs, renames and random reads. */
    @Test
    void hostsLuceneIndex() throws IOException {
        Path index = directory();
        try (NIOFSDirectory directory = new NIOFSDirectory(index)) {
            try (IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig())) {
                for (int i = 0; i < 100; i++) {
                    Document document = new Document();
                    document.add(new StringField("name", "photo" + i, Field.Store.YES));
                    writer.addDocument(document);
                }
                writer.commit();
                writer.deleteDocuments(new Term("name", "photo7"));
            }
            try (DirectoryReader reader = DirectoryReader.open(directory)) {
                IndexSearcher searcher = new IndexSearcher(reader);
                assertThat(reader.numDocs()).isEqualTo(99);
                assertThat(searcher.count(new TermQuery(new Term("name", "photo7"))))
                        .isZero();
                int found = searcher.search(new TermQuery(new Term("name", "photo42")), 1).scoreDocs[0].doc;
                assertThat(searcher.storedFields().document(found).get("name")).isEqualTo("photo42");
            }
        }
    }

    /** Counts uploads, and rejects commits on demand. */
    private static final class ObservedFiles extends FilerFiles {
        final AtomicInteger uploads = new AtomicInteger();
        volatile boolean rejects;

        ObservedFiles() throws IOException {
            super(((KelpFileSystem) root().getFileSystem()).filerFiles().client(), List.of());
        }

        @Override
        public Entry modify(EntryPath path, EntryModification.Builder change) throws IOException {
            if (rejects) throw new FilerException(FilerException.Reason.BUSY, "busy");
            return super.modify(path, change);
        }

        @Override
        public FileChunk storeChunk(EntryPath path, byte[] content, WriteSpec spec) throws IOException {
            uploads.incrementAndGet();
            return super.storeChunk(path, content, spec);
        }

        /** Returns the session of another client. */
        FileSession session(boolean isTransfer) {
            WriteSpec data = WriteSpec.of(WriteSpec.NOT_COMPRESSED, -1).withChunksOf(4 << 20);
            OpenFiles open = new OpenFiles(
                    this,
                    new OpenFile.Settings(data, 2, client().threads(), InstantSource.system()),
                    isTransfer ? Optional.of(Runnable::run) : Optional.empty(),
                    Optional.empty());
            return new FileSession(this, FileUser.APPLICATION, open, new Random());
        }
    }

    private static FileChannel open(FileSession session, Path file, OpenOption... options) throws IOException {
        return session.open(KelpPath.of(file).entryPath(), Set.of(options), -1);
    }

    private static ByteBuffer bytes(String text) {
        return UTF_8.encode(text);
    }

    @Test
    void newLockSeesOtherClientsWritesDespiteBufferedOnes() throws IOException {
        Path file = Files.writeString(directory().resolve("records"), "..");
        try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
            channel.lock(0, 1, false);
            channel.write(bytes("A"), 0);
            try (FileChannel other = open(new ObservedFiles().session(false), file, WRITE)) {
                other.write(bytes("B"), 1);
            }
            channel.lock(1, 1, false);
            ByteBuffer read = ByteBuffer.allocate(2);
            channel.read(read, 0);
            assertThat(read.flip()).isEqualTo(bytes("AB"));
        }
    }

    @Test
    void lockIsReleasedIfItsCommitFails() throws IOException {
        Path file = Files.writeString(directory().resolve("records"), "..");
        FileChannel channel = FileChannel.open(file, WRITE);
        channel.write(bytes("A"), 0);
        new ObservedFiles().delete(KelpPath.of(file).entryPath());
        assertThatThrownBy(channel::lock).isInstanceOf(NoSuchFileException.class);
        try (FileChannel successor = FileChannel.open(file, CREATE, WRITE)) {
            assertThat(successor.tryLock()).isNotNull();
        }
        assertThatThrownBy(channel::close).isInstanceOf(NoSuchFileException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedCloseDiscardsWritesAndFailsTheirOtherWriters(boolean isTransfer) throws IOException {
        Path file = Files.writeString(directory().resolve("log"), "0");
        ObservedFiles files = new ObservedFiles();
        FileSession session = files.session(isTransfer);
        FileChannel reader = open(session, file, READ);
        FileChannel idle = open(session, file, APPEND);
        FileChannel first = open(session, file, APPEND);
        FileChannel second = open(session, file, APPEND);
        first.write(bytes("A"));
        second.write(bytes("B"));
        files.rejects = true;
        assertThatThrownBy(first::close).isInstanceOf(IOException.class);
        files.rejects = false;
        assertThatThrownBy(second::close).hasMessageContaining("discarded");
        idle.write(bytes("A"));
        idle.close();
        reader.close();
        assertThat(Files.readString(file)).isEqualTo("0A");
    }

    @Test
    void scatteredWritesToDeletedFileLeaveMemory() throws IOException {
        Path file = directory().resolve("scratch");
        ObservedFiles files = new ObservedFiles();
        FileSession session = files.session(false);
        try (FileChannel channel = open(session, file, CREATE, READ, WRITE)) {
            session.delete(KelpPath.of(file).entryPath());
            channel.write(bytes("A"), 0);
            for (int i = 1; i <= 17; i++) channel.write(ByteBuffer.allocate(1 << 20), i * (2L << 20));
            assertThat(files.uploads).hasPositiveValue();
            ByteBuffer read = ByteBuffer.allocate(1);
            channel.read(read, 0);
            assertThat(read.flip()).isEqualTo(bytes("A"));
        }
    }

    @Test
    void transfersThatCreateTheSameFileKeepEachOthersAppends() throws IOException {
        Path file = directory().resolve("log");
        try (FileChannel last = open(new ObservedFiles().session(true), file, CREATE, APPEND);
                FileChannel first = open(new ObservedFiles().session(true), file, CREATE, APPEND)) {
            first.write(bytes("A"));
            last.write(bytes("BB"));
        }
        assertThat(Files.readString(file)).isEqualTo("ABB");
    }

    @Test
    void interruptedUploadWithoutTruncationBecomesPartFile() throws IOException {
        Path file = directory().resolve("upload");
        FileSession session = new ObservedFiles().session(true);
        open(session, file, CREATE, WRITE).write(bytes("A"));
        session.end();
        assertThat(Files.exists(file)).isFalse();
        assertThat(Files.readString(file.resolveSibling("upload.part"))).isEqualTo("A");
    }

    @Override
    Path directory() throws IOException {
        return Files.createDirectory(root().resolve("test" + TESTS.incrementAndGet()));
    }
}
