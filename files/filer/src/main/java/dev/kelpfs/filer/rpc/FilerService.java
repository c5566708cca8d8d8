package dev.kelpfs.filer.rpc;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.filesystem.remote.RemoteFiles;
import dev.kelpfs.namespace.EntryTree;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.lock.NamedLocks;
import dev.kelpfs.namespace.rules.DefaultPlacement;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.rpc.ResponseTrailers;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.wire.filer.AppendToEntryRequest;
import dev.kelpfs.wire.filer.AppendToEntryResponse;
import dev.kelpfs.wire.filer.AssignVolumeRequest;
import dev.kelpfs.wire.filer.AssignVolumeResponse;
import dev.kelpfs.wire.filer.AtomicRenameEntryRequest;
import dev.kelpfs.wire.filer.AtomicRenameEntryResponse;
import dev.kelpfs.wire.filer.CacheRemoteObjectToLocalClusterRequest;
import dev.kelpfs.wire.filer.CacheRemoteObjectToLocalClusterResponse;
import dev.kelpfs.wire.filer.CollectionListRequest;
import dev.kelpfs.wire.filer.CollectionListResponse;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.CreateEntryResponse;
import dev.kelpfs.wire.filer.DeleteCollectionRequest;
import dev.kelpfs.wire.filer.DeleteCollectionResponse;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryResponse;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FindLockOwnerRequest;
import dev.kelpfs.wire.filer.FindLockOwnerResponse;
import dev.kelpfs.wire.filer.GetFilerConfigurationRequest;
import dev.kelpfs.wire.filer.GetFilerConfigurationResponse;
import dev.kelpfs.wire.filer.KvGetRequest;
import dev.kelpfs.wire.filer.KvGetResponse;
import dev.kelpfs.wire.filer.KvPutRequest;
import dev.kelpfs.wire.filer.KvPutResponse;
import dev.kelpfs.wire.filer.ListEntriesRequest;
import dev.kelpfs.wire.filer.ListEntriesResponse;
import dev.kelpfs.wire.filer.ListMetadataSubscribersRequest;
import dev.kelpfs.wire.filer.ListMetadataSubscribersResponse;
import dev.kelpfs.wire.filer.LockRequest;
import dev.kelpfs.wire.filer.LockResponse;
import dev.kelpfs.wire.filer.LookupDirectoryEntryRequest;
import dev.kelpfs.wire.filer.LookupDirectoryEntryResponse;
import dev.kelpfs.wire.filer.LookupVolumeRequest;
import dev.kelpfs.wire.filer.LookupVolumeResponse;
import dev.kelpfs.wire.filer.MountListRequest;
import dev.kelpfs.wire.filer.MountListResponse;
import dev.kelpfs.wire.filer.MountRegisterRequest;
import dev.kelpfs.wire.filer.MountRegisterResponse;
import dev.kelpfs.wire.filer.ObjectTransactionBatchRequest;
import dev.kelpfs.wire.filer.ObjectTransactionBatchResponse;
import dev.kelpfs.wire.filer.ObjectTransactionRequest;
import dev.kelpfs.wire.filer.ObjectTransactionResponse;
import dev.kelpfs.wire.filer.PingRequest;
import dev.kelpfs.wire.filer.PingResponse;
import dev.kelpfs.wire.filer.PosixLockRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import dev.kelpfs.wire.filer.ReplicateLockRequest;
import dev.kelpfs.wire.filer.ReplicateLockResponse;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.filer.StatisticsRequest;
import dev.kelpfs.wire.filer.StatisticsResponse;
import dev.kelpfs.wire.filer.StreamMutateEntryRequest;
import dev.kelpfs.wire.filer.StreamMutateEntryResponse;
import dev.kelpfs.wire.filer.StreamRenameEntryRequest;
import dev.kelpfs.wire.filer.StreamRenameEntryResponse;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.filer.TouchAccessTimeRequest;
import dev.kelpfs.wire.filer.TouchAccessTimeResponse;
import dev.kelpfs.wire.filer.TransferLocksRequest;
import dev.kelpfs.wire.filer.TransferLocksResponse;
import dev.kelpfs.wire.filer.TraverseBfsMetadataRequest;
import dev.kelpfs.wire.filer.TraverseBfsMetadataResponse;
import dev.kelpfs.wire.filer.UnlockRequest;
import dev.kelpfs.wire.filer.UnlockResponse;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import dev.kelpfs.wire.filer.UpdateEntryResponse;
import dev.kelpfs.wire.kelp.FileLockRequest;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The {@code filer_pb.SeaweedFiler} gRPC service. Handlers may block. Thread-safe. */
public final class FilerService extends SeaweedFilerGrpc.SeaweedFilerImplBase {
    /**
     * The components and settings of the service.
     *
     * @param listLimit the default listing limit
     * @param configuration the GetFilerConfiguration response
     * @param self this filer's address
     * @param threads runs server-streaming calls
     * @param isStopping returns true when event streams must end
     */
    public record Parts(
            EntryStore store,
            ChangeLog log,
            Namespace namespace,
            BucketFiles view,
            ManifestWriter manifestWriter,
            NamedLocks locks,
            FileLockRouter fileLocks,
            KelpClient client,
            BooleanSupplier isReclaiming,
            Supplier<PathRules> rules,
            RemoteFiles remote,
            DefaultPlacement placement,
            long listLimit,
            GetFilerConfigurationResponse configuration,
            Supplier<String> self,
            InstantSource clock,
            Ticker ticker,
            Executor threads,
            BooleanSupplier isStopping) {
        /** Returns the tree that the current call asks for. Must be called on the thread that received it. */
        EntryTree tree() {
            return CallDetails.current().isFileView() ? view : namespace;
        }
    }

