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
import dev.kelpfs.chunks.WriteTerms;
import dev.kelpfs.chunks.WriteTerms.Inlining;
import dev.kelpfs.chunks.WriteTerms.Place;
import dev.kelpfs.chunks.WrittenContent;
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
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the data of files directly at the volume servers. The filer assigns the ids for new data, so that
 * its path rules for collection, replication and TTL apply. Safe for all threads.
 */
public final class FileData implements AutoCloseable {
    /** Configuration files are stored in their entries, so that they can be read without volume servers. */
    private static final String CONFIGURATION = "/etc/";
    /** Default mode of files: read and write for owner and group. */
    private static final int FILE_MODE = 0660;

    private final FilerClient filer;
    private final FilerClientOptions options;
    private final ChunkMemory memory;
    private final Executor threads;
    private final Function<FileId, String> readTokens;
    private final SecureRandom random = new SecureRandom();
    private @Nullable Cluster cluster;

    /** Settings of the cluster, loaded by the first request. */
    private record Cluster(KelpClient client, ChunkStore chunks, ChunkReader reader, GetFilerConfigurationResponse settings) {}

    FileData(FilerClient filer, FilerClientOptions options, Executor threads, Function<FileId, String> readTokens) {
        this.readTokens = readTokens;
        this.filer = filer;
        this.options = options;
        this.memory = new ChunkMemory(options.chunkMemoryBytes());
        this.threads = threads;
    }

    /** Opens a whole file. */
    public InputStream open(Entry entry) throws IOException {
        return open(entry, 0, EntryContent.size(entry));
    }

    /**
     * Opens a part of a file. Bytes that no chunk covers are zeros.
     *
     * @param offset first byte
     * @param length number of bytes; the stream has exactly this many
     * @return for one thread; a read fails if data is lost
     * @throws IOException also if the content is only at a remote storage; see {@link FilerClient#withContent}
     */
    public InputStream open(Entry entry, long offset, long length) throws IOException {
        if (EntryContent.isRemoteOnly(entry)) {
            throw new IOException("content of " + entry.getName() + " exists only in remote storage " + entry.getRemoteEntry().getStorageName() + "; fetch it with remote.cache in weed shell");
        }
        if (!entry.getContent().isEmpty()) {
            int end = Math.toIntExact(offset + length);
            return entry.getContent().substring((int) offset, end).newInput();
        }
        return cluster().reader.open(entry.getChunksList(), offset, length);
    }

    /** Stores a whole file where the rules of the filer want it. */
    public Entry store(String path, InputStream content, Entry attributes) throws IOException {
        return store(path, content, attributes, Placement.DEFAULT);
    }

    /**
     * Stores a whole file and then its entry, which replaces an older one. Readers see the old file or the new one. If the entry
     * cannot be created, the data is deleted again.
     *
     * @param content read to its end, and not closed
     * @param attributes attributes and extended attributes for the entry; size, digest, and times that are 0 are filled in
     * @param placement what is empty in it is left to the filer's rules for the path
     * @return the entry as it was sent
     */
    public Entry store(String path, InputStream content, Entry attributes, Placement placement) throws IOException {
        return store(path, content, attributes, placement, WriteCondition.getDefaultInstance());
    }

    /** Stores a file if the path still is as the condition says. @throws FilerException PRECONDITION_FAILED if not */
    public Entry storeIf(WriteCondition condition, String path, InputStream content, Entry attributes) throws IOException {
        return store(path, content, attributes, Placement.DEFAULT, condition);
    }

    private Entry store(String path, InputStream content, Entry attributes, Placement placement, WriteCondition condition)
            throws IOException {
        WriteTerms terms = WriteTerms.of(attributes.getAttributes().getMime(), -1)
                .placed(Place.of(placement)).withTtl(placement.ttl()).with(Inlining.ALLOWED);
        return write(path, content, terms, written -> entry(EntryName.of(path).name(), written, attributes), entry -> {
            CreateEntryRequest.Builder request = CreateEntryRequest.newBuilder()
                    .setDirectory(EntryName.of(path).directory()).setEntry(entry);
            if (condition.getClausesCount() > 0) request.setCondition(condition);
            filer.createComplete(request.build());
            return entry;
        });
    }

