package dev.kelpfs.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.DeleteOutcome;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.RemoteEntry;
import dev.kelpfs.wire.filer.SSEType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests modifying existing files, including those written by other clients. */
class FileEditsIT {
    private static TestDirectory directory;
    private static LocalFiler filer;
    private static FilerClient client;
    private static FileSystem files;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("hadoop-edits");
        filer = new LocalFiler(directory);
        client = filer.client();
        files = FileSystem.newInstance(filer.configuration());
    }

    @AfterAll
    static void stop() throws IOException {
        files.close();
        client.close();
        filer.close();
        directory.close();
    }

    private static Path write(String path, String text) throws IOException {
        try (FSDataOutputStream out = files.create(new Path(path), true)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return new Path(path);
    }

    private static String read(Path path) throws IOException {
        try (FSDataInputStream in = files.open(path)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Creates a file as a non-Hadoop client would. */
    private static Path create(String name, Entry.Builder file) throws IOException {
        file.setName(name)
                .setAttributes(
                        FuseAttributes.newBuilder().setMtime(1).setCrtime(1).setFileMode(0644));
        client.create(CreateEntryRequest.newBuilder()
                .setDirectory("/others")
                .setEntry(file)
                .build());
        return new Path("/others", name);
    }

    @Test
    void concurrentXattrUpdatesAreNotLost() throws Exception {
        Path path = write("/attributes", "x");
        List<Callable<Void>> changes = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            String name = "user.n" + i;
            changes.add(() -> {
                files.setXAttr(path, name, new byte[] {1});
                return null;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            for (Future<Void> change : threads.invokeAll(changes)) change.get();
        } finally {
            threads.shutdown();
        }
        assertThat(files.listXAttrs(path)).hasSize(changes.size());
    }

    @Test
    void concatIsAtomic() throws Exception {
        Path whole = write("/join/whole", "one ");
        Path second = write("/join/second", "two ");
        Path third = write("/join/third", "three");
        files.concat(whole, new Path[] {second, third});
        assertThat(read(whole)).isEqualTo("one two three");
        assertThat(files.listStatus(new Path("/join"))).hasSize(1);

        assertThatThrownBy(() -> files.concat(whole, new Path[] {whole})).isInstanceOf(IOException.class);
        Path open = new Path("/join/open");
        try (FSDataOutputStream out = files.create(open)) {
            out.writeBytes("more");
            out.hflush();
            assertThatThrownBy(() -> files.concat(whole, new Path[] {open})).hasMessageContaining("open for writing");
        }
        assertThat(read(whole) + read(open)).isEqualTo("one two threemore");
    }

    @Test
    void concatDeletesTheManifestsOfItsSources() throws Exception {
        FileChunk chunk = client.data()
                .write("/others/listed", "two".getBytes(StandardCharsets.UTF_8), 0, Placement.DEFAULT, false);
        FileChunk manifest = client.data()
                .storeManifest(
                        "/others/listed",
                        FileChunk.getDefaultInstance(),
                        List.of(chunk),
                        ChunkIds.of(chunk).orElseThrow().volume());
        Path listed = create("listed", Entry.newBuilder().addChunks(manifest));
        Path whole = write("/others/joined", "one");
        files.concat(whole, new Path[] {listed});
        assertThat(read(whole)).isEqualTo("onetwo");
        try (KelpClient volumes = KelpClient.connect(
                ClientOptions.of(ServerAddress.parse(client.configuration().getMasters(0))))) {
            Await.until(
                    "the manifest is deleted",
                    Await.MAX_TIMEOUT,
                    () -> volumes.info(ChunkIds.of(manifest).orElseThrow()).isEmpty());
            assertThat(read(whole)).isEqualTo("onetwo");
        }
    }

    /** The data would be lost when the source file's bucket or other hard link is deleted, or its TTL expires. */
    @Test
    void concatRejectsDataWithDifferentLifetime() throws Exception {
        Path whole = create("whole", Entry.newBuilder().setContent(ByteString.copyFromUtf8("one")));
        Path elsewhere = write("/others/below/file", "two");
        assertThatThrownBy(() -> files.concat(whole, new Path[] {elsewhere})).hasMessageContaining("directory");
        Path link = create(
                "link",
                Entry.newBuilder()
                        .setContent(ByteString.copyFromUtf8("two"))
                        .setHardLinkId(ByteString.copyFromUtf8("a link of 17 byte"))
                        .setHardLinkCounter(2));
        assertThatThrownBy(() -> files.concat(whole, new Path[] {link})).hasMessageContaining("hard link");
        assertThat(read(whole) + read(link)).isEqualTo("onetwo");
    }

    @Test
    void appendsToAndTruncatesInlineContent() throws Exception {
        Path path = create("small", Entry.newBuilder().setContent(ByteString.copyFromUtf8("hello world")));
        assertThat(read(path)).isEqualTo("hello world");
        files.truncate(path, 5);
        assertThat(read(path)).isEqualTo("hello");
        assertThat(files.getFileStatus(path).getModificationTime())
                .as("truncate updates the modification time")
                .isGreaterThan(1000);

        Path other = create("other", Entry.newBuilder().setContent(ByteString.copyFromUtf8("hello")));
        try (FSDataOutputStream out = files.append(other)) {
            out.writeBytes(", kelp");
        }
        assertThat(read(other)).isEqualTo("hello, kelp");
    }

    /** Otherwise they would silently read as zeros or as ciphertext. */
    @Test
    void rejectsRemoteAndEncryptedContent() throws Exception {
        Path elsewhere = create(
                "elsewhere",
                Entry.newBuilder()
                        .setRemoteEntry(RemoteEntry.newBuilder()
                                .setStorageName("gone")
                                .setRemoteSize(5)
                                .setRemoteMtime(2)));
        assertThat(files.getFileStatus(elsewhere).getLen()).isEqualTo(5);
        assertThatThrownBy(() -> files.open(elsewhere))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("remote storage");

        FileChunk chunk = FileChunk.newBuilder()
                .setFileId("3,01637037d6")
                .setSize(5)
                .setSseType(SSEType.SSE_C)
                .build();
        Path encrypted = create("encrypted", Entry.newBuilder().addChunks(chunk));
        assertThatThrownBy(() -> files.open(encrypted))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("SSE-C");
    }

    @Test
    void firstHsyncDoesNotReuploadData() throws Exception {
        Configuration small = filer.configuration();
        small.setInt("fs.seaweed.buffer.size", 64 << 10);
        Path path = new Path("/synced");
        byte[] content = new byte[18_000_000];
        new Random(7).nextBytes(content);
        try (FileSystem smallBuffer = FileSystem.newInstance(small);
                FSDataOutputStream out = smallBuffer.create(path)) {
            out.write(content);
            assertThat(files.getFileStatus(path).getLen())
                    .as("a large file is committed in parts")
                    .isGreaterThan(16_000_000);
            out.hflush();
            List<String> flushed = chunks(path);
            out.hsync();
            assertThat(chunks(path)).isEqualTo(flushed);
            out.write(content, 0, 100);
            out.hsync();
            assertThat(chunks(path)).hasSize(flushed.size() + 1);
        }
        try (FSDataInputStream in = files.open(path)) {
            assertThat(in.readNBytes(content.length)).isEqualTo(content);
            assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOf(content, 100));
        }
    }

    @Test
    void proxiesDataThroughFiler() throws Exception {
        Configuration proxied = filer.configuration();
        proxied.set("fs.seaweed.volume.server.access", "filerProxy");
        Path path = new Path("/proxied");
        try (FileSystem viaFiler = FileSystem.newInstance(proxied)) {
            try (FSDataOutputStream out = viaFiler.create(path)) {
                out.writeBytes("hello, ");
                out.hflush();
                out.hsync();
                out.writeBytes("kelp");
            }
            try (FSDataInputStream in = viaFiler.open(path)) {
                in.seek(2);
                assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                        .isEqualTo("llo, kelp");
            }
        }

        ServerAddress nowhere = ServerAddress.parse("127.0.0.1:1");
        FileId id = FileId.parse(chunks(path).get(0));
        try (KelpClient alone = KelpClient.connect(
                ClientOptions.of(nowhere).withRetryTimeout(Duration.ZERO).through(filer.address()))) {
            assertThat(alone.get(id).orElseThrow().readAll()).isNotEmpty();
            assertThat(alone.deleteAll(List.of(id))).containsExactly(new DeleteOutcome.Deleted(id));
        }
    }

    private static List<String> chunks(Path path) throws IOException {
        return client.find(path.toString()).orElseThrow().getChunksList().stream()
                .map(FileChunk::getFileId)
                .toList();
    }

    /**
     * Expects the value that HDFS returns for the same content; 123456789 is the standard CRC-32C test vector. Source:
     * RFC 3720, Appendix B.4.
     */
    @Test
    void checksumsMatchHdfs() throws Exception {
        Path path = write("/sum", "123456789");
        assertThat(files.getFileChecksum(path)).isNull();
        Configuration comparing = filer.configuration();
        comparing.set("dfs.checksum.combine.mode", "COMPOSITE_CRC");
        try (FileSystem summing = FileSystem.newInstance(comparing)) {
            assertThat(summing.getFileChecksum(path).getAlgorithmName()).isEqualTo("COMPOSITE-CRC32C");
            assertThat(HexFormat.of().formatHex(summing.getFileChecksum(path).getBytes()))
                    .isEqualTo("e3069283");
            assertThat(summing.getFileChecksum(path, 0).getBytes()).containsOnly(0);
        }
    }
}
