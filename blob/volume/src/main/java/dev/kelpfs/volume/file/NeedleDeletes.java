package dev.kelpfs.volume.file;

import dev.kelpfs.content.JsonResponses;
import dev.kelpfs.core.ChunkManifest;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.WhiteList;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.DeletedElsewhereException;
import dev.kelpfs.volume.ec.ErasureCodedVolume;
import dev.kelpfs.volume.ec.ErasureCodedVolumes;
import dev.kelpfs.volume.file.ChunkedFiles.OpenManifest;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.volume.replication.ForwardedChanges;
import dev.kelpfs.volume.replication.ForwardedRequest;
import dev.kelpfs.volume.replication.ReplicaPeers;
import dev.kelpfs.volume.replication.Replicator;
import dev.kelpfs.volume.replication.Replicator.ReplicationResult;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles DELETE for a file, reading the record's metadata first. Expired and missing files get 404. Corrupt files can
 * also be deleted. Runs on virtual threads.
 *
 * <p>Source: docs/protocol/volume-server.md, Deleting a file.
 */
final class NeedleDeletes implements BlockingHandler {
    private static final Logger LOG = LoggerFactory.getLogger(NeedleDeletes.class);
    private static final VolumeId NO_VOLUME = new VolumeId(0);

    private final Store store;
    private final ErasureCodedVolumes ecVolumes;
    private final WhiteList whiteList;
    private final TokenVerifier tokens;
    private final ChunkedFiles chunks;
    private final Replicator replicas;
    private final InstantSource clock;
    private final RedactedErrors reasons;
    /** True if there is no master to locate other servers. */
    private final boolean isStandalone;

    NeedleDeletes(FileServices services) {
        this.store = services.volumes().store();
        this.ecVolumes = services.volumes().ecVolumes();
        this.whiteList = services.access().whiteList();
        this.tokens = services.writeTokens();
        this.chunks = services.chunks();
        this.replicas = services.cluster().replicas();
        this.clock = services.environment().clock();
        this.reasons = services.reasons();
        this.isStandalone = services.cluster().locations() == ReplicaLocator.WITHOUT_MASTER;
    }

    @Override
    public Response handle(Request request) throws InterruptedException {
        if (!whiteList.allows(request.remoteAddress().getAddress())) return Response.of(401);
        FileUrl url = FileUrl.of(request.path());
        FileId id = id(url);
        tokens.require(request, url);
        if (store.volume(id.volume()).isEmpty() && ecVolumes.volume(id.volume()).isEmpty())
            return forwardDelete(request, id);
        if (!isReplicate(request)) UploadChecks.requireNoConditions(request);
        ManifestPath path = ManifestPath.of(request.header(ManifestPath.HEADER).orElse(""));
        Deletion deletion =
                delete(request, id, path, new PeerDelete(request.rawPath(), tokens.tokenToForward(request)));
        return JsonResponses.of(request, deletion.status, new JsonObject().put("size", deletion.bytes));
    }

    /** Handles a delete for a volume that is not on this server. */
    private Response forwardDelete(Request request, FileId id) {
        if (ForwardedRequest.isForwarded(request)) return ForwardedRequest.volumeAbsentResponse();
        if (isReplicate(request) || id.volume().equals(NO_VOLUME)) return notFound(request);
        List<String> path = request.header(ManifestPath.HEADER)
                .map(text -> List.of(ManifestPath.HEADER, text))
                .orElse(List.of());
        ForwardedChanges.Result result = replicas.forwarded()
                .delete(id.volume(), request.rawPath(), request.rawQuery(), tokens.tokenToForward(request), path);
        return switch (result) {
            case ForwardedChanges.Result.Responded(var response) -> ProxiedRead.relay(response);
            case ForwardedChanges.Result.NotFound _ -> notFound(request);
            // Do not return 404, which a client would take to mean that the file is gone.
            case ForwardedChanges.Result.Unreachable(var reason) -> {
                if (isStandalone) yield notFound(request);
                throw new HttpException(503, reason + "; nothing was deleted");
            }
        };
    }

    private static Response notFound(Request request) {
        return JsonResponses.of(
                request, Deletion.NOT_FOUND.status, new JsonObject().put("size", Deletion.NOT_FOUND.bytes));
    }

    /**
     * The result of a successful deletion.
     *
     * @param status 202, or 404 if the file did not exist
     * @param bytes the size to report in the response
     */
    private record Deletion(int status, long bytes) {
        static final Deletion NOT_FOUND = new Deletion(404, 0);
    }