    /**
     * Stores the content of a file where the rules of the filer want it, and then runs the step that makes an entry of it. If that is
     * refused, the content is deleted again.
     *
     * @param content read to its end, and not closed
     * @param preparation checks the content when all of it is stored
     */
    public <P, T> T write(
            String path, InputStream content, WriteTerms terms, ContentCommit.Preparation<P> preparation,
            ContentCommit.Step<P, T, IOException> step) throws IOException {
        Cluster now = cluster();
        int chunkBytes = terms.chunkBytes() > 0 ? terms.chunkBytes()
                : options.chunkBytes() > 0 ? options.chunkBytes() : Math.max(1, now.settings.getMaxMb()) << 20;
        WritePlan plan = WritePlan.of(placement(terms), terms.modifiedNanos() > 0 ? terms.modifiedNanos() : nowNanos())
                .at(terms.offset()).expecting(terms.expectedBytes()).inliningBelow(inlineBelowBytes(path, terms))
                .withFormat(new WritePlan.Format(chunkBytes, terms.mime(), encrypts(now), terms.synced().orElse(false)));
        ChunkStore placed = new PlacedChunkStore(filer, now.client, now.chunks, path);
        return new ChunkWriter(placed, memory, threads, random).write(content, plan, preparation, step);
    }

    /** What the writer asks for; the filer adds the rules of the path when it assigns a file id. */
    private static Placement placement(WriteTerms terms) {
        Place place = terms.place();
        return Placement.DEFAULT.inCollection(place.collection()).replicated(place.replication()).withTtl(terms.ttl().orElse(Ttl.NONE))
                .onDisk(place.diskType()).inDataCenter(place.dataCenter()).inRack(place.rack()).onNode(place.dataNode());
    }

    /** As filers do it for uploads over HTTP, apart from a size in their settings, which they do not tell. */
    private static int inlineBelowBytes(String path, WriteTerms terms) {
        boolean isInline = terms.inlining() == Inlining.WANTED || (terms.inlining() == Inlining.ALLOWED && path.startsWith(CONFIGURATION));
        return isInline ? WriteTerms.MAX_INLINE_BYTES : 0;
    }

    /**
     * Calls the visitor with every chunk that holds data of a file: those of the entry, and those that its manifests list.
     *
     * @throws IOException if a manifest cannot be read
     */
    public void visitChunks(Entry entry, Consumer<FileChunk> visitor) throws IOException {
        if (entry.getChunksList().stream().noneMatch(FileChunk::getIsChunkManifest)) entry.getChunksList().forEach(visitor);
        else new ChunkManifests(cluster().chunks).visit(entry.getChunksList(), visitor);
    }

    /** Whether some volume server has the data of a chunk. @throws IOException if none that holds its volume answers */
    public boolean isStored(FileId chunk) throws IOException {
        return cluster().client.info(chunk).isPresent();
    }

    /** Single chunks, in the form in which volume servers have them. @param path of the file that new chunks are for */
    public ChunkStore chunks(String path) throws IOException {
        Cluster now = cluster();
        return new PlacedChunkStore(filer, now.client, now.chunks, path);
    }

    /**
     * Stores bytes as one chunk that no entry names yet.
     * It is not compressed: a volume server would have to inflate all of it for each part that is read.
     *
     * @param path of the file that it is for
     * @param content must not change until the method has returned
     * @param offset where in the file the bytes belong
     * @param placement what is empty in it is left to the filer's rules for the path
     * @param synced acknowledged only when the data is on the disks of all replicas
     */
    public FileChunk write(String path, byte[] content, long offset, Placement placement, boolean synced) throws IOException {
        Cluster now = cluster();
        WritePlan plan = WritePlan.of(placement, nowNanos()).at(offset)
                .withFormat(new WritePlan.Format(Math.max(1, content.length), WriteTerms.NOT_COMPRESSED, encrypts(now), synced));
        return new ChunkWriter(new PlacedChunkStore(filer, now.client, now.chunks, path), memory, threads, random).write(content, plan);
    }

    /**
     * Takes everything that volumes have got so far to the disks of all their replicas: one small synced write to each of them does that.
     *
     * <p>Source: docs/storage.md, What is promised.
     *
     * @param path of a file with data there
     * @throws IOException if a volume takes no more writes
     */
    public void sync(String path, Collection<VolumeId> volumes) throws IOException {
        Cluster now = cluster();
        for (VolumeId volume : volumes) {
            ChunkStore there = new VolumeChunkStore(filer, now.client, now.chunks, path, volume);
            there.discard(List.of(there.put(new ChunkStore.StoredForm(new byte[1], false, true), Placement.DEFAULT)));
        }
    }

