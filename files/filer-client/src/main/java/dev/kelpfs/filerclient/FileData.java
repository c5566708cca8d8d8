package dev.kelpfs.filerclient;

import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.ChunkMemory;
import dev.kelpfs.chunks.ChunkReader;
import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.chunks.ChunkWriter;
import dev.kelpfs.chunks.ClusterChunkStore;
import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WritePlan;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WriteSpec.Inlining;
import dev.kelpfs.chunks.WriteSpec.Place;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.client.ByteRange;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.GetFilerConfigurationResponse;
import dev.kelpfs.wire.filer.WriteCondition;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes file data directly on the volume servers. The filer assigns the ids for new data, so its path rules
 * for collection, replication and TTL apply. Thread-safe.
 */
public final class FileData implements AutoCloseable {
    /** Configuration files are stored inline in their entries, so that they can be read without volume servers. */
    private static final String CONFIG_PREFIX = "/etc/";
    /** Default file mode: read and write for owner and group. */
    private static final int FILE_MODE = 0660;

    private final FilerClient filer;
    private final FilerClientOptions options;
    private final ChunkMemory memory;
    private final Executor threads;
    private final Function<FileId, String> readTokens;
    private final SecureRandom random = new SecureRandom();
    private @Nullable Cluster cluster;

    /** Cluster settings and clients, loaded on the first request. */
    private record Cluster(
            KelpClient client, ChunkStore chunks, ChunkReader reader, GetFilerConfigurationResponse settings) {}

    FileData(FilerClient filer, FilerClientOptions options, Executor threads, Function<FileId, String> readTokens) {
        this.readTokens = readTokens;
        this.filer = filer;
        this.options = options;
        this.memory = new ChunkMemory(options.chunkMemoryBytes(), options.ticker());
        this.threads = threads;
    }

    /** Opens a whole file. */
    public InputStream open(Entry entry) throws IOException {
        return open(entry, 0, EntryContent.size(entry));
    }

    /**
     * Opens a byte range of a file. Bytes not covered by any chunk read as zeros.
     *
     * @param offset offset of the first byte
     * @param length the exact number of bytes in the stream
     * @return a stream that is not thread-safe; reads fail if data is missing
     * @throws IOException also if the content exists only in remote storage; see {@link FilerClient#withContent}
     */
    public InputStream open(Entry entry, long offset, long length) throws IOException {
        if (EntryContent.isRemoteOnly(entry)) {
            throw new IOException("content of " + entry.getName() + " exists only in remote storage "
                    + entry.getRemoteEntry().getStorageName() + "; fetch it with remote.cache in weed shell");
        }
        if (!entry.getContent().isEmpty()) {
            int end = Math.toIntExact(offset + length);
            return entry.getContent().substring((int) offset, end).newInput();
        }
        return open(entry.getChunksList(), offset, length);
    }

    /** Like {@link #open(Entry, long, long)}, for a list of chunks. */
    public InputStream open(List<FileChunk> chunks, long offset, long length) throws IOException {
        return cluster().reader.open(chunks, offset, length);
    }

    /** Stores a whole file, placed according to the filer's rules. */
    public Entry store(String path, InputStream content, Entry attributes) throws IOException {
        return store(path, content, attributes, Placement.DEFAULT);
    }

    /**
     * Stores a whole file and then its entry, replacing any existing entry. Readers see either the old file or the new
     * one. If the entry cannot be created, the data is deleted.
     *
     * @param content read to the end but not closed
     * @param attributes attributes and extended attributes for the entry; the size, digest and any zero timestamps are
     *     filled in
     * @param placement empty fields are determined by the filer's path rules
     * @return the entry as sent to the filer
     */
    public Entry store(String path, InputStream content, Entry attributes, Placement placement) throws IOException {
        return store(path, content, attributes, placement, WriteCondition.getDefaultInstance());
    }

    /**
     * Stores a file if the precondition on the path still holds.
     *
     * @throws FilerException PRECONDITION_FAILED if it does not
     */
    public Entry storeIf(WriteCondition condition, String path, InputStream content, Entry attributes)
            throws IOException {
        return store(path, content, attributes, Placement.DEFAULT, condition);
    }

    private Entry store(
            String path, InputStream content, Entry attributes, Placement placement, WriteCondition condition)
            throws IOException {
        WriteSpec spec = WriteSpec.of(attributes.getAttributes().getMime(), -1)
                .placed(Place.of(placement))
                .withTtl(placement.ttl())
                .with(Inlining.ALLOWED);
        return write(path, content, spec, written -> entry(EntryName.of(path).name(), written, attributes), entry -> {
            CreateEntryRequest.Builder request = EntryName.of(path).creation(entry);
            if (condition.getClausesCount() > 0) request.setCondition(condition);
            filer.createComplete(request.build());
            return entry;
        });
    }

