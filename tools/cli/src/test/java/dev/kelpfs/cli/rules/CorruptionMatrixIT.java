package dev.kelpfs.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kelpfs.cli.client.BitFlip;
import dev.kelpfs.cli.client.InProcessCluster;
import dev.kelpfs.cli.client.InProcessCluster.ShellResult;
import dev.kelpfs.cli.client.StoredRecord;
import dev.kelpfs.cli.client.StoredRecord.Field;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Flips a bit in a stored file and reads it through every protocol. No wrong byte may arrive, not even before an error.
 * The read must succeed if a replica or the other shards are intact, and fail otherwise. Use {@code -Dkelp.allCells=true} for every combination.
 */
class CorruptionMatrixIT {
    /** Large enough to be streamed, and to be sent without copying. */
    private static final int BYTES = 300_000;

    /** By default, a first read covers a small range and a repeated read the whole file. */
    private static final boolean ALL_CELLS = Boolean.getBoolean("kelp.allCells");

    private static final int FLIPPED = 200_000;
    private static final int SHARD_BLOCK_BYTES = 1 << 20;

    private static final Seed SEED = Seed.announced("corruption matrix");
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Map<String, VolumeId> VOLUMES = new HashMap<>();

    private static TestDirectory directory;
    private static AllProtocolsCluster cluster;
    private static List<Path> directories;
    private static NioAdapter nio;
    private static List<ProtocolAdapter> protocols;

    private enum Layout {
        SINGLE("000"),
        REPLICATED("011"),
        CODED("000");

        final String replication;

        Layout(String replication) {
            this.replication = replication;
        }
    }

    private record StoredFile(String path, FileId chunk, byte[] content) {
        String volume() {
            return chunk.volume().toString();
        }

        List<BitFlip> flips(int at) throws IOException {
            return BitFlip.find(directories, volume(), content, at);
        }
    }

    /**
     * One cell of the matrix.
     *
     * @param wasRead whether the file was read before the flip, so that the servers have its block checksums
     */
    private record Read(ProtocolAdapter protocol, boolean wasRead, int from, int count, StoredFile file) {
        @Override
        public String toString() {
            return file.path;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        directory = TestDirectory.create("matrix");
        cluster = new AllProtocolsCluster(directory, RealDisk.create(), true);
        cluster.servers().startStopped();
        directories = BitFlip.directories(cluster.servers());
        nio = new NioAdapter(cluster.servers().filer());
        protocols = Stream.concat(cluster.protocols().stream(), Stream.of(nio)).toList();
    }

    @AfterAll
    static void stop() throws Exception {
        HTTP.close();
        nio.close();
        cluster.close();
        directory.close();
    }

    @Test
    void failsWithoutIntactCopyAndNamesPaths() throws Exception {
        List<Read> reads = store("single", "000");
        StoredFile scrubbed = store("/buckets/single/never-read", "000", BYTES);
        StoredFile intact = store("/buckets/single/intact", "000", BYTES);
        for (Read read : reads) {
            prepare(read);
            read.file.flips(FLIPPED).getFirst().apply();
            assertThat(succeeds(read)).as("%s succeeds", read).isFalse();
        }
        awaitCheck(report -> reads.stream().allMatch(read -> report.contains(read.file.path + ":")));

        scrubbed.flips(FLIPPED).getFirst().apply();
        assertThat(shell("lock; volume.scrub").succeeded()).isFalse();
        ShellResult check = shell("cluster.check");
        assertThat(check.succeeded()).isFalse();
        assertThat(check.out()).contains(scrubbed.path).doesNotContain(intact.path);

        for (ProtocolAdapter protocol : protocols) {
            if (protocol.unsupported().contains(Operation.COPY_OUT)) continue;
            assertThatThrownBy(() -> protocol.run(Operation.COPY_OUT, scrubbed.path, "/buckets/single/copy"))
                    .as("copy through " + protocol.name())
                    .isInstanceOf(Exception.class);
        }

        cluster.filer().data().store(scrubbed.path, new ByteArrayInputStream(new byte[1]), Entry.getDefaultInstance());
        assertThat(shell("fs.rm -r /buckets/single/cells").succeeded()).isTrue();
        awaitCheck(report -> !report.contains(
                "could not be repaired: volume " + reads.getFirst().file.volume() + " "));
    }

    @Test
    void readsAndRepairsFromIntactReplica() throws Exception {
        List<Read> reads = store("replicated", "011");
        assertThat(shell("lock; volume.check.disk").succeeded())
                .as("the replicas are in sync")
                .isTrue();
        for (Read read : reads) {
            prepare(read);
            // The filer reads from the last server directly, so keep the first one intact.
            for (BitFlip flip : read.file.flips(FLIPPED).subList(1, 3)) flip.apply();
            assertThat(succeeds(read)).as("%s succeeds", read).isTrue();
        }
        for (Read read : reads) readFromEveryServer(read.file);
        // Unlike a read, this command fails unless every replica is intact.
        Await.until(
                "all replicas are repaired",
                Await.MAX_TIMEOUT,
                () -> shell("fs.verify /buckets/replicated").succeeded());
        awaitCheck(report -> !report.contains(
                "could not be repaired: volume " + reads.getFirst().file.volume() + " "));
    }

