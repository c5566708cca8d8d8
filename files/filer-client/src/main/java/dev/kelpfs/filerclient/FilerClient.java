package dev.kelpfs.filerclient;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerCalls.Repeat;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.wire.filer.AppendToEntryRequest;
import dev.kelpfs.wire.filer.AssignVolumeRequest;
import dev.kelpfs.wire.filer.AtomicRenameEntryRequest;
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
import dev.kelpfs.wire.filer.SeaweedFilerGrpc.SeaweedFilerBlockingStub;
import dev.kelpfs.wire.filer.PosixLockRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import dev.kelpfs.wire.filer.StatisticsRequest;
import dev.kelpfs.wire.filer.StatisticsResponse;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import dev.kelpfs.wire.kelp.AssignedData;
import dev.kelpfs.wire.kelp.EntriesGrpc;
import dev.kelpfs.wire.kelp.EntriesGrpc.EntriesBlockingStub;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A client of filers: finds, lists, creates, changes and deletes entries by path, and reads and writes their data.
 * Create one instance for the whole program; it is safe for all threads and every method blocks its caller, for a
 * bounded time. Close it at the end.
 *
 * <pre>{@code
 * try (FilerClient filer = FilerClient.connect(FilerClientOptions.of(ServerAddress.parse("localhost:8888")))) {
 *     filer.data().store("/pictures/photo.jpg", content, Entry.getDefaultInstance());
 *     Entry photo = filer.find("/pictures/photo.jpg").orElseThrow();
 *     byte[] bytes = filer.data().open(photo).readAllBytes();
 * }
 * }</pre>
 *
 * <p>Idempotent requests are retried if their response was lost. This may overwrite a concurrent change of another
 * client; to prevent that, use the conditions of {@link CreateEntryRequest} and {@link UpdateEntryRequest}.
 */
public final class FilerClient implements AutoCloseable {
    private static final int MAX_FETCH_HOURS = 6;

    private final ExecutorService threads;
    private final RpcRuntime runtime;
    private final RpcChannels channels;
    private final FilerCalls calls;
    private final ConditionalChanges conditional;
    private final FileData data;
    private final KelpExtensions extensions = new KelpExtensions();

