package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.content.ContentHeaders;
import dev.kelpfs.content.ResponseOptions;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.encryption.EncryptionAttributes;
import dev.kelpfs.s3.lock.ObjectLock;
import dev.kelpfs.s3.version.VersionFolder;
import dev.kelpfs.s3.version.VersionId;
import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** An object or one of its versions, together with its filer entry. Immutable. */
public record StoredObject(String key, Entry entry) {
    /** The response header that carries the version ID. */
    public static final String VERSION_HEADER = "x-amz-version-id";

    /** Wraps an entry from the versions directory, whose name contains the version ID. */
    static StoredObject ofVersion(String key, Entry file) {
        if (file.containsExtended(VersionFolder.VERSION_ID)) return new StoredObject(key, file);
        ByteString id = ByteString.copyFromUtf8(
                file.getName().substring(VersionFolder.fileName("").length()));
        return new StoredObject(
                key, file.toBuilder().putExtended(VersionFolder.VERSION_ID, id).build());
    }

    /** Returns this object as the null version in a versioned bucket. */
    StoredObject asNullVersion() {
        return new StoredObject(
                key,
                entry.toBuilder()
                        .putExtended(VersionFolder.VERSION_ID, ByteString.copyFromUtf8(VersionId.NULL))
                        .build());
    }

    /** Returns the version ID, or an empty string if the bucket is unversioned. */
    public String versionId() {
        return ObjectAttributes.text(entry.getExtendedMap(), VersionFolder.VERSION_ID);
    }

    /** Returns whether this version is a delete marker. */
    public boolean isDeleteMarker() {
        return ObjectAttributes.text(entry.getExtendedMap(), VersionFolder.DELETE_MARKER)
                .equals("true");
    }

    /** Returns whether the entry is at the object's own path rather than in its versions directory. */
    boolean isPlain() {
        return !isDeleteMarker() && (versionId().isEmpty() || versionId().equals(VersionId.NULL));
    }

    /** Returns when the version was written, in nanoseconds since the epoch. This determines the order of versions. */
    public long versionNanos() {
        return VersionId.nanos(versionId())
                .orElse(EpochNanos.of(
                        entry.getAttributes().getMtime(), entry.getAttributes().getMtimeNs()));
    }

    /** Returns the ETag without quotes. */
    public String etag() {
        String stored = ObjectAttributes.text(entry.getExtendedMap(), ObjectAttributes.ETAG);
        return stored.isEmpty() ? EntryContent.etag(entry).orElse("") : stored;
    }

    public String quotedEtag() {
        return "\"" + etag() + "\"";
    }

    public long bytes() {
        return Math.max(EntryContent.size(entry), entry.getContent().size());
    }

    public long modifiedSeconds() {
        return entry.getAttributes().getMtime();
    }

    public Instant modified() {
        return Instant.ofEpochSecond(
                entry.getAttributes().getMtime(), entry.getAttributes().getMtimeNs());
    }

    /**
     * Returns when the object was stored or last changed, from which its age counts. Unlike {@link #modified}, clients
     * of the file protocols cannot set this to the past, as {@code cp -p} does.
     */
    public Instant arrived() {
        long changed = Math.max(
                entry.getAttributes().getCrtime(), entry.getAttributes().getCtime());
        return changed > modifiedSeconds()
                ? Instant.ofEpochSecond(changed, entry.getAttributes().getCtimeNs())
                : modified();
    }

    public String mime() {
        // The filer does not store this default type.
        return entry.getAttributes().getMime().isEmpty()
                ? "application/octet-stream"
                : entry.getAttributes().getMime();
    }

    public String storageClass() {
        String stored = ObjectAttributes.text(entry.getExtendedMap(), ObjectAttributes.STORAGE_CLASS);
        return stored.isEmpty() ? "STANDARD" : stored;
    }

    /** Returns the owner's account ID, or an empty string if unknown. */
    public String owner() {
        return entry.getExtendedOrDefault(ObjectAttributes.OWNER, ByteString.EMPTY)
                .toStringUtf8();
    }

    /** Returns when the next version was written, or empty if unknown. */
    public Optional<Instant> noncurrentSince() {
        String nanos = ObjectAttributes.text(entry.getExtendedMap(), VersionFolder.NONCURRENT_SINCE);
        if (!nanos.matches("[0-9]{1,18}|[1-8][0-9]{18}")) return Optional.empty();
        return Optional.of(Instant.EPOCH.plusNanos(Long.parseLong(nanos)));
    }

    /** Sets the version ID header if the bucket is versioned. */
    public Response describeVersion(Response response) {
        return versionId().isEmpty() ? response : response.header(VERSION_HEADER, versionId());
    }

    /**
     * Like {@link #describeVersion}, but for a version that was just written. As in S3, the {@code null} ID is only
     * reported on reads.
     */
    public Response describeNew(Response response) {
        return versionId().equals(VersionId.NULL) ? response : describeVersion(response);
    }

    /**
     * Sets the user metadata headers. As in S3, entries that are not valid HTTP headers are omitted and counted in
     * {@code x-amz-missing-meta}.
     */
    private void describeMetadata(Response response) {
        long missing = 0;
        for (String name : entry.getExtendedMap().keySet()) {
            if (!name.startsWith(ObjectAttributes.METADATA)) continue;
            String value = ObjectAttributes.text(entry.getExtendedMap(), name);
            boolean isValidHeader = Response.isHeaderName(name)
                    && value.chars().noneMatch(character -> character < ' ' || character == 0x7f);
            if (isValidHeader) response.header(name.toLowerCase(Locale.ROOT), EncodedWord.encode(value));
            else missing++;
        }
        if (missing > 0) response.header("x-amz-missing-meta", Long.toString(missing));
    }

    /** Sets the headers that describe the object. */
    void describe(Response response, ResponseOptions options, boolean withChecksum) {
        Map<String, ByteString> attributes = entry.getExtendedMap();
        response.header("ETag", quotedEtag());
        describeVersion(response);
        ObjectLock.of(entry).headers().forEach(response::header);
        ContentHeaders.lastModified(response, modifiedSeconds());
        for (String name : ObjectAttributes.HEADERS) {
            if (attributes.containsKey(name)) response.header(name, ObjectAttributes.text(attributes, name));
        }
        describeMetadata(response);
        long tags = ObjectTags.count(attributes);
        if (tags > 0) response.header("x-amz-tagging-count", Long.toString(tags));
        EncryptionAttributes.describe(response, attributes);
        if (!storageClass().equals("STANDARD")) response.header("x-amz-storage-class", storageClass());
        if (RestoreHandler.isArchived(this)) response.header(RestoreHandler.HEADER, RestoreHandler.DONE);
        if (withChecksum) {
            ObjectAttributes.checksum(attributes).ifPresent(sum -> {
                response.header(sum.algorithm().header().toLowerCase(Locale.ROOT), sum.value());
                response.header("x-amz-checksum-type", sum.type());
            });
        }
        ContentHeaders.typeAndName(response, "", mime().equals("application/octet-stream") ? "" : mime(), options);
        if (response.header("Content-Type").isEmpty()) response.header("Content-Type", mime());
    }
}