    private final Parts parts;
    private final EntryCalls entries;
    private final ListingCalls listings;
    private final TransactionCalls transactions;
    private final ClusterCalls cluster;
    private final SubscriptionCalls subscriptions;
    private final KeyValueCalls values;
    private final LockCalls locks;
    private final FileLockRouter fileLocks;
    private final ChangeLog log;
    private final MountRegistry mounts;
    private final KelpClient client;
    private final GetFilerConfigurationResponse configuration;
    private final InstantSource clock;
    private final Executor threads;
    private final Namespace namespace;
    private final RemoteFiles remote;

    private FilerService(Parts parts) {
        this.parts = parts;
        this.entries = new EntryCalls(parts.namespace, parts.log, parts.manifestWriter, parts.clock);
        this.listings = new ListingCalls(parts.namespace, parts.log, parts.listLimit);
        this.transactions = new TransactionCalls(parts.namespace, parts.clock);
        this.cluster = new ClusterCalls(parts.client, parts.namespace, parts.rules, parts.placement);
        this.subscriptions = new SubscriptionCalls(parts.log, parts.view, parts.ticker, parts.self, parts.isStopping);
        this.values = new KeyValueCalls(parts.store, parts.log, parts.namespace.receipts());
        this.locks = new LockCalls(parts.locks);
        this.fileLocks = parts.fileLocks;
        this.log = parts.log;
        this.mounts = new MountRegistry(parts.ticker);
        this.client = parts.client;
        this.configuration = parts.configuration;
        this.clock = parts.clock;
        this.threads = parts.threads;
        this.namespace = parts.namespace;
        this.remote = parts.remote;
    }

    public static BindableService of(Parts parts) {
        return () -> ServerInterceptors.intercept(
                new FilerService(parts), CallDetails.interceptor(), new ResponseTrailers());
    }

    /**
     * Runs a streaming call on a dedicated thread, because the gRPC callback thread must stay free for flow control
     * events.
     */
    private <T> void stream(StreamObserver<T> out, CallCompletion.Streaming<T> work) {
        StreamingResponse<T> stream = CallCompletion.sender(out);
        threads.execute(() -> CallCompletion.stream(stream, work));
    }

    @Override
    public void lookupDirectoryEntry(
            LookupDirectoryEntryRequest request, StreamObserver<LookupDirectoryEntryResponse> out) {
        CallCompletion.respond(out, () -> log.current(() -> entries.lookup(request, parts.tree())));
    }

