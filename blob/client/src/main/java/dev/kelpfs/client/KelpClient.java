package dev.kelpfs.client;

import dev.kelpfs.client.FileUploads.Piece;
import dev.kelpfs.core.DaemonThreads;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.KelpPeerHeader;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedBlockingStub;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * A cluster client that stores, reads and deletes files. Use one instance per application and close it when done.
 * Thread-safe; every method blocks for a bounded time.
 *
 * <pre>{@code
 * try (KelpClient kelp = KelpClient.connect(ClientOptions.of(ServerAddress.parse("localhost:9333")))) {
 *     StoredFile stored = kelp.put(NewFile.of("hello".getBytes(UTF_8)).named("hello.txt"), Placement.DEFAULT);
 *     byte[] content = kelp.get(stored.id()).orElseThrow().readAll();
 *     kelp.delete(stored.id());
 * }
 * }</pre>
 */
public final class KelpClient implements AutoCloseable {
    static final int MAX_FOLLOWED_VOLUMES = 1_000_000;

    private final ClientOptions options;
    private final ExecutorService threads;
    private final RpcRuntime runtime;
    private final RpcChannels channels;
    private final MasterFollower follower;
    private final AtomicBoolean following = new AtomicBoolean();
    private final MasterClient masters;
    private final VolumeLocations locations;
    private final HedgedUploads hedged;
    private final FileUploads uploads;
    private final FileDownloads reads;
    private final FileDeletes deletes;
    private final BatchDeleter batchDeletes;

    private KelpClient(ClientOptions options, Function<FileId, String> readTokens) {
        this.options = options;
        this.threads = Executors.newCachedThreadPool(DaemonThreads.named("kelp-client"));
        SecureRandom random = new SecureRandom();
        this.runtime = RpcRuntime.start(1, threads);
        this.channels = new RpcChannels(runtime, options.tls());
        VolumeLocationMap map = new VolumeLocationMap(MAX_FOLLOWED_VOLUMES);
        KeepConnectedRequest hello = KeepConnectedRequest.newBuilder()
                .setClientType("client")
                .setDataCenter(options.behavior().dataCenter())
                .build();
        this.follower = new MasterFollower(
                options.masters(), channels, map, hello, KelpPeerHeader.announcer(), options.ticker());
        this.masters = new MasterClient(options, channels, follower, Optional.of(threads));
        String filer = options.behavior().filer();
        VolumeLocations.LookUp throughFiler = (volume, time) ->
                new MasterClient.VolumeLookup(Map.of(volume, List.of(new Location(filer, filer, 0, ""))), Map.of());
        this.locations = new VolumeLocations(options, map, filer.isEmpty() ? masters::locate : throughFiler, random);
        VolumeServerClient volumes = new VolumeServerClient(options, threads);
        TokenProvider tokens = new TokenProvider(masters, readTokens, options, threads);
        FailedWriteReporter reports = new FailedWriteReporter(masters::likelyLeader, channels, options.ticker());
        this.hedged = new HedgedUploads(options, reports, new AbandonedIds(this::discard, options.ticker()));
        this.uploads = new FileUploads(masters, volumes, random, options, reports, hedged, threads);
        this.reads = new FileDownloads(locations, volumes, tokens, options, masters::elapsed, threads);
        this.deletes = new FileDeletes(locations, volumes, tokens, options);
        this.batchDeletes = new BatchDeleter(masters, deletes, volumes, channels, options, threads);
    }

    /** Creates a client. No connection is opened until the first request. */
    public static KelpClient connect(ClientOptions options) {
        return connect(options, id -> "");
    }

    /**
     * Creates a client for servers that hold the read token key, so that they can read without a master.
     *
     * @param readTokens signs a token for a file; if it returns the empty string, a token is requested from the masters
     *     when needed
     */
    public static KelpClient connect(ClientOptions options, Function<FileId, String> readTokens) {
        return new KelpClient(options, readTokens);
    }

    /**
     * Reserves {@code count} file ids for this client.
     *
     * @throws KelpException if no master assigned any within the retry timeout, or a master rejected the request
     */
    public Assignment assign(Placement placement, long count) throws KelpException {
        if (count < 1) throw new IllegalArgumentException("at least one id must be requested, got " + count);
        return masters.assign(placement, count);
    }