    private Deletion delete(Request request, FileId id, ManifestPath path, PeerDelete peerDelete)
            throws InterruptedException {
        Optional<Volume> mounted = store.volume(id.volume());
        if (mounted.isEmpty()) {
            Optional<ErasureCodedVolume> shards = ecVolumes.volume(id.volume());
            return shards.isEmpty() ? Deletion.NOT_FOUND : deleteErasureCoded(request, shards.get(), id, path);
        }
        Volume volume = mounted.get();
        FindResult found = volume.find(id.key());
        if (!(found instanceof FindResult.Hit(var needle))) {
            if (found instanceof FindResult.Unmounted) throw unmounted(volume);
            if (found instanceof FindResult.Deleted) deleteFromShards(volume, id);
            // Other replicas may still have the file, if an earlier delete or write succeeded on only some servers.
            long peerBytes = deleteOnPeers(volume, peerDelete, peers(request, volume));
            return peerBytes > 0 ? new Deletion(202, peerBytes) : Deletion.NOT_FOUND;
        }
        boolean empty = needle.isEmpty();
        Optional<NeedleMetadata> record = read(volume, needle, request);
        if (record.isEmpty()) return Deletion.NOT_FOUND;
        if (!record.get().hasCookie(id.cookie())) {
            throw new HttpException(400, "File Random Cookie does not match.");
        }
        boolean chunked = record.get().isManifest() && !isReplicate(request);
        OptionalLong fileBytes =
                chunked ? deleteChunks(request, id, path, () -> chunks.manifestOf(id)) : OptionalLong.empty();
        Deletion deletion = delete(request, volume, id, empty, peerDelete);
        return fileBytes.isPresent() ? new Deletion(deletion.status, fileBytes.getAsLong()) : deletion;
    }

    /** Deletes a file from an erasure-coded volume. The volume propagates the deletion to the other shard holders. */
    private Deletion deleteErasureCoded(Request request, ErasureCodedVolume volume, FileId id, ManifestPath path)
            throws InterruptedException {
        try {
            Optional<FoundNeedle> needle = volume.find(id.key());
            if (needle.isEmpty()) {
                volume.resendDeletion(id.key());
                return Deletion.NOT_FOUND;
            }
            long bytes = needle.get().bodyBytes();
            NeedleMetadata record = needle.get().readMetadataToDelete();
            if (!record.hasCookie(id.cookie())) throw new HttpException(400, "File Random Cookie does not match.");
            if (record.isManifest() && !isReplicate(request)) {
                bytes = deleteChunks(request, id, path, () -> chunks.manifestIn(volume, id, needle.get()))
                        .orElse(bytes);
            }
            volume.delete(id.key());
            return new Deletion(202, bytes);
        } catch (DeletedElsewhereException e) {
            return Deletion.NOT_FOUND;
        } catch (IOException e) {
            LOG.error("DELETE {}: {}", request.rawPath(), e.getMessage());
            throw new HttpException(500, "Deletion Failed: " + reasons.of(e.getMessage()));
        }
    }

    /**
     * Deletes a manifest's chunks before the manifest itself is deleted.
     *
     * @return the file size given in the manifest, or empty if the file is flagged as a manifest but cannot be parsed
     *     as such; SeaweedFS servers accept such files
     */
    private OptionalLong deleteChunks(Request request, FileId id, ManifestPath path, ManifestRead read)
            throws InterruptedException {
        try {
            Optional<OpenManifest> found = read.read();
            if (found.isEmpty()) return OptionalLong.empty();
            try (OpenManifest open = found.get()) {
                ChunkManifest manifest = open.content();
                chunks.deleteAll(
                        manifest,
                        path.with(id),
                        (chunk, inner) ->
                                delete(request, chunk, inner, new PeerDelete("/" + chunk, tokens.issue(chunk))));
                return OptionalLong.of(manifest.sizeBytes());
            }
        } catch (IOException e) {
            throw new HttpException(
                    500, "Load chunks manifest error: " + reasons.of(e.getMessage()) + "; nothing was deleted");
        }
    }

    /** Reads the chunk list of a file flagged as a manifest, returning empty if it is not valid. */
    private interface ManifestRead {
        Optional<OpenManifest> read() throws IOException;
    }

    private static boolean isReplicate(Request request) {
        return request.parameter("type").orElse("").equals("replicate");
    }

