package dev.kelpfs.hadoop;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.StatisticsResponse;
import dev.kelpfs.wire.kelp.ConditionalCreate;
import dev.kelpfs.wire.kelp.ConditionalRename;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.ContentWrite;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.EntryRefusal;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.FsStatus;
import org.apache.hadoop.fs.PathIsNotEmptyDirectoryException;

/**
 * A connection to a filer, which lives as long as the JVM. File systems with the same settings share one connection,
 * because Hadoop sometimes creates a file system per use and never closes it. Thread-safe.
 */
final class Filer {
    private static final Map<ConnectionSettings, Filer> SHARED = new ConcurrentHashMap<>();
    private static final int WRITER_BYTES = 12;
    private static final int MAX_READS = 16;

    private final ConnectionSettings settings;
    private final FilerClient client;
    private final FileEdits edits;
    private final InstantSource clock;
    private final Placement placement;
    private final SecureRandom random = new SecureRandom();
    private final Executor uploads = Executors.newCachedThreadPool(Filer::thread);
    private final Executor reads;

    private Filer(ConnectionSettings settings, ClientTls tls) {
        this.settings = settings;
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                MAX_READS, MAX_READS, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Filer::thread);
        threads.allowCoreThreadTimeOut(true);
        this.reads = threads;
        FilerClientOptions options =
                FilerClientOptions.of(settings.filer()).withTls(tls).withAccess(settings.access());
        this.client = FilerClient.connect(options);
        this.clock = options.clock();
        this.edits = new FileEdits(this, client, clock);
        this.placement = Placement.DEFAULT.replicated(settings.replication());
    }

    private static Thread thread(Runnable task) {
        Thread thread = new Thread(task, "kelp-hadoop");
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Returns a shared connection without contacting the filer.
     *
     * @throws IOException if {@code security.toml} is unusable
     */
    static Filer connect(ConnectionSettings settings) throws IOException {
        Filer known = SHARED.get(settings);
        if (known != null) return known;
        ClientTls tls = SecurityFile.tls();
        return SHARED.computeIfAbsent(settings, key -> new Filer(key, tls));
    }

    int chunkBytes() {
        return settings.chunkBytes();
    }

    /** Returns the executor for background reads, which runs up to {@value #MAX_READS} concurrently. */
    Executor reads() {
        return reads;
    }

    Optional<Entry> find(String path) throws IOException {
        return client.find(path);
    }

    /**
     * Returns one page of a directory listing, sorted by name.
     *
     * @param after list only names after this one
     */
    List<Entry> list(String directory, String after, int limit) throws IOException {
        return client.list(directory, after, "", limit);
    }

    /**
     * Creates a file or directory.
     *
     * @param exclusive whether to reject the request if anything exists at the path; otherwise an existing file is
     *     replaced
     * @param needsDirectory whether to reject the request if the parent is missing; otherwise it is created
     */
    EntryOutcome create(String path, Entry entry, boolean exclusive, boolean needsDirectory) throws IOException {
        return client.conditionally()
                .create(ConditionalCreate.newBuilder()
                        .setNeedsDirectory(needsDirectory)
                        .setCreate(CreateEntryRequest.newBuilder()
                                .setDirectory(parent(path))
                                .setEntry(entry)
                                .setOExcl(exclusive))
                        .build());
    }

    /**
     * Renames an entry.
     *
     * @param replaces whether to replace an existing file or empty directory
     */
    EntryOutcome rename(String from, String to, boolean replaces) throws IOException {
        return client.conditionally()
                .rename(ConditionalRename.newBuilder()
                        .setFrom(from)
                        .setTo(to)
                        .setReplaces(replaces)
                        .build());
    }

    /**
     * Adds data to an open file.
     *
     * @return the outcome
     * @throws IOException if the request fails or the writer no longer holds the file's lease
     */
    EntryOutcome write(ContentWrite request) throws IOException {
        EntryOutcome outcome = client.conditionally().write(request);
        if (outcome.getRefusal() == EntryRefusal.ENTRY_NOT_FOUND) {
            throw new FileNotFoundException(request.getPath() + " was moved or deleted");
        }
        if (outcome.getRefusal() != EntryRefusal.ENTRY_ACCEPTED)
            throw new FilerException(Reason.REJECTED, outcome.getReason());
        return outcome;
    }

    /** Deletes chunks that no file references. */
    void discard(Collection<FileChunk> chunks) throws IOException {
        client.data().discard(chunks);
    }

    /** Builds a piece of content for the filer to store. */
    ContentPiece piece(byte[] content, long offset, boolean synced) {
        return ContentPiece.newBuilder()
                .setContent(ByteString.copyFrom(content))
                .setOffset(offset)
                .setSynced(synced)
                .setModifiedTsNs(EpochNanos.now(clock))
                .setReplication(settings.replication())
                .build();
    }

    /**
     * Deletes an entry.
     *
     * @return false if it did not exist
     */
    boolean delete(String path, boolean recursive) throws IOException {
        try {
            return client.delete(DeleteEntryRequest.newBuilder()
                    .setDirectory(parent(path))
                    .setName(name(path))
                    .setIsDeleteData(true)
                    .setIsRecursive(recursive)
                    .build());
        } catch (FilerException e) {
            if (e.reason() != Reason.NOT_EMPTY) throw e;
            throw new PathIsNotEmptyDirectoryException(path);
        }
    }

    /** Returns the operations that modify existing entries. */
    FileEdits edits() {
        return edits;
    }

    /** Moves the content of the source files to the end of the target. */
    void concat(String target, List<String> sources) throws IOException {
        Concatenation.run(edits, client, target, sources);
    }

    /**
     * Returns the file with its content readable from the volume servers. If it exists only in remote storage, the
     * filer fetches it first.
     *
     * @throws IOException if it was encrypted by the S3 gateway, which holds the keys
     */
    Entry readable(String path, Entry file) throws IOException {
        Entry fetched = client.withContent(path, file);
        String link = fetched.getAttributes().getSymlinkTarget();
        if (!link.isEmpty())
            throw new IOException(path + " is a symbolic link to " + link + "; following links is not supported");
        if (EntryContent.isEncryptedByGateway(fetched)) {
            throw new IOException(
                    path + " is encrypted by the S3 gateway and can only be read through it, for example with s3a://");
        }
        return fetched;
    }

    /** Returns the capacity and usage of the whole cluster. */
    FsStatus space() throws IOException {
        StatisticsResponse all = client.statistics();
        return new FsStatus(all.getTotalSize(), all.getUsedSize(), Math.max(0, all.getTotalSize() - all.getUsedSize()));
    }

    /** Generates a unique writer id. */
    ByteString newWriter() {
        byte[] name = new byte[WRITER_BYTES];
        random.nextBytes(name);
        return ByteString.copyFrom(name);
    }

    InputStream open(Entry entry, long offset, long length) throws IOException {
        return client.data().open(entry, offset, length);
    }

    /** Stores bytes as one chunk, which is not yet part of any file. */
    FileChunk store(String path, byte[] content, long offset, boolean synced) throws IOException {
        return client.data().write(path, content, offset, placement, synced);
    }

    /**
     * Like {@link #store}, but asynchronous.
     *
     * @param content must not be modified afterwards
     */
    CompletableFuture<FileChunk> storeAsync(String path, byte[] content, long offset, boolean synced) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return store(path, content, offset, synced);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                uploads);
    }

    /** Makes all data written to the given volumes so far durable. */
    void sync(String path, Collection<VolumeId> volumes) throws IOException {
        client.data().sync(path, volumes);
    }

    static FileChunk await(CompletableFuture<FileChunk> chunk) throws IOException {
        try {
            return chunk.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException notStored) throw notStored.getCause();
            throw e;
        }
    }

    /**
     * Copies a byte range of a file into new chunks.
     *
     * @param synced whether to wait for an fsync on all replicas
     */
    List<FileChunk> copy(String path, Entry file, long start, long end, boolean synced) throws IOException {
        List<FileChunk> chunks = new ArrayList<>();
        try (InputStream in = open(file, start, end - start)) {
            for (long offset = start; offset < end; offset += chunkBytes()) {
                chunks.add(store(path, in.readNBytes((int) Math.min(chunkBytes(), end - offset)), offset, synced));
            }
        }
        return chunks;
    }

    private static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? "/" : path.substring(0, slash);
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
