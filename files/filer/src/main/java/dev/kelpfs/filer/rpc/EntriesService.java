package dev.kelpfs.filer.rpc;

import static dev.kelpfs.filer.rpc.CallCompletion.require;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.recovery.BlockedWrites;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.bucket.Draft;
import dev.kelpfs.filesystem.bucket.Modifications;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Parents;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.RenameOptions;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.Written;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.lock.StoredLeases.LeaseLostException;
import dev.kelpfs.rpc.ResponseTrailers;
import dev.kelpfs.wire.filer.AssignVolumeRequest;
import dev.kelpfs.wire.filer.AssignVolumeResponse;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.CreateEntryResponse;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.PosixLockResponse;
import dev.kelpfs.wire.kelp.AssignedData;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.ChangeReceipt;
import dev.kelpfs.wire.kelp.ConditionalCreate;
import dev.kelpfs.wire.kelp.ConditionalRename;
import dev.kelpfs.wire.kelp.DirectoryVersionsRequest;
import dev.kelpfs.wire.kelp.DirectoryVersionsResponse;
import dev.kelpfs.wire.kelp.EntriesGrpc;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.EntryRefusal;
import dev.kelpfs.wire.kelp.FileLockRequest;
import dev.kelpfs.wire.kelp.KeyRanges;
import dev.kelpfs.wire.kelp.KeysRequest;
import dev.kelpfs.wire.kelp.QuotaRequest;
import dev.kelpfs.wire.kelp.QuotaUsage;
import dev.kelpfs.wire.kelp.TransactionRequest;
import dev.kelpfs.wire.kelp.TransactionResponse;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/**
 * The {@code kelp_pb.Entries} gRPC service. Handlers may block. Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, Conditional changes.
 */
public final class EntriesService extends EntriesGrpc.EntriesImplBase {

    private final FilerService.Parts parts;
    private final BucketFiles namespace;
    private final ManifestWriter manifestWriter;
    private final EntryCalls entries;
    private final ClusterCalls cluster;

    private final WriteConditions conditions;
    private final InstantSource clock;
    private final Executor threads;
    private final Modifications modifications;
    private final DirectoryVersions versions;
    private final FileLockRouter fileLocks;

    public EntriesService(FilerService.Parts parts, FileWriter files) {
        this.versions = new DirectoryVersions(parts);
        this.fileLocks = parts.fileLocks();

        this.entries = new EntryCalls(parts.namespace(), parts.log(), parts.manifestWriter(), parts.clock());
        this.cluster = new ClusterCalls(parts.client(), parts.namespace(), parts.rules(), parts.placement());
        this.threads = parts.threads();
        this.parts = parts;
        this.namespace = parts.view();
        this.manifestWriter = parts.manifestWriter();
        this.conditions = new WriteConditions(parts.clock());
        this.clock = parts.clock();
        this.modifications = new Modifications(parts.view(), parts.manifestWriter(), files);
    }

    /** Returns this service with the interceptors that it needs. */
    public BindableService intercepted() {
        return () -> ServerInterceptors.intercept(this, CallDetails.interceptor(), new ResponseTrailers());
    }

    @Override
    public void create(ConditionalCreate request, StreamObserver<EntryOutcome> out) {
        CallCompletion.respond(out, () -> create(request));
    }

    @Override
    public void rename(ConditionalRename request, StreamObserver<EntryOutcome> out) {
        CallCompletion.respond(out, () -> rename(request));
    }

    @Override
    public void modify(EntryModification request, StreamObserver<EntryOutcome> out) {
        CallCompletion.respond(out, () -> modify(request));
    }

    @Override
    public StreamObserver<TransactionRequest> transact(StreamObserver<TransactionResponse> out) {
        return EntryTransaction.open(parts.tree(), manifestWriter, out, threads);
    }

    @Override
    public void store(CreateEntryRequest request, StreamObserver<CreateEntryResponse> out) {
        CallCompletion.respond(out, () -> entries.create(request, WriteOptions.DEFAULT.complete()));
    }

    @Override
    public void assign(AssignVolumeRequest request, StreamObserver<AssignedData> out) {
        CallCompletion.respond(out, () -> parts.log().<AssignedData, StatusException>current(() -> assigned(request)));
    }

    private AssignedData assigned(AssignVolumeRequest request) throws IOException {
        AssignVolumeResponse place = cluster.assign(request);
        return AssignedData.newBuilder()
                .setPlace(place)
                // The filer cannot revert an entry if data that a client stored is lost, even in relaxed mode.
                .setSynced(true)
                .setEncrypted(isEncrypted(request))
                .setReclaiming(BlockedWrites.isShortage(place.getError())
                        && parts.isReclaiming().getAsBoolean())
                .build();
    }

    private boolean isEncrypted(AssignVolumeRequest request) throws IOException {
        return CallDetails.current().isFileView()
                && !request.getPath().isEmpty()
                && namespace.encrypts(EntryPath.parse(request.getPath()));
    }

