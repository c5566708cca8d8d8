package dev.kelpfs.volume.admin;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.DeletedElsewhereException;
import dev.kelpfs.volume.ec.ErasureCodedVolume;
import dev.kelpfs.volume.ec.ErasureCodedVolumes;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.BatchDeleteResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Deletes a batch of files on this server, returning one result per file in request order. Deletions from shards are
 * recorded on all their servers, once per volume.
 *
 * <p>Source: docs/protocol/volume-server.md, Batch deletes.
 */
public record BatchDeletes(Store store, ErasureCodedVolumes ecVolumes) {
    private static final VolumeId NO_VOLUME = new VolumeId(0);

    /**
     * The result for one file.
     *
     * @param error empty on success
     */
    private record Outcome(int status, String error, int bodyBytes) {
        static Outcome failed(int status, String error) {
            return new Outcome(status, error, 0);
        }
    }

    /** The deletions from one volume's shards, and their positions in the response. */
    private record ShardDeletions(ErasureCodedVolume volume, List<NeedleKey> keys, List<Integer> positions) {}

    BatchDeleteResponse delete(BatchDeleteRequest request) {
        BatchDeleteResponse.Builder response = BatchDeleteResponse.newBuilder();
        Map<EcVolume, ShardDeletions> pending = new LinkedHashMap<>();
        for (String text : request.getFileIdsList()) {
            Outcome outcome = delete(text, !request.getSkipCookieCheck(), (volume, key) -> {
                ShardDeletions deletions = pending.computeIfAbsent(
                        volume.local(), _ -> new ShardDeletions(volume, new ArrayList<>(), new ArrayList<>()));
                deletions.keys.add(key);
                deletions.positions.add(response.getResultsCount());
            });
            response.addResults(dev.kelpfs.wire.volume.DeleteResult.newBuilder()
                    .setFileId(text)
                    .setStatus(outcome.status)
                    .setError(outcome.error)
                    .setSize(outcome.bodyBytes));
        }
        for (ShardDeletions deletions : pending.values()) {
            try {
                deletions.volume.delete(deletions.keys);
            } catch (IOException e) {
                for (int position : deletions.positions)
                    response.getResultsBuilder(position)
                            .setStatus(500)
                            .setError(String.valueOf(e.getMessage()))
                            .clearSize();
            }
        }
        return response.build();
    }

    private Outcome delete(String text, boolean checkCookie, BiConsumer<ErasureCodedVolume, NeedleKey> deleteLater) {
        int comma = text.indexOf(',');
        if (comma < 0) return Outcome.failed(400, "Wrong fid format.");
        FileId id;
        try {
            id = FileId.of(volume(text.substring(0, comma)), text.substring(comma + 1));
        } catch (IllegalArgumentException e) {
            return Outcome.failed(400, String.valueOf(e.getMessage()));
        }
        Optional<Volume> volume = store.volume(id.volume());
        Optional<ErasureCodedVolume> shards = volume.isPresent() ? Optional.empty() : ecVolumes.volume(id.volume());
        if (volume.isEmpty() && shards.isEmpty()) {
            return Outcome.failed(checkCookie ? 404 : 500, "volume " + id.volume() + " not found");
        }
        try {
            if (shards.isPresent()) return delete(shards.get(), id, checkCookie, deleteLater);
            Outcome outcome =
                    checkCookie ? deleteChecked(volume.get(), id) : delete(volume.get(), id, Optional.empty());
            FindResult now = volume.get().find(id.key());
            if (now instanceof FindResult.Hit hit) hit.close();
            else if (outcome.error.isEmpty() || now instanceof FindResult.Deleted)
                ecVolumes
                        .alsoHolding(volume.get(), id.key())
                        .ifPresent(encoded -> deleteLater.accept(encoded, id.key()));
            return outcome;
        } catch (IOException e) {
            return Outcome.failed(500, String.valueOf(e.getMessage()));
        }
    }

    private static Outcome delete(
            ErasureCodedVolume volume,
            FileId id,
            boolean checkCookie,
            BiConsumer<ErasureCodedVolume, NeedleKey> deleteLater)
            throws IOException {
        Outcome missing =
                checkCookie ? Outcome.failed(404, "needle " + id.key() + " not found") : new Outcome(304, "", 0);
        Optional<FoundNeedle> found = volume.find(id.key());
        if (found.isEmpty()) {
            // An earlier attempt may not have reached the other servers.
            if (volume.local().isDeleted(id.key().bits())) deleteLater.accept(volume, id.key());
            return missing;
        }
        int bytes = found.get().bodyBytes();
        if (checkCookie) {
            NeedleMetadata record;
            try {
                record = found.get().readMetadataToDelete();
            } catch (DeletedElsewhereException e) {
                // Clients send the batch to all shard holders at once.
                deleteLater.accept(volume, id.key());
                return missing;
            }
            if (!record.hasCookie(id.cookie())) return Outcome.failed(400, "File Random Cookie does not match.");
            if (record.isManifest()) return Outcome.failed(406, "ChunkManifest: not allowed in batch delete mode.");
        }
        deleteLater.accept(volume, id.key());
        return new Outcome(bytes == 0 ? 304 : 202, "", bytes);
    }

    private static VolumeId volume(String text) {
        try {
            return VolumeId.parse(text);
        } catch (IllegalArgumentException e) {
            return NO_VOLUME;
        }
    }

    private static Outcome deleteChecked(Volume volume, FileId id) throws IOException {
        return switch (volume.find(id.key())) {
            case FindResult.Unmounted _ -> Outcome.failed(500, "volume " + volume.id() + " was unmounted concurrently");
            case FindResult.Missing _ -> Outcome.failed(404, "needle " + id.key() + " not found");
            case FindResult.Deleted _ -> Outcome.failed(404, "needle " + id.key() + " already deleted");
            case FindResult.Hit(var needle) -> deleteChecked(volume, id, needle);
        };
    }

    private static Outcome deleteChecked(Volume volume, FileId id, FoundNeedle found) throws IOException {
        boolean empty = found.isEmpty();
        try (found) {
            NeedleMetadata record = found.readMetadataToDelete();
            if (!record.hasCookie(id.cookie())) return Outcome.failed(400, "File Random Cookie does not match.");
            if (record.isManifest()) return Outcome.failed(406, "ChunkManifest: not allowed in batch delete mode.");
        }
        return delete(volume, id, empty ? Optional.empty() : Optional.of(id.cookie()));
    }

    private static Outcome delete(Volume volume, FileId id, Optional<Cookie> cookie) throws IOException {
        return switch (volume.delete(id.key(), cookie, Durability.PROCESS_DEATH)) {
            case DeleteResult.Deleted(int bodyBytes) -> new Outcome(bodyBytes == 0 ? 304 : 202, "", bodyBytes);
            case DeleteResult.NotFound _ -> new Outcome(304, "", 0);
            case DeleteResult.WrongCookie _ -> Outcome.failed(400, "File Random Cookie does not match.");
            case DeleteResult.ReadOnly(var reason) ->
                Outcome.failed(500, "volume " + volume.id() + " is read only: " + reason);
            case DeleteResult.DiskFull(var detail) -> Outcome.failed(500, detail);
            case DeleteResult.Busy _ -> Outcome.failed(500, "too many queued writes for this disk; retry shortly");
            case DeleteResult.Unmounted _ ->
                Outcome.failed(500, "volume " + volume.id() + " was unmounted concurrently");
        };
    }
}