    /**
     * Sends an assign request on behalf of another client.
     *
     * @return the master's response, which may hold an error
     * @throws KelpException as for {@link #callLeader}
     */
    public AssignResponse assign(AssignRequest request) throws KelpException {
        return masters.assign(request);
    }

    /** Makes every later assignment that finds no space ask the reclaimer before it fails. For servers that hold data. */
    public void reclaimWith(SpaceReclaimer reclaimer) {
        masters.reclaimWith(reclaimer);
    }

    /**
     * Stores a file under a new id, in chunks if it is larger than {@link ClientOptions.Chunks#bytes}. If a volume
     * server fails or is overdue, the client switches to another id and tries to delete anything the first server stored.
     *
     * @throws KelpException if the file could not be stored; rejections (too large, not permitted) are not retried
     */
    public StoredFile put(NewFile file, Placement placement) throws KelpException {
        return put(file, placement, id -> {});
    }

    /**
     * Like {@link #put(NewFile, Placement)}, but reports the ids used.
     *
     * @param ids notified of each id before anything is stored under it; if it throws, the upload fails
     */
    public StoredFile put(NewFile file, Placement placement, AssignedIds ids) throws KelpException {
        return store(file, placement, piece -> uploads.put(piece, placement, ids));
    }

    /**
     * Runs an upload whose steps the caller supplies, with the retries and hedging of {@link #put(NewFile, Placement)}.
     * The data must not be reused afterwards if an abandoned write could be harmed by seeing it change.
     *
     * @param first an unused id to try first
     * @param bytes the size of the data
     * @return the result of the one write that was kept
     * @throws IOException the last failure of a step
     */
    public <T> T put(Assignment first, long bytes, UploadSteps<T> steps) throws IOException {
        return put(first, bytes, steps, threads);
    }

    /** Like {@link #put(Assignment, long, UploadSteps)}, but runs the steps on the given threads. */
    public <T> T put(Assignment first, long bytes, UploadSteps<T> steps, Executor stepThreads) throws IOException {
        return hedged.put(first, bytes, steps, stepThreads);
    }

    /**
     * Stores a file under an assigned id. Large files are split into chunks with separate ids. Uploading to the same id
     * again replaces the content.
     *
     * @throws KelpException if the servers failed or rejected the upload; the file may or may not have been stored
     */
    public StoredFile upload(Assignment assignment, NewFile file) throws KelpException {
        return store(file, assignment.placement(), piece -> uploads.put(piece, assignment));
    }

    /**
     * Opens a file for reading, trying every server that holds its volume.
     *
     * @return empty if the file does not exist or the id's cookie is wrong
     * @throws KelpException if no server that holds the volume responded within 30 seconds, or the retry timeout if
     *     longer
     */
    public Optional<FileContent> get(FileId id) throws KelpException {
        follow();
        return reads.open(id, Optional.empty(), ExpectedChunk.UNKNOWN);
    }

    /**
     * Opens a byte range of a file.
     *
     * @return empty if the file does not exist or the id's cookie is wrong
     * @throws KelpException with status 416 if the range starts past the end, or as for {@link #get(FileId)}
     */
    public Optional<FileContent> get(FileId id, ByteRange range) throws KelpException {
        return get(id, range, ExpectedChunk.UNKNOWN);
    }

    /** Like {@link #get(FileId, ByteRange)}, for a file whose length and compression are recorded elsewhere. */
    public Optional<FileContent> get(FileId id, ByteRange range, ExpectedChunk expected) throws KelpException {
        follow();
        return reads.open(id, Optional.of(range), expected);
    }

    /**
     * Returns a file's metadata without reading its content.
     *
     * @return empty if the file does not exist
     */
    public Optional<FileInfo> info(FileId id) throws KelpException {
        follow();
        return reads.info(id);
    }

    /**
     * Deletes a file, including all replicas and chunks.
     *
     * @return false if it did not exist
     * @throws KelpException if the servers rejected the request or were unreachable; safe to retry
     */
    public boolean delete(FileId id) throws KelpException {
        follow();
        return deletes.delete(id);
    }