    @Override
    public void listEntries(ListEntriesRequest request, StreamObserver<ListEntriesResponse> out) {
        CallDetails call = CallDetails.current();
        EntryTree tree = parts.tree();
        stream(out, stream -> listings.list(request, tree, call, stream));
    }

    @Override
    public void createEntry(CreateEntryRequest request, StreamObserver<CreateEntryResponse> out) {
        CallCompletion.respond(out, () -> entries.create(request, WriteOptions.DEFAULT));
    }

    @Override
    public void updateEntry(UpdateEntryRequest request, StreamObserver<UpdateEntryResponse> out) {
        CallCompletion.respond(out, () -> entries.update(request));
    }

    @Override
    public void touchAccessTime(TouchAccessTimeRequest request, StreamObserver<TouchAccessTimeResponse> out) {
        CallCompletion.respond(out, () -> entries.touch(request));
    }

    @Override
    public void appendToEntry(AppendToEntryRequest request, StreamObserver<AppendToEntryResponse> out) {
        CallCompletion.respond(out, () -> entries.append(request));
    }

    @Override
    public void deleteEntry(DeleteEntryRequest request, StreamObserver<DeleteEntryResponse> out) {
        CallCompletion.respond(out, () -> entries.delete(request, parts.tree()));
    }

    @Override
    public void atomicRenameEntry(AtomicRenameEntryRequest request, StreamObserver<AtomicRenameEntryResponse> out) {
        CallCompletion.respond(out, () -> entries.rename(request, parts.tree()));
    }

    @Override
    public void streamRenameEntry(StreamRenameEntryRequest request, StreamObserver<StreamRenameEntryResponse> out) {
        stream(out, stream -> listings.rename(request, stream::send));
    }

    @Override
    public StreamObserver<StreamMutateEntryRequest> streamMutateEntry(StreamObserver<StreamMutateEntryResponse> out) {
        return MutationStream.open(entries, listings, out, threads);
    }

    @Override
    public void objectTransaction(ObjectTransactionRequest request, StreamObserver<ObjectTransactionResponse> out) {
        CallCompletion.respond(out, () -> transactions.run(request));
    }

    @Override
    public void objectTransactionBatch(
            ObjectTransactionBatchRequest request, StreamObserver<ObjectTransactionBatchResponse> out) {
        CallCompletion.respond(out, () -> transactions.runAll(request));
    }

    @Override
    public void traverseBfsMetadata(
            TraverseBfsMetadataRequest request, StreamObserver<TraverseBfsMetadataResponse> out) {
        stream(out, stream -> listings.traverse(request, stream));
    }

    @Override
    public void assignVolume(AssignVolumeRequest request, StreamObserver<AssignVolumeResponse> out) {
        CallCompletion.respond(out, () -> log.current(() -> cluster.assign(request)));
    }

    @Override
    public void lookupVolume(LookupVolumeRequest request, StreamObserver<LookupVolumeResponse> out) {
        CallCompletion.respond(out, () -> cluster.lookup(request));
    }

    @Override
    public void collectionList(CollectionListRequest request, StreamObserver<CollectionListResponse> out) {
        CallCompletion.respond(out, () -> cluster.collections(request));
    }

    @Override
    public void deleteCollection(DeleteCollectionRequest request, StreamObserver<DeleteCollectionResponse> out) {
        CallCompletion.respond(out, () -> cluster.deleteCollection(request));
    }

    @Override
    public void statistics(StatisticsRequest request, StreamObserver<StatisticsResponse> out) {
        CallCompletion.respond(out, () -> cluster.statistics(request));
    }

    @Override
    public void getFilerConfiguration(
            GetFilerConfigurationRequest request, StreamObserver<GetFilerConfigurationResponse> out) {
        CallCompletion.respond(out, () -> {
            // A filer that is about to join its group does not know the signature yet.
            if (log.suspension().isPresent()) log.awaitCurrent();
            return configuration.toBuilder().setSignature(log.signature()).build();
        });
    }

    @Override
    public void subscribeMetadata(SubscribeMetadataRequest request, StreamObserver<SubscribeMetadataResponse> out) {
        CallDetails call = CallDetails.current();
        stream(out, stream -> subscriptions.subscribe(request, false, call, stream));
    }