    /**
     * Stores file content according to the filer's rules, then runs the step that creates the file's entry. If the
     * entry is rejected, the content is deleted.
     *
     * @param content read to the end but not closed
     * @param preparation validates the content once it is fully stored
     */
    public <P, T> T write(
            String path,
            InputStream content,
            WriteSpec spec,
            ContentCommit.Preparation<P> preparation,
            ContentCommit.Step<P, T, IOException> step)
            throws IOException {
        return new ChunkWriter(chunks(path), memory, threads, random)
                .write(content, plan(path, spec), preparation, step);
    }

    private WritePlan plan(String path, WriteSpec spec) throws IOException {
        Cluster now = cluster();
        int chunkBytes = spec.chunkBytes() > 0
                ? spec.chunkBytes()
                : options.chunkBytes() > 0 ? options.chunkBytes() : Math.max(1, now.settings.getMaxMb()) << 20;
        return WritePlan.of(placement(spec), spec.modifiedNanos() > 0 ? spec.modifiedNanos() : nowNanos())
                .at(spec.offset())
                .expecting(spec.expectedBytes())
                .withRunningDigests(spec.runningDigests())
                .inliningBelow(inlineBelowBytes(path, spec))
                .withFormat(new WritePlan.Format(
                        chunkBytes,
                        spec.mime(),
                        spec.encrypted() || encrypts(now),
                        spec.synced().orElse(false)));
    }

    /** Returns the placement requested by the writer. The filer applies the path rules when it assigns a file id. */
    private static Placement placement(WriteSpec spec) {
        Place place = spec.place();
        return Placement.DEFAULT
                .inCollection(place.collection())
                .replicated(place.replication())
                .withTtl(spec.ttl().orElse(Ttl.NONE))
                .onDisk(place.diskType())
                .inDataCenter(place.dataCenter())
                .inRack(place.rack())
                .onNode(place.dataNode());
    }

    /**
     * Returns the size below which content is stored inline. Mirrors the filer's behavior for HTTP uploads, except that
     * the filer's configured size threshold is not available to clients.
     */
    private static int inlineBelowBytes(String path, WriteSpec spec) {
        boolean isInline = spec.inlining() == Inlining.WANTED
                || (spec.inlining() == Inlining.ALLOWED && path.startsWith(CONFIG_PREFIX));
        return isInline ? WriteSpec.MAX_INLINE_BYTES : 0;
    }

    /**
     * Visits every chunk that holds data of a file: those in the entry and those listed in its manifests.
     *
     * @throws IOException if a manifest cannot be read
     */
    public void visitChunks(Entry entry, Consumer<FileChunk> visitor) throws IOException {
        if (entry.getChunksList().stream().noneMatch(FileChunk::getIsChunkManifest))
            entry.getChunksList().forEach(visitor);
        else new ChunkManifests(cluster().chunks).visit(entry.getChunksList(), visitor);
    }

    /**
     * Returns whether any volume server has the chunk's data.
     *
     * @throws IOException if no server hosting its volume responds
     */
    public boolean isStored(FileId chunk) throws IOException {
        return cluster().client.info(chunk).isPresent();
    }

    /**
     * Returns a store for individual chunks in their raw stored form.
     *
     * @param path the file that new chunks belong to
     */
    public ChunkStore chunks(String path) throws IOException {
        Cluster now = cluster();
        return new PlacedChunkStore(filer, now.client, now.chunks, path);
    }

    /**
     * Stores bytes as a single chunk that no entry references yet.
     *
     * @param path the file the chunk belongs to
     * @param content must not be modified until this method returns
     */
    public FileChunk write(String path, byte[] content, WriteSpec spec) throws IOException {
        return new ChunkWriter(chunks(path), memory, threads, random).write(content, plan(path, spec));
    }

    /**
     * Like {@link #write(String, byte[], WriteSpec)}, without compression.
     *
     * @param offset offset of the bytes in the file
     * @param placement empty fields are determined by the filer's path rules
     * @param synced whether to acknowledge only once the data is on disk on all replicas
     */
    public FileChunk write(String path, byte[] content, long offset, Placement placement, boolean synced)
            throws IOException {
        WriteSpec spec = WriteSpec.of(WriteSpec.NOT_COMPRESSED, content.length)
                .at(offset)
                .placed(Place.of(placement));
        return write(path, content, spec.withTtl(placement.ttl()).withSync(Optional.of(synced)));
    }