    @Test
    void reconstructsFromOtherShards() throws Exception {
        List<Read> reads = store("coded", "000");
        StoredFile large = store("/buckets/coded/large", "000", 2 * SHARD_BLOCK_BYTES);
        StoredFile lost = store("/buckets/coded/lost", "000", BYTES);

        ShellResult encoded = shell("lock; ec.encode -ratio=" + BitFlip.RATIO + " -volumeId=" + large.volume());
        assertThat(encoded.succeeded()).as(encoded.err()).isTrue();
        // This comes first, because the repairs that later reads start could undo its flips.
        failsUntilShardIsRestored(lost);

        for (Read read : reads) {
            prepare(read);
            BitFlip flip = read.file.flips(FLIPPED).getFirst();
            flip.apply();
            assertThat(succeeds(read)).as("%s succeeds", read).isTrue();
            flip.undo();
        }
        // This record spans several shards, and only one of them must be reconstructed.
        for (int at : new int[] {FLIPPED, FLIPPED + SHARD_BLOCK_BYTES}) {
            BitFlip flip = large.flips(at).getFirst();
            flip.apply();
            readFromEveryServer(large);
            flip.undo();
        }
    }

    /** Uses the blob API, whose records have every field, and whose responses show most of them. */
    @ParameterizedTest
    @EnumSource
    void detectsFlipInEveryField(Layout layout) throws Exception {
        assumeTrue(ALL_CELLS || layout == Layout.SINGLE);
        String collection = "fields-" + layout.ordinal();
        grow(collection, layout.replication);
        record Cell(Field field, FileId id, List<Object> intact, List<StoredRecord> records) {}
        List<Cell> cells = new ArrayList<>();
        try (KelpClient client =
                KelpClient.connect(ClientOptions.of(cluster.servers().masterAddress()))) {
            for (Field field : Field.values()) {
                // Small records are parsed in one piece, and large ones in parts.
                for (int bytes : new int[] {1000 + field.ordinal(), BYTES / 2 + field.ordinal()}) {
                    Assignment assigned = client.assign(
                            Placement.DEFAULT.inCollection(collection).replicated(layout.replication), 1);
                    String server = assigned.servers().getFirst().url();
                    HttpRequest put = HttpRequest.newBuilder(
                                    URI.create("http://" + server + "/" + assigned.id() + "?ttl=3d"))
                            .header("Content-Type", "multipart/form-data; boundary=b")
                            .header("Seaweed-Color", "red")
                            .POST(BodyPublishers.concat(
                                    BodyPublishers.ofString(
                                            "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.bin\"\r\nContent-Type: audio/x-test\r\nContent-Encoding: gzip\r\n\r\n"),
                                    BodyPublishers.ofByteArray(gzip(new Seed(SEED.value() + bytes).bytes(bytes))),
                                    BodyPublishers.ofString("\r\n--b--\r\n")))
                            .build();
                    HttpAdapter.checkResponse(HTTP.send(put, BodyHandlers.ofString()));
                    cells.add(new Cell(
                            field,
                            assigned.id(),
                            response(server, assigned.id()),
                            StoredRecord.find(directories, assigned.id())));
                }
            }
        }
        if (layout == Layout.CODED) encode(cells.stream().map(Cell::id));
        for (Cell cell : cells) {
            assertThat(cell.intact)
                    .as("the record has all fields")
                    .doesNotContain("")
                    .contains(200);
            BitFlip flip = cell.records.getLast().flip(cell.field, directories);
            flip.apply();
            for (InProcessCluster.Node server : cluster.servers().servers()) {
                List<Object> found = response(server.address(), cell.id);
                if (layout != Layout.SINGLE || (int) found.getFirst() < 500)
                    assertThat(found)
                            .as("%s of %s from %s", cell.field, cell.id, server.address())
                            .isEqualTo(cell.intact);
            }
            flip.undo();
        }
    }

