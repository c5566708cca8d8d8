package dev.kelpfs.filerclient;

import static dev.kelpfs.filerclient.FilerCalls.entries;
import static dev.kelpfs.filerclient.FilerCalls.withId;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.DaemonThreads;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerCalls.WithoutIds;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.wire.filer.AppendToEntryRequest;
import dev.kelpfs.wire.filer.AppendToEntryResponse;
import dev.kelpfs.wire.filer.AssignVolumeRequest;
import dev.kelpfs.wire.filer.AtomicRenameEntryRequest;
import dev.kelpfs.wire.filer.AtomicRenameEntryResponse;
import dev.kelpfs.wire.filer.CacheRemoteObjectToLocalClusterRequest;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.CreateEntryResponse;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryResponse;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.GetFilerConfigurationRequest;
import dev.kelpfs.wire.filer.GetFilerConfigurationResponse;
import dev.kelpfs.wire.filer.KvGetRequest;
import dev.kelpfs.wire.filer.KvPutRequest;
import dev.kelpfs.wire.filer.ListEntriesRequest;
import dev.kelpfs.wire.filer.LookupDirectoryEntryRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc.SeaweedFilerBlockingStub;
import dev.kelpfs.wire.filer.StatisticsRequest;
import dev.kelpfs.wire.filer.StatisticsResponse;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import dev.kelpfs.wire.filer.UpdateEntryResponse;
import dev.kelpfs.wire.kelp.AssignedData;
import dev.kelpfs.wire.kelp.DirectoryVersionsRequest;
import dev.kelpfs.wire.kelp.FileLockRequest;
import dev.kelpfs.wire.kelp.KeyRange;
import dev.kelpfs.wire.kelp.KeysRequest;
import dev.kelpfs.wire.kelp.QuotaRequest;
import dev.kelpfs.wire.kelp.QuotaUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * A filer client that finds, lists, creates, updates and deletes entries by path, and reads and writes their data.
 * Create one instance per application and close it on shutdown. Thread-safe; every method blocks for a bounded time.
 *
 * <pre>{@code
 * try (FilerClient filer = FilerClient.connect(FilerClientOptions.of(ServerAddress.parse("localhost:8888")))) {
 *     filer.data().store("/pictures/photo.jpg", content, Entry.getDefaultInstance());
 *     Entry photo = filer.find("/pictures/photo.jpg").orElseThrow();
 *     byte[] bytes = filer.data().open(photo).readAllBytes();
 * }
 * }</pre>
 *
 * <p>With Kelp filers, every change takes effect exactly once, even if its response is lost or the filer fails over. The
 * outcome is unknown only if no filer responds within the retry timeout, or the metadata store fails. A SeaweedFS filer
 * cannot tell whether it has applied a change, so unconditional writes and deletes are sent again, which may overwrite
 * another client's concurrent change.
 */
public final class FilerClient implements AutoCloseable {
    /** How long a write waits for the filer to evict held data. Source: docs/undelete.md, When disks run low. */
    private static final Duration MAX_RECLAIM_WAIT = Duration.ofMinutes(10);

    private static final int MAX_FETCH_HOURS = 6;

    private final ExecutorService threads;
    private final RpcRuntime runtime;
    private final RpcChannels channels;
    private final FilerCalls calls;
    private final Ticker ticker;
    private final ConditionalChanges conditional;
    private final FileData data;
    private final AtomicLong lockSequence = new AtomicLong();
    private final KelpExtensions extensions = new KelpExtensions();
    private final FilerClient stored;
    private final FilerClient fileView;

    private FilerClient(FilerClientOptions options, Function<FileId, String> readTokens) {
        this.threads = Executors.newCachedThreadPool(DaemonThreads.named("kelp-filer-client"));
        this.runtime = RpcRuntime.start(1, threads);
        this.channels = new RpcChannels(runtime, options.tls());
        this.calls = new FilerCalls(options, channels);
        this.ticker = options.ticker();
        this.conditional = new ConditionalChanges(calls);
        this.data = new FileData(this, options, threads, readTokens);
        this.stored = this;
        this.fileView = new FilerClient(this, options, readTokens);
    }