    @Override
    public void keys(KeysRequest request, StreamObserver<KeyRanges> out) {
        CallCompletion.respond(out, () -> {
            require(
                    request.getOffset() >= 0 && request.getOffset() + request.getLength() >= request.getOffset(),
                    "valid range");
            return KeyRanges.newBuilder()
                    .addAllRanges(namespace.keys(request.getFile(), request.getOffset(), request.getLength()))
                    .build();
        });
    }

    @Override
    public void versions(DirectoryVersionsRequest request, StreamObserver<DirectoryVersionsResponse> out) {
        CallCompletion.respond(out, () -> versions.read(request));
    }

    @Override
    public void quota(QuotaRequest request, StreamObserver<QuotaUsage> out) {
        CallCompletion.respond(out, () -> namespace.quota(EntryPath.parse(request.getPath())));
    }

    @Override
    public void lock(FileLockRequest request, StreamObserver<PosixLockResponse> out) {
        CallCompletion.respond(out, () -> fileLocks.handle(request));
    }

    @Override
    public void resolve(ChangeId id, StreamObserver<ChangeReceipt> out) {
        CallCompletion.respond(out, () -> {
            require(!CallDetails.checked(id).getSession().isEmpty(), "change id");
            return namespace.stored().receipts().resolve(id);
        });
    }

    private EntryOutcome create(ConditionalCreate request) throws StatusException, IOException {
        CreateEntryRequest create = request.getCreate();
        require(!create.getEntry().getName().isEmpty(), "entry name");
        EntryPath path =
                EntryCalls.path(create.getDirectory(), create.getEntry().getName());
        WriteOptions options = WriteOptions.DEFAULT
                .with(request.getNeedsDirectory() ? Parents.REQUIRED : Parents.CREATED_UNLESS_FILE)
                .from(new Origin(create.getSignaturesList(), create.getIsFromOtherCluster())
                        .withId(CallDetails.checked(request.getId()), EntriesService::created))
                .onlyIf(conditions.of(create.getCondition()));
        if (create.getOExcl()) options = options.onlyIf(Precondition.ABSENT);
        try {
            Written written = namespace.create(
                    path, withTimestamps(create.getEntry()), options, Draft.ofCreated(create.getEntry()));
            manifestWriter.written(path, written.entry());
            return created(written.entry());
        } catch (NamespaceException e) {
            EntryOutcome.Builder outcome = rejection(e);
            namespace.find(path).ifPresent(known -> outcome.setEntry(withoutData(known)));
            return outcome.build();
        }
    }

    private static EntryOutcome created(Entry entry) {
        return EntryOutcome.newBuilder().setEntry(withoutData(entry)).build();
    }

    private Entry withTimestamps(Entry sent) {
        FuseAttributes attributes = sent.getAttributes();
        if (attributes.getMtime() != 0 && attributes.getCrtime() != 0) return sent;
        Instant now = clock.instant();
        FuseAttributes.Builder changed = attributes.toBuilder();
        if (attributes.getMtime() == 0) changed.setMtime(now.getEpochSecond()).setMtimeNs(now.getNano());
        if (attributes.getCrtime() == 0) changed.setCrtime(now.getEpochSecond()).setCrtimeNs(now.getNano());
        return sent.toBuilder().setAttributes(changed).build();
    }

    private static Entry withoutData(Entry entry) {
        return entry.toBuilder().clearChunks().clearContent().build();
    }

    private EntryOutcome rename(ConditionalRename request) throws StatusException, IOException {
        EntryPath from = EntryPath.parse(request.getFrom());
        EntryPath to = EntryPath.parse(request.getTo());
        try {
            namespace.rename(
                    from,
                    to,
                    new RenameOptions(
                            request.getReplaces(),
                            request.getCreatesParents(),
                            Precondition.NONE,
                            new Origin(request.getSignaturesList(), false)
                                    .withId(CallDetails.checked(request.getId()))));
            return EntryOutcome.getDefaultInstance();
        } catch (NamespaceException e) {
            return rejection(e).build();
        }
    }

    private EntryOutcome modify(EntryModification request) throws StatusException, IOException {
        CallDetails.checked(request.getId());
        int bytes = request.getPiecesList().stream()
                .mapToInt(piece -> piece.getContent().size())
                .sum();
        require(
                bytes <= OpenFile.MAX_INLINE_BYTES,
                "content pieces (at most " + OpenFile.MAX_INLINE_BYTES + " bytes in total)");
        try {
            return Modifications.outcome(modifications.modify(EntryPath.parse(request.getPath()), request));
        } catch (NamespaceException e) {
            return rejection(e).build();
        } catch (LeaseLostException e) {
            return rejection(new NamespaceException(
                            Reason.PRECONDITION_FAILED, request.getPath() + ": " + e.getMessage()))
                    .build();
        }
    }

    private static EntryOutcome.Builder rejection(NamespaceException rejected) {
        EntryRefusal kind = rejected.reason() == Reason.PRECONDITION_FAILED
                ? EntryRefusal.ENTRY_HAS_OTHER_WRITER
                : EntryTransaction.kind(rejected);
        return EntryOutcome.newBuilder()
                .setRefusal(kind)
                .setNeedsTime(rejected.needsTime())
                .setReason(String.valueOf(rejected.getMessage()));
    }
}