    /**
     * Copies a chunk's data into the given volume under a new id.
     *
     * @param path the file the chunk belongs to
     * @return the new chunk, which no entry references yet
     */
    public FileChunk copyTo(String path, FileChunk chunk, VolumeId volume) throws IOException {
        Cluster now = cluster();
        FileId old = ChunkIds.of(chunk)
                .orElseThrow(() -> new IOException("\"" + chunk.getFileId() + "\" is not a valid file id"));
        byte[] content;
        try (InputStream in = now.client
                .get(old, ByteRange.from(0), ChunkStore.expected(chunk))
                .orElseThrow(() -> new IOException("chunk " + old + " is not on any volume server"))
                .body()) {
            content = in.readAllBytes();
        }
        ChunkStore volumeStore = new VolumeChunkStore(filer, now.client, now.chunks, path, volume);
        FileId id = volumeStore.put(new ChunkStore.StoredForm(content, false, false), Placement.DEFAULT);
        return chunk.toBuilder()
                .clearFid()
                .setFileId(id.toString())
                .setIsCompressed(
                        chunk.getIsCompressed() && !chunk.getCipherKey().isEmpty())
                .build();
    }

    /** Returns the chunks listed in a manifest, which may themselves be manifests. */
    public List<FileChunk> listedIn(FileChunk manifest) throws IOException {
        return new ChunkManifests(cluster().chunks).load(manifest);
    }

    /**
     * Stores a new manifest in the given volume.
     *
     * @param path the file the manifest belongs to
     * @param old the manifest it will replace
     * @return the new manifest, which no entry references yet
     */
    public FileChunk storeManifest(String path, FileChunk old, List<FileChunk> chunks, VolumeId volume)
            throws IOException {
        Cluster now = cluster();
        WritePlan.Format defaults = WritePlan.Format.DEFAULT;
        WritePlan plan = WritePlan.of(Placement.DEFAULT, old.getModifiedTsNs())
                .withFormat(new WritePlan.Format(defaults.chunkBytes(), defaults.mime(), encrypts(now), false));
        ChunkStore volumeStore = new VolumeChunkStore(filer, now.client, now.chunks, path, volume);
        return ChunkManifests.store(chunks, new ChunkWriter(volumeStore, memory, threads, random), plan);
    }

    /** Deletes the data of chunks that no entry references. */
    public void discard(Collection<FileChunk> chunks) throws IOException {
        new ChunkWriter(cluster().chunks, memory, threads, random).discard(chunks);
    }

    private boolean encrypts(Cluster now) {
        return options.encryptsData() || now.settings.getCipher();
    }

    private Entry entry(String name, WrittenContent written, Entry template) {
        long now = options.clock().instant().getEpochSecond();
        FuseAttributes.Builder attributes = template.getAttributes().toBuilder()
                .setFileSize(written.bytes())
                .setMd5(written.md5());
        if (attributes.getMtime() == 0) attributes.setMtime(now);
        if (attributes.getCrtime() == 0) attributes.setCrtime(now);
        if (attributes.getFileMode() == 0) attributes.setFileMode(FILE_MODE);
        return template.toBuilder()
                .setName(name)
                .setContent(written.inline())
                .clearChunks()
                .addAllChunks(written.chunks())
                .setAttributes(attributes)
                .build();
    }

    private long nowNanos() {
        return EpochNanos.now(options.clock());
    }

    private synchronized Cluster cluster() throws FilerException {
        if (cluster == null) {
            GetFilerConfigurationResponse settings = filer.configuration();
            ClientOptions direct = ClientOptions.of(settings.getMastersList().stream()
                            .map(ServerAddress::parse)
                            .toList())
                    .withChunksOf(0)
                    .withDeletedFiles()
                    .withTls(options.tls());
            KelpClient client = KelpClient.connect(
                    withAccessMode(
                            options.sharesRetryTimeout()
                                    ? direct.forServer()
                                    : direct.withRetryTimeout(options.retryTimeout())),
                    readTokens);
            ChunkStore chunks = new ClusterChunkStore(client);
            cluster = new Cluster(client, chunks, new ChunkReader(chunks, memory, threads), settings);
        }
        return cluster;
    }

    private ClientOptions withAccessMode(ClientOptions direct) {
        return switch (options.access()) {
            case DIRECT -> direct;
            case PUBLIC_URLS -> direct.withPublicUrls();
            case THROUGH_FILER -> direct.through(options.filers().get(0));
        };
    }

    /** Closes the cluster client. Called when the owning {@link FilerClient} is closed. */
    @Override
    public synchronized void close() {
        if (cluster != null) cluster.client.close();
    }
}