    private FilerClient(FilerClient stored, FilerClientOptions options, Function<FileId, String> readTokens) {
        this.threads = stored.threads;
        this.runtime = stored.runtime;
        this.channels = stored.channels;
        this.calls = new FilerCalls(stored.calls);
        this.ticker = stored.ticker;
        this.conditional = new ConditionalChanges(calls);
        this.data = new FileData(this, options, threads, readTokens);
        this.stored = stored;
        this.fileView = this;
    }

    /** Creates a client. Nothing is sent until the first request. */
    public static FilerClient connect(FilerClientOptions options) {
        return connect(options, id -> "");
    }

    /**
     * Creates a client for a server that holds the read token signing key.
     *
     * @param readTokens signs a token for a file; if it returns an empty string, a token is requested from a master
     *     when needed
     */
    public static FilerClient connect(FilerClientOptions options, Function<FileId, String> readTokens) {
        return new FilerClient(options, readTokens);
    }

    /**
     * Returns a client whose lookups, listings, deletions, renames, transactions and subscriptions see files as the rules of their buckets present them: the latest version under its own name. It shares this client's connections, and closing either closes both.
     *
     * <p>Source: docs/protocol/filer.md, The file view.
     */
    public FilerClient fileView() {
        return fileView;
    }

    /** Returns the keys for a range of a file that an S3 gateway or the filer has encrypted. Needs a Kelp filer. */
    public List<KeyRange> keys(Entry file, long offset, long length) throws FilerException {
        KeysRequest request = KeysRequest.newBuilder()
                .setFile(file)
                .setOffset(offset)
                .setLength(length)
                .build();
        return calls.call(
                "key request for " + file.getName(),
                (filer, address) -> entries(filer).keys(request).getRangesList());
    }

    /** Returns the accessor for file data. */
    public FileData data() {
        return data;
    }

    /** Returns daemon threads for background requests, which end when this client is closed. */
    public Executor threads() {
        return threads;
    }

    /** Returns the filer's configuration. */
    public GetFilerConfigurationResponse configuration() throws FilerException {
        return calls.call(
                "configuration request",
                (filer, address) -> filer.getFilerConfiguration(GetFilerConfigurationRequest.getDefaultInstance()));
    }

