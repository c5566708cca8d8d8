package dev.kelpfs.filesystem.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.util.Map;
import java.util.Optional;

/**
 * The directory that holds all versions of one object except its null version. Its attributes identify and summarize
 * the latest version, so that listings need not read the versions. Immutable.
 *
 * <p>Source: docs/protocol/s3.md, Versions on the filer.
 *
 * @param entry the directory's entry
 */
public record VersionFolder(Entry entry) {
    /** Suffix appended to an object's name to form the directory name. */
    public static final String SUFFIX = ".versions";
    /** File name of a delete marker with the ID {@code null}. */
    public static final String NULL_MARKER = "v_null";

    /** The attribute that holds a version's ID. */
    public static final String VERSION_ID = "Seaweed-X-Amz-Version-Id";

    public static final String DELETE_MARKER = "Seaweed-X-Amz-Delete-Marker";
    /** The attribute that records when a version became noncurrent, in nanoseconds since the epoch. */
    public static final String NONCURRENT_SINCE = "Seaweed-X-Amz-Noncurrent-Since-Ns";

    private static final String LATEST = "Seaweed-X-Amz-Latest-Version-";
    private static final String ID = LATEST + "Id";
    private static final String FILE_NAME = LATEST + "File-Name";
    private static final String SIZE = LATEST + "Size";
    private static final String TIME = LATEST + "Mtime";
    private static final String IS_MARKER = LATEST + "Is-Delete-Marker";
    private static final String HAS_IMPORTS = "Kelp-Imported-Versions";
    private static final String NULL_IS_LATEST = "Seaweed-X-Amz-Null-Version-Is-Latest";
    /** Maps each directory attribute to the latest version's attribute that it mirrors. */
    private static final Map<String, String> MIRRORED_ATTRIBUTES = Map.of(
            ID,
            VERSION_ID,
            LATEST + "ETag",
            StoredObject.ETAG,
            LATEST + "Owner",
            StoredObject.OWNER,
            LATEST + "Storage-Class",
            StoredObject.STORAGE_CLASS);

    private static final ByteString TRUE = ByteString.copyFromUtf8("true");
    private static final int MODE = EntryMode.DIRECTORY | 0770;

    /** Creates an empty versions directory. */
    public static VersionFolder create(FuseAttributes times) {
        return new VersionFolder(Entry.newBuilder()
                .setIsDirectory(true)
                .setAttributes(times.toBuilder()
                        .clearMime()
                        .clearMd5()
                        .clearFileSize()
                        .clearInode()
                        .setFileMode(MODE))
                .build());
    }

    /** Returns the file name for a version. */
    public static String fileName(String versionId) {
        return "v_" + versionId;
    }

    /** Returns whether the latest version is the null version, which is stored outside this directory. */
    public boolean isNullLatest() {
        return text(NULL_IS_LATEST).equals("true");
    }

    /** Returns the latest version's file name, or an empty string if it is the null version or unknown. */
    public String latestName() {
        return isNullLatest() ? "" : text(FILE_NAME);
    }

    /** Returns the latest version's ID, or an empty string if unknown. */
    public String latestId() {
        return isNullLatest() ? VersionId.NULL : text(ID);
    }

    /** Returns the listing summary of the latest version, or empty if the version itself must be read. */
    public Optional<Entry> latest() {
        boolean isMarker = text(IS_MARKER).equals("true");
        boolean isKnown = !latestName().isEmpty()
                && isNumber(text(SIZE))
                && isNumber(text(TIME))
                && (isMarker || entry.containsExtended(LATEST + "ETag"));
        if (!isKnown) return Optional.empty();
        Entry.Builder version = Entry.newBuilder()
                .setName(latestName())
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileSize(Long.parseLong(text(SIZE)))
                        .setMtime(Long.parseLong(text(TIME))));
        MIRRORED_ATTRIBUTES.forEach((folderAttribute, versionAttribute) -> {
            if (entry.containsExtended(folderAttribute))
                version.putExtended(versionAttribute, entry.getExtendedOrThrow(folderAttribute));
        });
        if (isMarker) version.putExtended(DELETE_MARKER, TRUE);
        return Optional.of(version.build());
    }

    private static boolean isNumber(String text) {
        return text.matches("[0-9]{1,18}");
    }

    /**
     * Returns a copy that points to a new latest version in this directory.
     *
     * @param fileName the version's file name
     */
    public VersionFolder withLatest(String fileName, Entry version, long bytes) {
        Entry.Builder changed = withoutLatest();
        MIRRORED_ATTRIBUTES.forEach((folderAttribute, versionAttribute) -> {
            if (version.containsExtended(versionAttribute))
                changed.putExtended(folderAttribute, version.getExtendedOrThrow(versionAttribute));
        });
        changed.putExtended(FILE_NAME, ByteString.copyFromUtf8(fileName))
                .putExtended(SIZE, decimal(bytes))
                .putExtended(TIME, decimal(version.getAttributes().getMtime()))
                .putExtended(
                        IS_MARKER, version.containsExtended(DELETE_MARKER) ? TRUE : ByteString.copyFromUtf8("false"));
        return new VersionFolder(changed.build());
    }

    /** Returns whether the directory may hold imported versions, whose IDs say nothing about their order. */
    boolean hasImports() {
        return entry.containsExtended(HAS_IMPORTS);
    }

    VersionFolder withImports() {
        return new VersionFolder(
                entry.toBuilder().putExtended(HAS_IMPORTS, TRUE).build());
    }

    /** Returns a copy that marks the null version as the latest. */
    public VersionFolder withNullLatest() {
        return new VersionFolder(
                withoutLatest().putExtended(NULL_IS_LATEST, TRUE).build());
    }

    private Entry.Builder withoutLatest() {
        Entry.Builder changed = entry.toBuilder().removeExtended(NULL_IS_LATEST);
        entry.getExtendedMap().keySet().stream()
                .filter(name -> name.startsWith(LATEST))
                .forEach(changed::removeExtended);
        return changed;
    }

    private static ByteString decimal(long number) {
        return ByteString.copyFromUtf8(Long.toString(number));
    }

    private String text(String name) {
        return entry.getExtendedOrDefault(name, ByteString.EMPTY).toStringUtf8();
    }
}