    /**
     * Deletes many files using batch requests.
     *
     * @return one outcome per id, in input order
     * @throws KelpException if the master lookup failed, in which case nothing was deleted
     */
    public List<DeleteOutcome> deleteAll(Collection<FileId> ids) throws KelpException {
        return batchDeletes.delete(ids);
    }

    /** Returns the servers that hold a volume in preferred order, or an empty list if the volume does not exist. */
    public List<Location> locate(VolumeId volume) throws KelpException {
        follow();
        return locations.find(volume, TimeLimit.ofRead(options));
    }

    /** Like {@link #locate}, but never blocks. Returns an empty list if the locations are not cached. */
    public List<Location> locateCached(VolumeId volume) {
        return locations.findCached(volume);
    }

    /**
     * Returns the masters' settings.
     *
     * @throws KelpException if no master responded within the client's retry timeout
     */
    public ClusterSettings settings() throws KelpException {
        return masters.settings();
    }

    /**
     * Sends a gRPC request to the leader.
     *
     * @param description describes the request in error messages
     * @param call sends the request; must be idempotent, because it may be retried
     * @throws KelpException if no master responded within the client's retry timeout, or the request was rejected; the
     *     cause is then the gRPC status
     */
    public <A> A callLeader(String description, Function<SeaweedBlockingStub, A> call) throws KelpException {
        return masters.invoke(description, call);
    }

    /**
     * Returns the filer metadata stores known to this cluster, including stores that no filer currently serves.
     *
     * @return an empty list if the masters do not track stores, as with SeaweedFS and older Kelp releases
     * @throws KelpException if no master responded within the client's retry timeout
     */
    public List<KnownNames> filers() throws KelpException {
        return masters.filers();
    }

    /** Closes the client and cancels all in-flight requests. */
    @Override
    public void close() {
        hedged.close();
        follower.close();
        masters.close();
        channels.close();
        runtime.close();
        threads.shutdownNow();
    }

    /**
     * Subscribes to volume location updates from the master. This also happens on the first request that needs a volume
     * location; servers call it at startup so that they can read every file during a master outage.
     */
    public void follow() {
        if (options.behavior().follow() && following.compareAndSet(false, true)) follower.start();
    }

    private StoredFile store(NewFile file, Placement placement, ChunkedUpload.LastStep step) throws KelpException {
        int limit = options.chunks().bytes() == 0
                ? Integer.MAX_VALUE - 8
                : options.chunks().bytes();
        if (file.content() instanceof Content.Once once) {
            byte[] prefix = read(once.in(), limit, file.name());
            if (prefix.length < limit) return inOnePiece(file, new Content.InMemory(prefix), step);
            return chunked(placement).store(file, prefix, once.in(), -1, step);
        }
        Content.Repeatable content = (Content.Repeatable) file.content();
        boolean onePiece = options.chunks().bytes() == 0 || content.bytes() <= limit;
        if (onePiece) return inOnePiece(file, content, step);
        try (InputStream in = content.open(0)) {
            return chunked(placement).store(file, new byte[0], in, content.bytes(), step);
        } catch (KelpException e) {
            throw e;
        } catch (IOException e) {
            throw new KelpException("cannot read the content of " + file.name() + ": " + e, e);
        }
    }

    private static StoredFile inOnePiece(NewFile file, Content.Repeatable content, ChunkedUpload.LastStep step)
            throws KelpException {
        StoredFile stored = step.store(new Piece(file, content, false));
        file.stored(stored.bytes());
        return stored;
    }

    private ChunkedUpload chunked(Placement placement) {
        return new ChunkedUpload(uploads, placement, options.chunks(), threads, this::discard);
    }

    private void discard(List<FileId> ids) {
        try {
            if (!ids.isEmpty()) batchDeletes.delete(ids);
        } catch (KelpException e) {
            // Best effort: the ids were never returned to the caller, so leftover chunks only waste space.
        }
    }

    private static byte[] read(InputStream in, int limit, String name) throws KelpException {
        try {
            return in.readNBytes(limit);
        } catch (IOException e) {
            throw new KelpException("cannot read the content of " + name + ": " + e, e);
        }
    }
}
