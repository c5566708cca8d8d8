package dev.kelpfs.sync.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Resolves objects in versioned buckets to their latest version. A backup or remote storage holds only that version,
 * under the object's key, and omits deleted objects.
 *
 * <p>Source: docs/protocol/s3.md, Versions on the filer.
 *
 * @param buckets the filer's buckets directory
 */
public record VersionedObjects(FilerClient filer, String buckets) {
    private static final String SUFFIX = ".versions";
    private static final String LATEST_FILE = "Seaweed-X-Amz-Latest-Version-File-Name";
    private static final String NULL_IS_LATEST = "Seaweed-X-Amz-Null-Version-Is-Latest";
    private static final String DELETE_MARKER = "Seaweed-X-Amz-Delete-Marker";
    private static final int MAX_NAME_BYTES = 255 - SUFFIX.length();

    /** Returns the path of the object that an entry belongs to, or empty if that object is not versioned. */
    public Optional<String> objectOf(String path, boolean isDirectory) throws IOException {
        if (!path.startsWith(buckets + "/")) return Optional.empty();
        int slash = path.indexOf('/', buckets.length() + 1);
        if (slash < 0) return Optional.empty();
        for (int next; slash < path.length(); slash = next) {
            next = path.indexOf('/', slash + 1);
            if (next < 0) next = path.length();
            if (path.startsWith(SUFFIX, next - SUFFIX.length()))
                return Optional.of(path.substring(0, next - SUFFIX.length()));
        }
        // An object cannot have versions if appending the suffix would exceed the name length limit.
        boolean canHaveVersions = !isDirectory && EntryName.of(path).name().getBytes(UTF_8).length <= MAX_NAME_BYTES;
        return canHaveVersions && filer.find(path + SUFFIX).isPresent() ? Optional.of(path) : Optional.empty();
    }

    /** Returns whether the path is the object's versions directory. */
    public static boolean isFolder(String path, String object) {
        return path.equals(object + SUFFIX);
    }

    /** Returns the latest version, or empty if there is none or it is a delete marker. */
    public Optional<Entry> latest(String object) throws IOException {
        // An object whose key ends in a slash is a directory.
        if (object.endsWith("/")) return Optional.empty();
        Optional<Entry> plain = filer.find(object).filter(entry -> !entry.getIsDirectory());
        Optional<Entry> folder = filer.find(object + SUFFIX);
        if (folder.isEmpty() || (text(folder.get(), NULL_IS_LATEST).equals("true") && plain.isPresent())) return plain;
        String name = text(folder.get(), LATEST_FILE);
        Optional<Entry> named = name.isEmpty() ? Optional.empty() : filer.find(object + SUFFIX + "/" + name);
        return (named.isPresent() ? named : newest(object, plain))
                .filter(version -> !text(version, DELETE_MARKER).equals("true"));
    }

    /**
     * Returns whether any version of the object, including the null version stored at the object's own path, matches
     * the predicate.
     */
    public boolean hasVersion(String object, Predicate<Entry> predicate) throws IOException {
        if (filer.find(object)
                .filter(entry -> !entry.getIsDirectory())
                .filter(predicate)
                .isPresent()) return true;
        for (Listing versions = filer.list(object + SUFFIX, "v_"); versions.hasNext(); ) {
            if (predicate.test(versions.next())) return true;
        }
        return false;
    }

    /**
     * Finds the newest version by listing. Fallback for when the versions directory does not point to an existing
     * entry.
     */
    private Optional<Entry> newest(String object, Optional<Entry> plain) throws IOException {
        Optional<Entry> newest = plain;
        for (Listing versions = filer.list(object + SUFFIX, "v_"); versions.hasNext(); ) {
            Entry version = versions.next();
            if (newest.isEmpty() || BY_TIME.compare(version, newest.get()) > 0) newest = Optional.of(version);
        }

        return newest;
    }

    private static final Comparator<Entry> BY_TIME = Comparator.comparingLong(
                    (Entry version) -> version.getAttributes().getMtime())
            .thenComparingInt(version -> version.getAttributes().getMtimeNs());

    private static String text(Entry entry, String key) {
        return entry.getExtendedOrDefault(key, ByteString.EMPTY).toStringUtf8();
    }
}
