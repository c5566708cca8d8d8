package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/**
 * Finds the latest version of an object. The S3 gateway stores an object's versions in a sibling directory.
 *
 * <p>Source: docs/protocol/s3.md, Versions on the filer.
 */
record LatestVersion(Namespace namespace) {
    private static final String FILE = "Seaweed-X-Amz-Latest-Version-File-Name";
    private static final String NULL_IS_LATEST = "Seaweed-X-Amz-Null-Version-Is-Latest";
    private static final String DELETE_MARKER = "Seaweed-X-Amz-Delete-Marker";

    /**
     * Returns the latest version.
     *
     * @param plain the entry at the object's own path (the null version), if any
     * @return empty if the object is deleted
     */
    Optional<Entry> of(EntryPath object, Optional<Entry> plain) throws IOException {
        Optional<EntryPath> directory =
                plain.filter(EntryMode::isDirectory).isPresent() ? Optional.empty() : BucketPaths.versionsOf(object);
        Optional<Entry> versions = directory.isEmpty() ? Optional.empty() : namespace.find(directory.get());
        if (versions.isEmpty() || text(versions.get(), NULL_IS_LATEST).equals("true")) return plain;
        String name = text(versions.get(), FILE);
        Optional<Entry> latest = name.isEmpty()
                ? Optional.empty()
                : namespace.find(directory.get().child(name));
        return latest.isEmpty()
                ? plain
                : latest.filter(version -> !text(version, DELETE_MARKER).equals("true"));
    }

    private static String text(Entry entry, String key) {
        return entry.getExtendedOrDefault(key, ByteString.EMPTY).toStringUtf8();
    }
}