    /** Flips the flags that decide how the data is interpreted, in the files whose content that would change. */
    @ParameterizedTest
    @CsvSource({"REPLICATED,true", "CODED,true", "SINGLE,false", "CODED,false"})
    void contentSurvivesFlippedFlag(Layout layout, boolean hasChecksum) throws Exception {
        String bucket = "flags-" + layout.ordinal() + "-" + hasChecksum;
        assertThat(shell("s3.bucket.create -name=" + bucket).succeeded()).isTrue();
        grow(bucket, layout.replication);
        record Cell(Field field, Read read, List<StoredRecord> records) {}
        List<Cell> cells = new ArrayList<>();
        for (ProtocolAdapter protocol : protocols) {
            Map<String, byte[]> files = Map.of(
                    "compressed.txt", "a line of text\n".repeat(1000).getBytes(StandardCharsets.UTF_8),
                    "small.gz", gzip(SEED.bytes(1000)),
                    "large.gz", gzip(SEED.bytes(BYTES / 2)),
                    "manifest.json", "{\"size\": 1000, \"chunks\": []}".getBytes(StandardCharsets.UTF_8));
            for (Map.Entry<String, byte[]> each : files.entrySet()) {
                String path = "/buckets/" + bucket + "/" + protocol.name().replace(' ', '-') + "-" + each.getKey();
                FileId chunk = ChunkIds.of(upload(path, layout.replication, each.getValue())
                                .getChunks(0))
                        .orElseThrow();
                List<StoredRecord> records = StoredRecord.find(directories, chunk);
                assertThat(records.getLast().isGzip()).as(path).isEqualTo(path.endsWith(".txt"));
                if (!hasChecksum) records.getLast().clearPadding();
                Read read = new Read(
                        protocol, false, 0, each.getValue().length, new StoredFile(path, chunk, each.getValue()));
                cells.add(new Cell(path.endsWith(".json") ? Field.MANIFEST_FLAG : Field.GZIP_FLAG, read, records));
            }
        }
        if (layout == Layout.CODED) encode(cells.stream().map(cell -> cell.read.file.chunk));
        for (Cell cell : cells) {
            List<BitFlip> flips = new ArrayList<>();
            for (StoredRecord record : cell.records.subList(cell.records.size() / 2, cell.records.size()))
                flips.add(record.flip(cell.field, directories));
            for (BitFlip flip : flips) flip.apply();
            assertThat(succeeds(cell.read)).as("%s succeeds", cell.read).isTrue();
            if (layout == Layout.SINGLE) assertCopiesAreIntact(cell.read);
            for (BitFlip flip : flips) flip.undo();
        }
    }

    private static void assertCopiesAreIntact(Read read) throws Exception {
        StoredFile file = read.file;
        // This is how fs.mergeVolumes copies a chunk.
        FileChunk chunk = cluster.filer()
                .data()
                .copyTo(file.path, cluster.filer().find(file.path).orElseThrow().getChunks(0), file.chunk.volume());
        readFromEveryServer(new StoredFile(file.path, ChunkIds.of(chunk).orElseThrow(), file.content));
        if (read.protocol.unsupported().contains(Operation.COPY_OUT)) return;
        StoredFile copy = new StoredFile(file.path + "-copy", file.chunk, file.content);
        read.protocol.run(Operation.COPY_OUT, file.path, copy.path);
        assertThat(succeeds(new Read(read.protocol, false, 0, read.count, copy)))
                .as(copy.path)
                .isTrue();
    }

    /** Returns the status, the headers that come from the record, and the hash of the body. */
    private static List<Object> response(String server, FileId id) throws Exception {
        HttpResponse<byte[]> response = HTTP.send(
                HttpRequest.newBuilder(URI.create("http://" + server + "/" + id))
                        .build(),
                BodyHandlers.ofByteArray());
        List<Object> parts = new ArrayList<>(List.of(response.statusCode(), Arrays.hashCode(response.body())));
        for (String name : List.of("Content-Type", "Content-Disposition", "Last-Modified", "ETag", "Color"))
            parts.add(response.headers().firstValue(name).orElse(""));
        return parts;
    }

    private static void encode(Stream<FileId> files) throws Exception {
        for (VolumeId volume : files.map(FileId::volume).distinct().toList()) {
            ShellResult encoded = shell("lock; ec.encode -force -ratio=" + BitFlip.RATIO + " -volumeId=" + volume);
            assertThat(encoded.succeeded()).as(encoded.err()).isTrue();
        }
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(content);
        }
        return compressed.toByteArray();
    }

    private static void failsUntilShardIsRestored(StoredFile file) throws Exception {
        BitFlip flip = file.flips(FLIPPED).getFirst();
        flip.inParity(directories, file.volume()).apply();
        flip.apply();
        assertThat(shell("lock; ec.scrub").succeeded()).isFalse();
        assertThat(shell("cluster.check").out()).contains(file.path);
        for (ProtocolAdapter protocol : protocols)
            assertThat(succeeds(new Read(protocol, false, FLIPPED, 1, file)))
                    .as(protocol.name())
                    .isFalse();

        flip.undo();
        Await.until(
                "a scrub has repaired the parity shard",
                Await.MAX_TIMEOUT,
                () -> shell("lock; ec.scrub").succeeded()
                        && !shell("cluster.check").out().contains(file.path));
    }

