package dev.kelpfs.filesystem.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/** An object or one of its versions, together with its filer entry. Immutable. */
public record StoredObject(String key, Entry entry) {
    /** The attribute that holds the unquoted ETag. */
    public static final String ETAG = "Seaweed-X-Amz-ETag";
    /** The attribute that holds the owner's account ID. */
    public static final String OWNER = "Seaweed-X-Amz-Owner";
    /** The attribute that holds the storage class, unless it is the default. */
    public static final String STORAGE_CLASS = "X-Amz-Storage-Class";

    private static final Pattern NANOS = Pattern.compile("[0-9]{1,18}|[1-8][0-9]{18}");

    /** Keeps a null version's place among the versions, which its modification time determines unless a client sets it. */
    public static void keepOrder(Entry.Builder version, long writtenNanos) {
        if (EpochNanos.of(
                        version.getAttributes().getMtime(),
                        version.getAttributes().getMtimeNs())
                != writtenNanos)
            version.putExtended(WriteAttributes.TIME, ByteString.copyFromUtf8(Long.toString(writtenNanos)));
    }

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
        return text(VersionFolder.VERSION_ID);
    }

    /** Returns whether this version is a delete marker. */
    public boolean isDeleteMarker() {
        return text(VersionFolder.DELETE_MARKER).equals("true");
    }

    /** Returns whether the entry is at the object's own path rather than in its versions directory. */
    public boolean isPlain() {
        return !isDeleteMarker() && (versionId().isEmpty() || versionId().equals(VersionId.NULL));
    }

    /** Returns when the version was written, in nanoseconds since the epoch. This determines the order of versions. */
    public long versionNanos() {
        String written = text(WriteAttributes.TIME);
        if (NANOS.matcher(written).matches()) return Long.parseLong(written);
        return VersionId.nanos(versionId())
                .orElse(EpochNanos.of(
                        entry.getAttributes().getMtime(), entry.getAttributes().getMtimeNs()));
    }

    /** Returns the ETag without quotes. */
    public String etag() {
        String stored = text(ETAG);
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

    public String mime() {
        // The filer does not store this default type.
        return entry.getAttributes().getMime().isEmpty()
                ? "application/octet-stream"
                : entry.getAttributes().getMime();
    }

    public String storageClass() {
        String stored = text(STORAGE_CLASS);
        return stored.isEmpty() ? "STANDARD" : stored;
    }

    /** Returns the owner's account ID, or an empty string if unknown. */
    public String owner() {
        return entry.getExtendedOrDefault(OWNER, ByteString.EMPTY).toStringUtf8();
    }

    /** Returns when the next version was written, or empty if unknown. */
    public Optional<Instant> noncurrentSince() {
        String nanos = text(VersionFolder.NONCURRENT_SINCE);
        if (!NANOS.matcher(nanos).matches()) return Optional.empty();
        return Optional.of(Instant.EPOCH.plusNanos(Long.parseLong(nanos)));
    }

    private String text(String attribute) {
        return entry.getExtendedOrDefault(attribute, ByteString.EMPTY).toString(StandardCharsets.ISO_8859_1);
    }

    /** Returns file attributes with the given creation and modification time. */
    public static FuseAttributes.Builder times(Instant now) {
        return FuseAttributes.newBuilder()
                .setMtime(now.getEpochSecond())
                .setMtimeNs(now.getNano())
                .setCrtime(now.getEpochSecond())
                .setCtime(now.getEpochSecond())
                .setCtimeNs(now.getNano());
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
}
