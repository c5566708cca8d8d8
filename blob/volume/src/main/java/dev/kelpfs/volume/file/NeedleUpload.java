package dev.kelpfs.volume.file;

import dev.kelpfs.content.upload.UploadFormat;
import dev.kelpfs.content.upload.UploadedFile;
import dev.kelpfs.content.upload.UserMetadata;
import dev.kelpfs.core.FileId;
import dev.kelpfs.http.Request;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.replication.ReplicaWrite;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * State of one in-flight upload. The stages are: validate the URL and headers, parse the body, prepare the file, store
 * and replicate the record, and send the response. Each stage sets the fields that later stages need; their getters
 * throw if called too early. Not thread-safe.
 */
final class NeedleUpload {
    /** Content headers that are stored alongside the user metadata. {@code Content-Type} has a dedicated field. */
    private static final String CONTENT_ENCODING = "Content-Encoding";

    private static final String CONTENT_LANGUAGE = "Content-Language";

    private final Request request;
    private final FileId id;
    private final Optional<Volume> volume;
    private final UploadQuery query;
    private final UploadFormat format;

    private @Nullable UploadedFile file;
    private Map<String, String> metadata = Map.of();
    private @Nullable PreparedFile prepared;
    private @Nullable NeedleDraft record;

    /**
     * Creates an upload in its initial stage.
     *
     * @param volume empty if this server does not host the volume
     */
    NeedleUpload(Request request, FileId id, Optional<Volume> volume, UploadQuery query, UploadFormat format) {
        this.request = request;
        this.id = id;
        this.volume = volume;
        this.query = query;
        this.format = format;
    }

    Request request() {
        return request;
    }

    FileId id() {
        return id;
    }

    Optional<Volume> volume() {
        return volume;
    }

    UploadQuery query() {
        return query;
    }

    UploadFormat format() {
        return format;
    }

    /** Returns whether the upload must be sent to other replicas. */
    boolean hasReplicas() {
        return !query.replicate()
                && (volume.isEmpty() || volume.get().placement().replicaCount() > 1);
    }

    /** Completes the <em>parsed</em> stage. */
    void parsed(UploadedFile found) {
        file = found;
        metadata = UserMetadata.of(request.headers());
        String encoding = found.head().compressed() ? "" : found.head().encoding();
        String language =
                query.replicate() ? "" : request.header(CONTENT_LANGUAGE).orElse("");
        if (encoding.isEmpty() && language.isEmpty()) return;
        Map<String, String> all = new LinkedHashMap<>(metadata);
        if (!encoding.isEmpty()) all.put(CONTENT_ENCODING, encoding);
        if (!language.isEmpty()) all.put(CONTENT_LANGUAGE, language);
        metadata = all;
    }

    boolean hasMetadata() {
        return !metadata.isEmpty();
    }

    /** Returns whether the data has a content encoding other than gzip, which only clients decode. */
    boolean isEncodedForClients() {
        return metadata.containsKey(CONTENT_ENCODING);
    }

    UploadedFile file() {
        return Objects.requireNonNull(file, "not parsed yet");
    }

    /**
     * Completes the <em>prepared</em> stage by building the record and its data checksum.
     *
     * @throws dev.kelpfs.http.HttpException 400 if the user metadata is too large
     */
    void prepared(PreparedFile ready) {
        prepared = ready;
        NeedleDraft.Builder draft = NeedleDraft.of(id.key(), id.cookie())
                .data(ready.data())
                .name(file().head().name())
                .mime(file().head().mime())
                .lastModified(query.modifiedEpochSeconds())
                .ttl(query.ttl())
                .compressed(ready.compressed())
                .manifest(query.manifest());
        // The forwarding server has already accepted the upload, so drop metadata pairs that cannot be stored instead
        // of failing.
        byte[] pairs = query.replicate() ? UserMetadata.encode(metadata) : UserMetadata.encodeAll(metadata);
        if (pairs.length > 0) draft.pairs(pairs);
        if (!query.hasTime()) draft.keepingStoredTime();
        record = draft.build();
    }

    PreparedFile prepared() {
        return Objects.requireNonNull(prepared, "not prepared yet");
    }

    NeedleDraft record() {
        return Objects.requireNonNull(record, "not prepared yet");
    }

    /**
     * Returns this upload as a write for the other replicas.
     *
     * @param token the file's token, or empty if there is none
     */
    ReplicaWrite replicaWrite(String token) {
        return new ReplicaWrite(
                request.rawPath(),
                record().data(),
                record().checksum(),
                record().isCompressed(),
                query.manifest(),
                file().head().name(),
                file().head().mime(),
                metadata,
                query.modifiedEpochSeconds(),
                query.ttl(),
                query.fsync(),
                token);
    }
}
