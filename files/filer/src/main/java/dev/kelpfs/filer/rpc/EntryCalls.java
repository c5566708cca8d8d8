package dev.kelpfs.filer.rpc;

import static dev.kelpfs.filer.rpc.CallCompletion.require;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.entry.ImpliedDirectory;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.EntryTree;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Parents;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.RenameOptions;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.Written;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.wire.filer.AppendToEntryRequest;
import dev.kelpfs.wire.filer.AppendToEntryResponse;
import dev.kelpfs.wire.filer.AtomicRenameEntryRequest;
import dev.kelpfs.wire.filer.AtomicRenameEntryResponse;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.CreateEntryResponse;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryResponse;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FilerError;
import dev.kelpfs.wire.filer.LookupDirectoryEntryRequest;
import dev.kelpfs.wire.filer.LookupDirectoryEntryResponse;
import dev.kelpfs.wire.filer.TouchAccessTimeRequest;
import dev.kelpfs.wire.filer.TouchAccessTimeResponse;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import dev.kelpfs.wire.filer.UpdateEntryResponse;
import io.grpc.StatusException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * Handles the single-entry RPCs. Each response carries a change log timestamp and reflects all changes up to that time.
 * The timestamp is read before the entry is accessed, so any event that the call itself generates has a later
 * timestamp. Source: docs/protocol/filer.md, Single entries.
 */
final class EntryCalls {
    private final Namespace namespace;
    private final ChangeLog log;
    private final ManifestWriter manifestWriter;
    private final WriteConditions conditions;
    private final InstantSource clock;

    EntryCalls(Namespace namespace, ChangeLog log, ManifestWriter manifestWriter, InstantSource clock) {
        this.manifestWriter = manifestWriter;
        this.namespace = namespace;
        this.log = log;
        this.conditions = new WriteConditions(clock);
        this.clock = clock;
    }