    private FilerClient(FilerClientOptions options, Function<FileId, String> readTokens) {
        this.threads = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "kelp-filer-client");
            thread.setDaemon(true);
            return thread;
        });
        this.runtime = RpcRuntime.start(1, threads);
        this.channels = new RpcChannels(runtime, options.tls());
        this.calls = new FilerCalls(options, channels);
        this.conditional = new ConditionalChanges(calls);
        this.data = new FileData(this, options, threads, readTokens);
    }

    /** Makes a client. Nothing is sent before the first request. */
    public static FilerClient connect(FilerClientOptions options) {
        return connect(options, id -> "");
    }

    /**
     * The same for servers that have the key for tokens to read.
     *
     * @param readTokens signs a token for a file; if that is empty, masters are asked for one when it is needed
     */
    public static FilerClient connect(FilerClientOptions options, Function<FileId, String> readTokens) {
        return new FilerClient(options, readTokens);
    }

    /** The data of files. */
    public FileData data() {
        return data;
    }

    /** The settings of the filer. */
    public GetFilerConfigurationResponse configuration() throws FilerException {
        return calls.call("configuration request", Repeat.SAFE,
                (filer, address) -> filer.getFilerConfiguration(GetFilerConfigurationRequest.getDefaultInstance()));
    }

    /**
     * Checks that a filer answers, for callers that want to know it sooner than after the request timeout.
     *
     * @throws FilerException if none does; the later of this limit and the retry timeout has passed then
     */
    public void requireAnswer(Duration limit) throws FilerException {
        calls.call("configuration request", Repeat.SAFE, (filer, address) -> filer
                .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS)
                .getFilerConfiguration(GetFilerConfigurationRequest.getDefaultInstance()));
    }

    /** The entry at a path; empty if there is none. The root always exists. */
    public Optional<Entry> find(String path) throws FilerException {
        EntryName name = EntryName.of(path);
        LookupDirectoryEntryRequest request = LookupDirectoryEntryRequest.newBuilder()
                .setDirectory(name.directory()).setName(name.name()).build();
        try {
            return Optional.of(calls.call(
                    "lookup of " + path, List.of(path), Repeat.SAFE, (filer, address) -> filer.lookupDirectoryEntry(request).getEntry()));
        } catch (FilerException failed) {
            if (failed.reason() == Reason.NOT_FOUND) return Optional.empty();
            throw failed;
        }
    }

    /**
     * The time up to which all changes are visible, in nanoseconds since the epoch by the filer's clock. To miss no
     * change, call this first, then read entries, and then follow the changes from this time.
     */
    public long latestChangeNanos() throws FilerException {
        LookupDirectoryEntryRequest root = LookupDirectoryEntryRequest.newBuilder().setDirectory("/").build();
        return calls.call("lookup of /", Repeat.SAFE, (filer, address) -> filer.lookupDirectoryEntry(root).getLogTsNs());
    }

    /**
     * A page of a directory, in the order of names. Ask again with the last name for the next page.
     *
     * @param after only entries after this name; empty for the first page
     * @param prefix only names that begin so; empty for all
     * @param limit most entries of the page, at least 1
     * @return empty after the last entry, and if there is no such directory
     */
    public List<Entry> list(String directory, String after, String prefix, int limit) throws FilerException {
        if (limit < 1) throw new IllegalArgumentException("page limit must be at least 1, got " + limit);
        ListEntriesRequest request = ListEntriesRequest.newBuilder()
                .setDirectory(directory).setStartFromFileName(after).setPrefix(prefix).setLimit(limit).build();
        return calls.call("listing of " + directory, List.of(directory), Repeat.SAFE, (filer, address) -> {
            List<Entry> page = new ArrayList<>();
            filer.listEntries(request).forEachRemaining(response -> page.add(response.getEntry()));
            return page;
        });
    }

    /**
     * Creates an entry, or replaces the one of that name. Missing parents are created.
     *
     * @return with the change event; without one if nothing was changed
     * @throws FilerException ALREADY_EXISTS if {@code o_excl} is set and the name is taken
     */
    public CreateEntryResponse create(CreateEntryRequest request) throws FilerException {
        return create(request, (filer, address) -> filer.createEntry(request));
    }

    /** The same for a file that is complete: rules of its path may protect it from now on. */
    public CreateEntryResponse createComplete(CreateEntryRequest request) throws FilerException {
        return create(request, (filer, address) ->
                extensions.ask(address, () -> entries(filer).store(request), () -> filer.createEntry(request)));
    }

    private CreateEntryResponse create(CreateEntryRequest request, FilerCalls.Request<CreateEntryResponse> sending) throws FilerException {
        String path = join(request.getDirectory(), request.getEntry().getName());
        String what = "creation of " + path;
        boolean isConditional = request.getOExcl() || request.hasCondition();
        return calls.call(what, List.of(path), isConditional ? Repeat.UNSAFE : Repeat.SAFE, (filer, address) -> {
            InBandError error = new InBandError(path);
            CreateEntryResponse response = sending.send(error.capture(filer), address);
            if (response.getError().isEmpty()) return response;
            ErrorCode code = FilerException.codeOf(response.getErrorCode(), error.code(response.getError()));
            throw FilerException.of(what, address, code, response.getError());
        });
    }

    private static String join(String directory, String name) {
        return directory.endsWith("/") ? directory + name : directory + "/" + name;
    }

    private static EntriesBlockingStub entries(SeaweedFilerBlockingStub filer) {
        return EntriesGrpc.newBlockingStub(filer.getChannel()).withDeadline(filer.getCallOptions().getDeadline());
    }

    /** Replaces an entry that exists. @throws FilerException NOT_FOUND if it does not */
    public void update(UpdateEntryRequest request) throws FilerException {
        boolean isConditional = request.hasCondition() || request.getExpectedExtendedCount() > 0;
        String path = join(request.getDirectory(), request.getEntry().getName());
        calls.call("update of " + path, List.of(path),
                isConditional ? Repeat.UNSAFE : Repeat.SAFE, (filer, address) -> filer.updateEntry(request));
    }

    /** Adds chunks to the end of a file; creates it if there is none. */
    public void append(String path, Collection<FileChunk> chunks) throws FilerException {
        EntryName name = EntryName.of(path);
        AppendToEntryRequest request = AppendToEntryRequest.newBuilder()
                .setDirectory(name.directory()).setEntryName(name.name()).addAllChunks(chunks).build();
        calls.call("append to " + path, List.of(path), Repeat.UNSAFE, (filer, address) -> filer.appendToEntry(request));
    }

    /** Conditional changes (compare-and-set). Only filers of Kelp support them. */
    public ConditionalChanges conditionally() {
        return conditional;
    }

    /** Capacity and usage of the cluster. */
    public StatisticsResponse statistics() throws FilerException {
        return calls.call("statistics request", Repeat.SAFE,
                (filer, address) -> filer.statistics(StatisticsRequest.getDefaultInstance()));
    }

    /**
     * Deletes an entry, if it exists.
     *
     * @return false if there was none
     * @throws FilerException NOT_EMPTY for a directory with entries, unless {@code is_recursive} is set
     */
    public boolean delete(DeleteEntryRequest request) throws FilerException {
        String path = join(request.getDirectory(), request.getName());
        String what = "deletion of " + path;
        return calls.call(what, List.of(path), Repeat.SAFE, (filer, address) -> {
            InBandError error = new InBandError(path);
            DeleteEntryResponse response = error.capture(filer).deleteEntry(request);
            if (response.getError().isEmpty()) return response.hasMetadataEvent();
            throw FilerException.of(what, address, error.code(response.getError()), response.getError());
        });
    }

    /** Moves a file, or a directory with all its entries, in one step. */
    public void rename(String from, String to) throws FilerException {
        EntryName old = EntryName.of(from);
        EntryName changed = EntryName.of(to);
        rename(AtomicRenameEntryRequest.newBuilder()
                .setOldDirectory(old.directory()).setOldName(old.name())
                .setNewDirectory(changed.directory()).setNewName(changed.name()).build());
    }

    /** The same, with all options of the request. */
    public void rename(AtomicRenameEntryRequest request) throws FilerException {
        String from = join(request.getOldDirectory(), request.getOldName());
        String to = join(request.getNewDirectory(), request.getNewName());
        calls.call("rename of " + from + " to " + to, List.of(from, to),
                Repeat.UNSAFE, (filer, address) -> filer.atomicRenameEntry(request));
    }

    /** Makes a file readable: if its content is only at a remote storage, that is fetched first. @return the entry with its data */
    public Entry withContent(String path, Entry entry) throws FilerException {
        return EntryContent.isRemoteOnly(entry) ? fetchRemote(path) : entry;
    }

    /**
     * Fetches the content of a file from its mounted remote storage into the cluster.
     *
     * @return the entry, when its content is complete
     */
    public Entry fetchRemote(String path) throws FilerException {
        EntryName name = EntryName.of(path);
        CacheRemoteObjectToLocalClusterRequest request = CacheRemoteObjectToLocalClusterRequest.newBuilder()
                .setDirectory(name.directory()).setName(name.name()).build();
        // The response comes when all is there, which takes long for a large file.
        return calls.call("remote fetch of " + path, List.of(path), Repeat.SAFE, (filer, address) ->
                filer.withDeadlineAfter(MAX_FETCH_HOURS, TimeUnit.HOURS).cacheRemoteObjectToLocalCluster(request).getEntry());
    }

    /** Takes, frees or renews locks of files. Taking one never waits. Source: docs/protocol/filer.md, File locks */
    public PosixLockResponse lock(PosixLockRequest request) throws FilerException {
        return calls.call("lock request for " + request.getKey(), Repeat.SAFE, (filer, address) -> filer.posixLock(request));
    }

    /** The value of a key in the filer's key-value store; empty if there is none. */
    public ByteString value(ByteString key) throws FilerException {
        KvGetRequest request = KvGetRequest.newBuilder().setKey(key).build();
        return calls.call("key-value get", Repeat.SAFE, (filer, address) -> filer.kvGet(request).getValue());
    }

    /** Stores a value under a key; an empty one removes the key. */
    public void putValue(ByteString key, ByteString value) throws FilerException {
        KvPutRequest request = KvPutRequest.newBuilder().setKey(key).setValue(value).build();
        calls.call("key-value put", Repeat.SAFE, (filer, address) -> {
            String error = filer.kvPut(request).getError();
            if (error.isEmpty()) return error;
            throw FilerException.of("key-value put", address, ErrorCode.OTHER, error);
        });
    }

    /**
     * Assigns a file id for new data of the file at a path.
     *
     * @param wanted empty fields are set by the filer's rules for the path
     */
    AssignedData assign(String path, Placement wanted) throws FilerException {
        AssignVolumeRequest request = AssignVolumeRequest.newBuilder()
                .setCount(1).setPath(path).setCollection(wanted.collection().text()).setReplication(wanted.replication())
                .setTtlSec((int) wanted.ttl().duration().toSeconds()).setDiskType(wanted.diskType().tag())
                .setDataCenter(wanted.dataCenter()).setRack(wanted.rack()).setDataNode(wanted.node()).build();
        String what = "assignment for " + path;
        return calls.call(what, List.of(path), Repeat.SAFE, (stub, address) -> {
            InBandError error = new InBandError(path);
            SeaweedFilerBlockingStub filer = error.capture(stub);
            AssignedData assigned = extensions.ask(address, () -> entries(filer).assign(request),
                    () -> AssignedData.newBuilder().setPlace(filer.assignVolume(request)).build());
            String message = assigned.getPlace().getError();
            if (message.isEmpty()) return assigned;
            throw FilerException.of(what, address, error.code(message), message);
        });
    }

    /**
     * Follows the changes of one filer. The stream does not reconnect: open a new one from the time of the last event that was
     * dealt with.
     */
    public ChangeStream follow(SubscribeMetadataRequest request) {
        return ChangeStream.open(calls, request);
    }

    /** Cancels all running requests. */
    @Override
    public void close() {
        data.close();
        channels.close();
        runtime.close();
        threads.shutdown();
    }
}