    @Override
    public void subscribeLocalMetadata(
            SubscribeMetadataRequest request, StreamObserver<SubscribeMetadataResponse> out) {
        CallDetails call = CallDetails.current();
        stream(out, stream -> subscriptions.subscribe(request, true, call, stream));
    }

    @Override
    public void listMetadataSubscribers(
            ListMetadataSubscribersRequest request, StreamObserver<ListMetadataSubscribersResponse> out) {
        CallCompletion.respond(out, () -> subscriptions.subscribers(request));
    }

    @Override
    public void kvGet(KvGetRequest request, StreamObserver<KvGetResponse> out) {
        CallCompletion.respond(out, () -> values.get(request));
    }

    @Override
    public void kvPut(KvPutRequest request, StreamObserver<KvPutResponse> out) {
        CallCompletion.respond(out, () -> values.put(request));
    }

    @Override
    public void distributedLock(LockRequest request, StreamObserver<LockResponse> out) {
        CallCompletion.respond(out, () -> locks.lock(request));
    }

    @Override
    public void distributedUnlock(UnlockRequest request, StreamObserver<UnlockResponse> out) {
        CallCompletion.respond(out, () -> locks.unlock(request));
    }

    @Override
    public void findLockOwner(FindLockOwnerRequest request, StreamObserver<FindLockOwnerResponse> out) {
        CallCompletion.respond(out, () -> locks.owner(request));
    }

    @Override
    public void transferLocks(TransferLocksRequest request, StreamObserver<TransferLocksResponse> out) {
        CallCompletion.respond(out, () -> locks.transfer(request));
    }

    @Override
    public void replicateLock(ReplicateLockRequest request, StreamObserver<ReplicateLockResponse> out) {
        CallCompletion.respond(out, () -> locks.replicate(request));
    }

    @Override
    public void posixLock(PosixLockRequest request, StreamObserver<PosixLockResponse> out) {
        CallCompletion.respond(
                out,
                () -> fileLocks.handle(
                        FileLockRequest.newBuilder().setRequest(request).build()));
    }

    @Override
    public void mountRegister(MountRegisterRequest request, StreamObserver<MountRegisterResponse> out) {
        CallCompletion.respond(out, () -> {
            mounts.register(request, nanos());
            return MountRegisterResponse.getDefaultInstance();
        });
    }

    @Override
    public void mountList(MountListRequest request, StreamObserver<MountListResponse> out) {
        CallCompletion.respond(out, mounts::all);
    }

    /** Responds once the file's content has been fetched into the cluster. */
    @Override
    public void cacheRemoteObjectToLocalCluster(
            CacheRemoteObjectToLocalClusterRequest request,
            StreamObserver<CacheRemoteObjectToLocalClusterResponse> out) {
        CallCompletion.respond(out, () -> {
            EntryPath path = EntryCalls.path(request.getDirectory(), request.getName());
            Entry entry = namespace.find(path).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path));
            return CacheRemoteObjectToLocalClusterResponse.newBuilder()
                    .setEntry(ChunkIds.withText(remote.ensureLocal(path, entry)))
                    .build();
        });
    }

    @Override
    public void ping(PingRequest request, StreamObserver<PingResponse> out) {
        CallCompletion.respond(out, () -> ping(request));
    }

    /** Forwards the ping to the leader master, which only pings targets that belong to the cluster. */
    private PingResponse ping(PingRequest request) throws KelpException {
        PingResponse.Builder response = PingResponse.newBuilder().setStartTimeNs(nanos());
        if (!request.getTarget().isEmpty()) {
            var forwarded = dev.kelpfs.wire.master.PingRequest.newBuilder()
                    .setTarget(request.getTarget())
                    .setTargetType(request.getTargetType())
                    .build();
            response.setRemoteTimeNs(
                    client.callLeader("ping", master -> master.ping(forwarded)).getRemoteTimeNs());
        }
        return response.setStopTimeNs(nanos()).build();
    }

    private long nanos() {
        return EpochNanos.now(clock);
    }
}