    /**
     * Copies the data of a chunk into a certain volume, under a new id.
     *
     * @param path of its file
     * @return the chunk as it is there; no entry names it yet
     */
    public FileChunk copyTo(String path, FileChunk chunk, VolumeId volume) throws IOException {
        Cluster now = cluster();
        FileId old = ChunkIds.of(chunk).orElseThrow(() -> new IOException("\"" + chunk.getFileId() + "\" is not a valid file id"));
        byte[] content;
        try (InputStream in = now.client.get(old)
                .orElseThrow(() -> new IOException("chunk " + old + " is not on any volume server")).body()) {
            content = in.readAllBytes();
        }
        ChunkStore there = new VolumeChunkStore(filer, now.client, now.chunks, path, volume);
        FileId id = there.put(new ChunkStore.StoredForm(content, false, false), Placement.DEFAULT);
        return chunk.toBuilder().clearFid().setFileId(id.toString())
                .setIsCompressed(chunk.getIsCompressed() && !chunk.getCipherKey().isEmpty()).build();
    }

    /** The chunks that a manifest lists; they may be manifests in turn. */
    public List<FileChunk> listedIn(FileChunk manifest) throws IOException {
        return new ChunkManifests(cluster().chunks).load(manifest);
    }

    /**
     * Stores a new manifest in a certain volume.
     *
     * @param path of its file
     * @param old the manifest that it will replace
     * @return the manifest; no entry names it yet
     */
    public FileChunk storeManifest(String path, FileChunk old, List<FileChunk> chunks, VolumeId volume) throws IOException {
        Cluster now = cluster();
        WritePlan.Format defaults = WritePlan.Format.DEFAULT;
        WritePlan plan = WritePlan.of(Placement.DEFAULT, old.getModifiedTsNs())
                .withFormat(new WritePlan.Format(defaults.chunkBytes(), defaults.mime(), encrypts(now), false));
        ChunkStore there = new VolumeChunkStore(filer, now.client, now.chunks, path, volume);
        return ChunkManifests.store(chunks, new ChunkWriter(there, memory, threads, random), plan);
    }

    /** Deletes the data of chunks that no entry names. */
    public void discard(Collection<FileChunk> chunks) throws IOException {
        new ChunkWriter(cluster().chunks, memory, threads, random).discard(chunks);
    }

    private boolean encrypts(Cluster now) {
        return options.encryptsData() || now.settings.getCipher();
    }

    private Entry entry(String name, WrittenContent written, Entry given) {
        long now = options.clock().instant().getEpochSecond();
        FuseAttributes.Builder attributes = given.getAttributes().toBuilder().setFileSize(written.bytes()).setMd5(written.md5());
        if (attributes.getMtime() == 0) attributes.setMtime(now);
        if (attributes.getCrtime() == 0) attributes.setCrtime(now);
        if (attributes.getFileMode() == 0) attributes.setFileMode(FILE_MODE);
        return given.toBuilder()
                .setName(name).setContent(written.inline()).clearChunks().addAllChunks(written.chunks()).setAttributes(attributes).build();
    }

    private long nowNanos() {
        return EpochNanos.now(options.clock());
    }

    private synchronized Cluster cluster() throws FilerException {
        if (cluster == null) {
            GetFilerConfigurationResponse settings = filer.configuration();
            ClientOptions direct = ClientOptions.of(settings.getMastersList().stream().map(ServerAddress::parse).toList())
                    .withChunksOf(0).withDeletedFiles().withTls(options.tls());
            KelpClient client = KelpClient.connect(
                    reached(options.sharesPatience() ? direct.forServer() : direct.withRetryTimeout(options.retryTimeout())), readTokens);
            ChunkStore chunks = new ClusterChunkStore(client);
            cluster = new Cluster(client, chunks, new ChunkReader(chunks, memory, threads), settings);
        }
        return cluster;
    }

    private ClientOptions reached(ClientOptions direct) {
        return switch (options.access()) {
            case DIRECT -> direct;
            case PUBLIC_URLS -> direct.withPublicUrls();
            case THROUGH_FILER -> direct.through(options.filers().get(0));
        };
    }

    /** Called by the owner of the filer client. */
    @Override
    public synchronized void close() {
        if (cluster != null) cluster.client.close();
    }
}