    private static FileId id(FileUrl url) {
        VolumeId volume;
        try {
            volume = url.volume();
        } catch (IllegalArgumentException e) {
            volume = NO_VOLUME;
        }
        try {
            return FileId.of(volume, url.keyText());
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, "Invalid fid: " + e.getMessage());
        }
    }

    /** Reads the record's metadata on a disk thread, or returns empty if it has expired. */
    private Optional<NeedleMetadata> read(Volume volume, FoundNeedle needle, Request request) {
        try (needle) {
            NeedleMetadata record = new DiskThreadPool(store.diskExecutor(volume)).call(needle::readMetadataToDelete);
            boolean expired = record.isExpired(EpochNanos.now(clock));
            return expired ? Optional.empty() : Optional.of(record);
        } catch (CorruptRecordException e) {
            LOG.error("DELETE {}: corrupt record: {}", request.rawPath(), e.getMessage());
            throw new HttpException(
                    500,
                    "Deletion Failed: the record is corrupt on this server, so its cookie cannot be verified;"
                            + " nothing was deleted. Run weed compact -dropUnreadable to drop a volume's corrupt records");
        } catch (IOException e) {
            // A read error may be transient, so the file must not be reported as deleted.
            LOG.error("DELETE {}: failed to read the record: {}", request.rawPath(), e.getMessage());
            throw new HttpException(500, "Deletion Failed: could not read the file; see the server log");
        }
    }

    private Deletion delete(Request request, Volume volume, FileId id, boolean empty, PeerDelete peerDelete) {
        List<String> peers = peers(request, volume);
        try {
            Optional<Cookie> cookie = empty ? Optional.empty() : Optional.of(id.cookie());
            return switch (volume.delete(id.key(), cookie, Durability.PROCESS_DEATH)) {
                case DeleteResult.Deleted(int bodyBytes) -> {
                    deleteFromShards(volume, id);
                    deleteOnPeers(volume, peerDelete, peers);
                    yield new Deletion(202, bodyBytes);
                }
                case DeleteResult.NotFound _ -> {
                    // A concurrent request deleted the file. The replicas must still be updated before this request
                    // responds.
                    deleteFromShards(volume, id);
                    deleteOnPeers(volume, peerDelete, peers);
                    yield Deletion.NOT_FOUND;
                }
                case DeleteResult.Unmounted _ -> throw unmounted(volume);
                case DeleteResult.WrongCookie _ -> throw new HttpException(400, "File Random Cookie does not match.");
                case DeleteResult.ReadOnly(var reason) ->
                    throw new HttpException(
                            500, "Deletion Failed: volume " + volume.id() + " is read only: " + reasons.of(reason));
                case DeleteResult.DiskFull(var detail) ->
                    throw new HttpException(500, "Deletion Failed: " + reasons.of(detail));
                case DeleteResult.Busy _ ->
                    throw new HttpException(503, "too many queued writes for this disk; retry shortly");
            };
        } catch (IOException e) {
            throw new HttpException(500, "Deletion Failed: " + reasons.of(e.getMessage()));
        }
    }

    private void deleteFromShards(Volume volume, FileId id) {
        try {
            Optional<ErasureCodedVolume> shards = ecVolumes.alsoHolding(volume, id.key());
            if (shards.isPresent()) shards.get().delete(id.key());
        } catch (IOException e) {
            throw new HttpException(500, "Deletion Failed: " + reasons.of(e.getMessage()));
        }
    }

    /** The file may still exist in shards or in a moved replica, so this must not be a 404. */
    private static HttpException unmounted(Volume volume) {
        return new HttpException(503, "volume " + volume.id() + " was unmounted concurrently");
    }

    /**
     * The delete to forward to the other replicas.
     *
     * @param rawPath the URL-encoded file path
     * @param token the token for the file; empty for none
     */
    private record PeerDelete(String rawPath, String token) {}

    /**
     * Returns the servers with the other replicas. Empty for unreplicated volumes and for requests forwarded by another
     * server.
     */
    private List<String> peers(Request request, Volume volume) {
        int replicaCount = volume.placement().replicaCount();
        if (replicaCount == 1 || isReplicate(request)) return List.of();
        return switch (replicas.peers(volume.id(), replicaCount)) {
            case ReplicaPeers.Available(var urls) -> urls;
            case ReplicaPeers.Insufficient(var reason) -> throw new HttpException(500, "Deletion Failed: " + reason);
        };
    }

    /**
     * Deletes the file on the other replicas.
     *
     * @return the body size of the deleted record, or 0 if no replica had the file
     */
    private long deleteOnPeers(Volume volume, PeerDelete peerDelete, List<String> peers) {
        if (peers.isEmpty()) return 0;
        return switch (replicas.delete(volume.id(), peerDelete.rawPath, peerDelete.token, peers)) {
            case ReplicationResult.Replicated(long deletedBytes) -> deletedBytes;
            case ReplicationResult.Failed(var reason) ->
                throw new HttpException(
                        500, "Deletion Failed: not deleted on all replicas: " + reason + "; retry the delete");
        };
    }
}