    LookupDirectoryEntryResponse lookup(LookupDirectoryEntryRequest request, EntryTree tree)
            throws StatusException, NamespaceException, IOException {
        EntryPath path = path(request.getDirectory(), request.getName());
        long fence = log.latestNanos();
        Entry entry = ImpliedDirectory.hide(tree.find(path))
                .orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path));
        return LookupDirectoryEntryResponse.newBuilder()
                .setEntry(ChunkIds.withText(entry))
                .setLogTsNs(fence)
                .setLogSignature(log.signature())
                .build();
    }

    /**
     * Creates an entry.
     *
     * @param baseOptions the writer's default options
     */
    CreateEntryResponse create(CreateEntryRequest request, WriteOptions baseOptions)
            throws StatusException, NamespaceException, IOException {
        require(request.hasEntry(), "entry");
        require(!request.getEntry().getName().isEmpty(), "entry name");
        long fence = log.latestNanos();
        CreateEntryResponse.Builder response =
                CreateEntryResponse.newBuilder().setLogTsNs(fence).setLogSignature(log.signature());
        try {
            EntryPath path = path(request.getDirectory(), request.getEntry().getName());
            WriteOptions options = baseOptions
                    .from(origin(request.getSignaturesList(), request.getIsFromOtherCluster()))
                    .onlyIf(conditions.of(request.getCondition()));
            if (request.getOExcl()) options = options.onlyIf(Precondition.ABSENT);
            if (request.getSkipCheckParentDirectory()) options = options.with(Parents.IMPLIED);
            Written written = namespace.create(path, request.getEntry(), options);
            manifestWriter.written(path, written.entry());
            written.event().ifPresent(response::setMetadataEvent);
            return response.build();
        } catch (NamespaceException e) {
            return respond(response, e);
        } catch (EntryPathException e) {
            if (!e.isTooLong()) throw e;
            return response.setError(e.getMessage())
                    .setErrorCode(FilerError.ENTRY_NAME_TOO_LONG)
                    .build();
        }
    }

    /** Converts the errors that clients expect in the response body into a response, and rethrows all others. */
    private static CreateEntryResponse respond(CreateEntryResponse.Builder response, NamespaceException rejected)
            throws NamespaceException {
        FilerError code = switch (rejected.reason()) {
            case ALREADY_EXISTS -> FilerError.ENTRY_ALREADY_EXISTS;
            case IS_DIRECTORY -> FilerError.EXISTING_IS_DIRECTORY;
            case IS_FILE -> FilerError.EXISTING_IS_FILE;
            case PRECONDITION_FAILED -> FilerError.PRECONDITION_FAILED;
            case NAME_TOO_LONG -> FilerError.ENTRY_NAME_TOO_LONG;
            case INVALID, CROSS_BUCKET -> FilerError.OK;
            case NOT_FOUND, NOT_EMPTY, READ_ONLY, WRITE_ONCE, NOT_PERMITTED, QUOTA_EXCEEDED, BUSY -> throw rejected;
        };
        return response.setError(CallCompletion.inBand(rejected))
                .setErrorCode(code)
                .build();
    }

    UpdateEntryResponse update(UpdateEntryRequest request) throws StatusException, NamespaceException, IOException {
        require(request.hasEntry(), "entry");
        require(!request.getEntry().getName().isEmpty(), "entry name");
        EntryPath path = path(request.getDirectory(), request.getEntry().getName());
        long fence = log.latestNanos();
        Written written = namespace.edit(
                path,
                current -> request.getEntry(),
                WriteOptions.DEFAULT
                        .from(origin(request.getSignaturesList(), request.getIsFromOtherCluster()))
                        .onlyIf(exists(path)
                                .and(extendedIs(request.getExpectedExtendedMap()))
                                .and(conditions.of(request.getCondition())))
                        .withoutParents());
        manifestWriter.written(path, written.entry());
        UpdateEntryResponse.Builder response =
                UpdateEntryResponse.newBuilder().setLogTsNs(fence).setLogSignature(log.signature());
        written.event().ifPresent(response::setMetadataEvent);
        return response.build();
    }

    private static Precondition exists(EntryPath path) {
        return current -> {
            if (current.isEmpty()) throw new NamespaceException(Reason.NOT_FOUND, path + " not found");
        };
    }

    /**
     * Updates a file's access time, subject to the {@code relatime} rules in {@link AccessTime}. A missing or
     * write-once file is not an error.
     */
    TouchAccessTimeResponse touch(TouchAccessTimeRequest request)
            throws StatusException, NamespaceException, IOException {
        require(!request.getName().isEmpty(), "name");
        EntryPath path = path(request.getDirectory(), request.getName());
        AccessTime read = AccessTime.of(request.getClientAtimeNs(), clock.instant());
        try {
            Written written = namespace.edit(
                    path,
                    current -> read.applyTo(current.orElseThrow()),
                    WriteOptions.DEFAULT.onlyIf(exists(path)).withoutParents());
            if (written.event().isEmpty()) return TouchAccessTimeResponse.getDefaultInstance();
            return TouchAccessTimeResponse.newBuilder()
                    .setUpdated(true)
                    .setPersistedAtimeNs(read.nanos())
                    .build();
        } catch (NamespaceException e) {
            if (e.reason() != Reason.NOT_FOUND && e.reason() != Reason.WRITE_ONCE) throw e;
            return TouchAccessTimeResponse.getDefaultInstance();
        }
    }

    /** Returns a precondition on extended attributes. An empty value requires the key to be absent. */
    private static Precondition extendedIs(Map<String, ByteString> expected) {
        return current -> {
            for (Map.Entry<String, ByteString> each : expected.entrySet()) {
                ByteString now = current.orElseThrow().getExtendedOrDefault(each.getKey(), ByteString.EMPTY);
                if (!now.equals(each.getValue())) {
                    throw new NamespaceException(
                            Reason.PRECONDITION_FAILED, "extended attribute " + each.getKey() + " has changed");
                }
            }
        };
    }

    AppendToEntryResponse append(AppendToEntryRequest request) throws StatusException, NamespaceException, IOException {
        require(!request.getEntryName().isEmpty(), "entry_name");
        EntryPath path = path(request.getDirectory(), request.getEntryName());
        manifestWriter.written(
                path,
                namespace
                        .append(path, request.getChunksList(), WriteOptions.DEFAULT.from(origin(List.of(), false)))
                        .entry());
        return AppendToEntryResponse.getDefaultInstance();
    }

    /** Deletes a stored entry. */
    DeleteEntryResponse delete(DeleteEntryRequest request) throws StatusException, IOException {
        return delete(request, namespace);
    }

    /**
     * Deletes an entry, returning errors in the response. An entry modified after the given time is kept, which counts
     * as success.
     */
    DeleteEntryResponse delete(DeleteEntryRequest request, EntryTree tree) throws StatusException, IOException {
        EntryPath path = path(request.getDirectory(), request.getName());
        long bound = request.getIfNotModifiedAfter();
        boolean[] isNewer = new boolean[1];
        DeleteOptions options = new DeleteOptions(
                current -> {
                    isNewer[0] = bound > 0
                            && current.isPresent()
                            && current.get().getAttributes().getMtime() > bound;
                    if (isNewer[0]) throw new NamespaceException(Reason.PRECONDITION_FAILED, path);
                },
                request.getIsRecursive(),
                request.getIsDeleteData(),
                origin(request.getSignaturesList(), request.getIsFromOtherCluster()));
        DeleteEntryResponse.Builder response = DeleteEntryResponse.newBuilder();
        try {
            tree.delete(path, options).ifPresent(response::setMetadataEvent);
        } catch (NamespaceException e) {
            if (!isNewer[0]) response.setError(CallCompletion.inBand(e));
        }
        return response.build();
    }

    AtomicRenameEntryResponse rename(AtomicRenameEntryRequest request, EntryTree tree)
            throws StatusException, NamespaceException, IOException {
        require(!request.getOldName().isEmpty(), "old_name");
        require(!request.getNewName().isEmpty(), "new_name");
        tree.rename(
                path(request.getOldDirectory(), request.getOldName()),
                path(request.getNewDirectory(), request.getNewName()),
                RenameOptions.DEFAULT.from(origin(request.getSignaturesList(), false)));
        return AtomicRenameEntryResponse.getDefaultInstance();
    }

    static EntryPath path(String directory, String name) throws StatusException {
        require(!directory.isEmpty(), "directory");
        return EntryPath.of(directory, name);
    }

    private static Origin origin(List<Integer> signatures, boolean fromOtherCluster) throws StatusException {
        return new Origin(signatures, fromOtherCluster).withId(CallDetails.changeId());
    }
}