    /** Stores a separate file for each cell, so that neither a repair nor a client's cache affects the next one. */
    private static List<Read> store(String bucket, String replication) throws Exception {
        assertThat(shell("s3.bucket.create -name=" + bucket).succeeded()).isTrue();
        grow(bucket, replication);
        List<Read> reads = new ArrayList<>();
        for (ProtocolAdapter protocol : protocols) {
            for (boolean wasRead : new boolean[] {false, true}) {
                for (int count : new int[] {100, BYTES}) {
                    if (!ALL_CELLS && wasRead != (count == BYTES)) continue;
                    String name = protocol.name().replace(' ', '-') + (wasRead ? "-again-" : "-first-") + count;
                    StoredFile file = store("/buckets/" + bucket + "/cells/" + name, replication, BYTES);
                    reads.add(new Read(protocol, wasRead, count == BYTES ? 0 : FLIPPED - count / 2, count, file));
                }
            }
        }
        return reads;
    }

    private static StoredFile store(String path, String replication, int bytes) throws Exception {
        byte[] content = new Seed(SEED.value() + path.hashCode()).bytes(bytes);
        Entry entry = upload(path, replication, content);
        FileChunk chunk = entry.getChunks(0);
        // The master may add volumes at any time. Keep each bucket in its first one, so that only that one is encoded.
        VolumeId assigned = ChunkIds.of(chunk).orElseThrow().volume();
        VolumeId volume = VOLUMES.computeIfAbsent(path.split("/")[2], _ -> assigned);
        if (!assigned.equals(volume)) {
            chunk = cluster.filer().data().copyTo(path, chunk, volume);
            cluster.filer()
                    .update(UpdateEntryRequest.newBuilder()
                            .setDirectory(path.substring(0, path.lastIndexOf('/')))
                            .setEntry(entry.toBuilder().setChunks(0, chunk))
                            .build());
        }
        return new StoredFile(path, ChunkIds.of(chunk).orElseThrow(), content);
    }

    private static void grow(String collection, String replication) throws Exception {
        HttpRequest grow = HttpRequest.newBuilder(URI.create("http://"
                        + cluster.servers().master() + "/vol/grow?count=1&collection=" + collection + "&replication="
                        + replication
                        + (replication.equals("000")
                                ? "&dataNode="
                                        + cluster.servers().servers().getLast().address()
                                : "")))
                .build();
        assertThat(HTTP.send(grow, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
    }

    private static Entry upload(String path, String replication, byte[] content) throws Exception {
        HttpRequest put = HttpRequest.newBuilder(
                        URI.create("http://" + cluster.servers().filer().http() + path + "?replication=" + replication))
                .PUT(BodyPublishers.ofByteArray(content))
                .build();
        HttpAdapter.checkResponse(HTTP.send(put, BodyHandlers.ofString()));
        Entry entry = cluster.filer().find(path).orElseThrow();
        assertThat(entry.getChunksList()).hasSize(1);
        return entry;
    }

    private static void prepare(Read read) throws Exception {
        if (read.wasRead) readFromEveryServer(read.file);
    }

    private static void readFromEveryServer(StoredFile file) throws Exception {
        for (InProcessCluster.Node server : cluster.servers().servers()) {
            HttpRequest get = HttpRequest.newBuilder(URI.create("http://" + server.address() + "/" + file.chunk))
                    .build();
            assertThat(Arrays.mismatch(
                            HTTP.send(get, BodyHandlers.ofByteArray()).body(), file.content))
                    .as("first wrong byte of %s from %s", file.path, server.address())
                    .isEqualTo(-1);
        }
    }

    /** Runs a read, checks the bytes that it delivered, and returns whether it reported success. */
    private static boolean succeeds(Read read) throws Exception {
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        boolean succeeded = true;
        try {
            read.protocol.read(read.file.path, read.from, read.count, received);
        } catch (IOException e) {
            succeeded = false;
        }
        int bytes = succeeded ? read.count : received.size();
        assertThat(Arrays.mismatch(
                        received.toByteArray(), Arrays.copyOfRange(read.file.content, read.from, read.from + bytes)))
                .as("first wrong byte of %s", read)
                .isEqualTo(-1);
        return succeeded;
    }

    private static void awaitCheck(Predicate<String> report) throws Exception {
        try {
            Await.until(
                    "cluster.check is up to date",
                    Await.MAX_TIMEOUT,
                    () -> report.test(shell("cluster.check").out()));
        } catch (AssertionError e) {
            throw new AssertionError(
                    "unexpected report: " + shell("cluster.check").out(), e);
        }
    }

    private static ShellResult shell(String line) throws Exception {
        return cluster.servers().shell(line);
    }
}