    /**
     * Checks that a filer responds, for callers that cannot wait for the full request timeout.
     *
     * @throws FilerException if no filer responds within {@code limit} or the retry timeout, whichever is longer
     */
    public void requireReachable(Duration limit) throws FilerException {
        calls.call(
                "configuration request",
                (filer, address) -> filer.withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS)
                        .getFilerConfiguration(GetFilerConfigurationRequest.getDefaultInstance()));
    }

    /** Returns the entry at a path, or empty if there is none. The root always exists. */
    public Optional<Entry> find(String path) throws FilerException {
        EntryName name = EntryName.of(path);
        LookupDirectoryEntryRequest request = LookupDirectoryEntryRequest.newBuilder()
                .setDirectory(name.directory())
                .setName(name.name())
                .build();
        try {
            return Optional.of(calls.call(
                    "lookup of " + path,
                    List.of(path),
                    (filer, address) -> filer.lookupDirectoryEntry(request).getEntry()));
        } catch (FilerException e) {
            if (e.reason() == Reason.NOT_FOUND) return Optional.empty();
            throw e;
        }
    }

    /**
     * Returns the time up to which all changes are visible, in nanoseconds since the epoch on the filer's clock. To
     * avoid missing changes, call this first, then read the entries, then follow changes from the returned time.
     */
    public long latestChangeNanos() throws FilerException {
        LookupDirectoryEntryRequest root =
                LookupDirectoryEntryRequest.newBuilder().setDirectory("/").build();
        return calls.call(
                "lookup of /",
                (filer, address) -> filer.lookupDirectoryEntry(root).getLogTsNs());
    }

    /**
     * Returns an opaque version for each directory, which changes before any change to a direct child is acknowledged.
     * Only Kelp filers support this, and only for the buckets directory and below {@code /etc}.
     *
     * @param limit how long to wait for one filer. If another one responds instead, later requests go there first
     */
    public List<String> directoryVersions(List<String> directories, Duration limit) throws FilerException {
        DirectoryVersionsRequest request = DirectoryVersionsRequest.newBuilder()
                .addAllDirectories(directories)
                .build();
        return calls.call(
                "version request",
                (filer, address) -> entries(filer.withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS))
                        .versions(request)
                        .getVersionsList());
    }

    /** Like {@link #statistics()}, but with the quota and size of the bucket that is or contains a path, if it has a quota. Requires a Kelp filer. */
    public StatisticsResponse statistics(String path) throws FilerException {
        QuotaRequest request = QuotaRequest.newBuilder().setPath(path).build();
        QuotaUsage quota =
                calls.call("quota request", (filer, address) -> entries(filer).quota(request));
        if (quota.getQuotaBytes() == 0) return statistics();
        return statistics().toBuilder()
                .setTotalSize(quota.getQuotaBytes())
                .setUsedSize(quota.getUsedBytes())
                .build();
    }

    /** Returns an iterator over a directory, which is empty if the directory does not exist. */
    public Listing list(String directory) {
        return list(directory, "");
    }

    /** Like {@link #list(String)}, but only for the names with a prefix. */
    public Listing list(String directory, String prefix) {
        return new Listing((after, limit) -> list(directory, after, prefix, limit), "", Listing.MAX_PAGE_SIZE);
    }

    /**
     * Returns one page of a directory listing, sorted by name. Pass the last name to get the next page.
     *
     * @param after return only entries after this name; empty for the first page
     * @param prefix return only names with this prefix; empty for all
     * @param limit the maximum page size; at least 1
     * @return an empty list past the last entry or if the directory does not exist
     */
    public List<Entry> list(String directory, String after, String prefix, int limit) throws FilerException {
        if (limit < 1) throw new IllegalArgumentException("page limit must be at least 1, got " + limit);
        ListEntriesRequest request = ListEntriesRequest.newBuilder()
                .setDirectory(directory)
                .setStartFromFileName(after)
                .setPrefix(prefix)
                .setLimit(limit)
                .build();
        return calls.call("listing of " + directory, List.of(directory), (filer, address) -> {
            List<Entry> page = new ArrayList<>();
            filer.listEntries(request).forEachRemaining(response -> page.add(response.getEntry()));
            return page;
        });
    }

    /**
     * Creates an entry or replaces an existing one, creating missing parents.
     *
     * @return the response, which includes the change event unless nothing changed or the original response was lost
     * @throws FilerException ALREADY_EXISTS if {@code o_excl} is set and the name is taken
     */
    public CreateEntryResponse create(CreateEntryRequest request) throws FilerException {
        return create(request, (filer, address) -> filer.createEntry(request));
    }

    /** Like {@link #create}, but marks the file as complete, so that write-once path rules start to apply. */
    public CreateEntryResponse createComplete(CreateEntryRequest request) throws FilerException {
        return create(
                request,
                (filer, address) -> extensions.call(
                        address, () -> entries(filer).store(request), () -> filer.createEntry(request)));
    }

    private CreateEntryResponse create(CreateEntryRequest request, FilerCalls.Request<CreateEntryResponse> sending)
            throws FilerException {
        String path = new EntryName(request.getDirectory(), request.getEntry().getName()).path();
        String operation = "creation of " + path;
        boolean isConditional = request.getOExcl() || request.hasCondition();
        return calls.change(
                operation,
                List.of(path),
                isConditional ? WithoutIds.FAIL : WithoutIds.RESEND,
                (filer, address, id) -> {
                    InBandError error = new InBandError(path);
                    CreateEntryResponse response = sending.send(error.capture(withId(filer, id)), address);
                    if (response.getError().isEmpty()) return response;
                    ErrorCode code = FilerException.codeOf(response.getErrorCode(), error.code(response.getError()));
                    throw FilerException.of(operation, address, code, response.getError());
                },
                outcome -> CreateEntryResponse.getDefaultInstance());
    }

    /**
     * Replaces an existing entry.
     *
     * @throws FilerException NOT_FOUND if the entry does not exist
     */
    public void update(UpdateEntryRequest request) throws FilerException {
        boolean isConditional = request.hasCondition() || request.getExpectedExtendedCount() > 0;
        String path = new EntryName(request.getDirectory(), request.getEntry().getName()).path();
        calls.change(
                "update of " + path,
                List.of(path),
                isConditional ? WithoutIds.FAIL : WithoutIds.RESEND,
                (filer, address, id) -> withId(filer, id).updateEntry(request),
                outcome -> UpdateEntryResponse.getDefaultInstance());
    }

    /** Appends chunks to a file, creating it if necessary. */
    public void append(String path, Collection<FileChunk> chunks) throws FilerException {
        EntryName name = EntryName.of(path);
        AppendToEntryRequest request = AppendToEntryRequest.newBuilder()
                .setDirectory(name.directory())
                .setEntryName(name.name())
                .addAllChunks(chunks)
                .build();
        calls.change(
                "append to " + path,
                List.of(path),
                WithoutIds.FAIL,
                (filer, address, id) -> withId(filer, id).appendToEntry(request),
                outcome -> AppendToEntryResponse.getDefaultInstance());
    }

    /** Returns the API for conditional changes (compare-and-set), which only Kelp filers support. */
    public ConditionalChanges conditionally() {
        return conditional;
    }

    /** Returns the cluster's capacity and usage. */
    public StatisticsResponse statistics() throws FilerException {
        return calls.call(
                "statistics request", (filer, address) -> filer.statistics(StatisticsRequest.getDefaultInstance()));
    }

    /**
     * Deletes an entry if it exists.
     *
     * @return false if the entry did not exist
     * @throws FilerException NOT_EMPTY for a non-empty directory, unless {@code is_recursive} is set
     */
    public boolean delete(DeleteEntryRequest request) throws FilerException {
        String path = new EntryName(request.getDirectory(), request.getName()).path();
        String operation = "deletion of " + path;
        return calls.change(
                operation,
                List.of(path),
                WithoutIds.RESEND,
                (filer, address, id) -> {
                    InBandError error = new InBandError(path);
                    DeleteEntryResponse response =
                            error.capture(withId(filer, id)).deleteEntry(request);
                    if (response.getError().isEmpty()) return response.hasMetadataEvent();
                    throw FilerException.of(operation, address, error.code(response.getError()), response.getError());
                },
                outcome -> true);
    }

    /**
     * Deletes an entry and its data.
     *
     * @param recursive whether to delete a directory's contents too
     */
    public void delete(String directory, String name, boolean recursive) throws FilerException {
        delete(new EntryName(directory, name)
                .deletion()
                .setIsRecursive(recursive)
                .build());
    }

    /** Atomically moves a file or an entire directory tree. */
    public void rename(String from, String to) throws FilerException {
        rename(from, to, List.of());
    }

    /**
     * Atomically moves a file or an entire directory tree.
     *
     * @param signatures attached to the change events
     */
    public void rename(String from, String to, List<Integer> signatures) throws FilerException {
        AtomicRenameEntryRequest request = AtomicRenameEntryRequest.newBuilder()
                .setOldDirectory(EntryName.of(from).directory())
                .setOldName(EntryName.of(from).name())
                .setNewDirectory(EntryName.of(to).directory())
                .setNewName(EntryName.of(to).name())
                .addAllSignatures(signatures)
                .build();
        calls.change(
                "rename of " + from + " to " + to,
                List.of(from, to),
                WithoutIds.FAIL,
                (filer, address, id) -> withId(filer, id).atomicRenameEntry(request),
                outcome -> AtomicRenameEntryResponse.getDefaultInstance());
    }

    /**
     * Ensures that a file is readable, fetching its content first if it exists only in remote storage.
     *
     * @return the entry, with its content available in the cluster
     */
    public Entry withContent(String path, Entry entry) throws FilerException {
        return EntryContent.isRemoteOnly(entry) ? fetchRemote(path) : entry;
    }

    /**
     * Fetches a file's content from its mounted remote storage into the cluster.
     *
     * @return the entry, once its content is complete
     */
    public Entry fetchRemote(String path) throws FilerException {
        EntryName name = EntryName.of(path);
        CacheRemoteObjectToLocalClusterRequest request = CacheRemoteObjectToLocalClusterRequest.newBuilder()
                .setDirectory(name.directory())
                .setName(name.name())
                .build();
        // The response arrives only after the whole file is fetched, which is slow for large files.
        return calls.call(
                "remote fetch of " + path,
                List.of(path),
                (filer, address) -> filer.withDeadlineAfter(MAX_FETCH_HOURS, TimeUnit.HOURS)
                        .cacheRemoteObjectToLocalCluster(request)
                        .getEntry());
    }

    /**
     * Acquires, releases or renews file locks. Acquiring never blocks. A session must send its requests for a file one at
     * a time, and through one client. A Kelp filer then never applies them out of order, even after a timeout.
     *
     * <p>Source: docs/protocol/filer.md, File locks.
     */
    public PosixLockResponse lock(FileLockRequest request) throws FilerException {
        return calls.call(
                "lock request for " + request.getRequest().getKey(),
                (filer, address) -> extensions.call(
                        address,
                        () -> entries(filer)
                                .lock(request.toBuilder()
                                        .setSequence(lockSequence.incrementAndGet())
                                        .build()),
                        () -> request.getStartsLease()
                                ? PosixLockResponse.newBuilder()
                                        .setGranted(true)
                                        .build()
                                : filer.posixLock(request.getRequest())));
    }

    /** Returns the value of a key in the filer's key-value store, or an empty value if the key does not exist. */
    public ByteString value(ByteString key) throws FilerException {
        KvGetRequest request = KvGetRequest.newBuilder().setKey(key).build();
        return calls.call(
                "key-value get", (filer, address) -> filer.kvGet(request).getValue());
    }

    /** Stores a value under a key. An empty value removes the key. */
    public void putValue(ByteString key, ByteString value) throws FilerException {
        KvPutRequest request =
                KvPutRequest.newBuilder().setKey(key).setValue(value).build();
        calls.change(
                "key-value put",
                List.of(),
                WithoutIds.RESEND,
                (filer, address, id) -> {
                    String error = withId(filer, id).kvPut(request).getError();
                    if (error.isEmpty()) return error;
                    throw FilerException.of("key-value put", address, ErrorCode.OTHER, error);
                },
                outcome -> "");
    }

    /**
     * Assigns a file id for new data belonging to the file at a path.
     *
     * @param requested the placement; empty fields are determined by the filer's path rules
     */
    AssignedData assign(String path, Placement requested) throws FilerException {
        AssignVolumeRequest request = AssignVolumeRequest.newBuilder()
                .setCount(1)
                .setPath(path)
                .setCollection(requested.collection().text())
                .setReplication(requested.replication())
                .setTtlSec((int) requested.ttl().duration().toSeconds())
                .setDiskType(requested.diskType().tag())
                .setDataCenter(requested.dataCenter())
                .setRack(requested.rack())
                .setDataNode(requested.node())
                .build();
        long startNanos = ticker.nanos();
        while (true) {
            boolean mayWait = ticker.since(startNanos).compareTo(MAX_RECLAIM_WAIT) < 0;
            AssignedData assigned = assign(path, request, mayWait);
            if (assigned.getPlace().getError().isEmpty()) return assigned;
        }
    }

    /** Returns an error only if it may wait and the filer, which has already waited, is still freeing space. */
    private AssignedData assign(String path, AssignVolumeRequest request, boolean mayWait) throws FilerException {
        String operation = "assignment for " + path;
        return calls.call(operation, List.of(path), (stub, address) -> {
            InBandError error = new InBandError(path);
            SeaweedFilerBlockingStub filer = error.capture(stub);
            AssignedData assigned = extensions.call(
                    address,
                    () -> entries(filer).assign(request),
                    () -> AssignedData.newBuilder()
                            .setPlace(filer.assignVolume(request))
                            .build());
            String message = assigned.getPlace().getError();
            if (message.isEmpty() || (mayWait && assigned.getReclaiming())) return assigned;
            throw FilerException.of(operation, address, error.code(message), message);
        });
    }

    /**
     * Subscribes to the changes of one filer. The stream does not reconnect; open a new one from the time of the last
     * processed event.
     */
    public ChangeStream follow(SubscribeMetadataRequest request) {
        return ChangeStream.open(calls, request);
    }

    /** Cancels all in-flight requests. */
    @Override
    public void close() {
        stored.data.close();
        fileView.data.close();
        calls.close();
        channels.close();
        runtime.close();
        threads.shutdown();
    }
}
