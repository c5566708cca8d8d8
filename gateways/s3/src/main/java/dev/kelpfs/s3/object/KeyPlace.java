package dev.kelpfs.s3.object;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.version.VersionFolder;
import java.nio.charset.StandardCharsets;

/** Where an object is in the filer. */
record KeyPlace(EntryPath bucket, String key) {
    /** The path of its null version; {@code a} and {@code a/} have the same path. */
    EntryPath object() {
        return EntryPath.parse(bucket + "/" + key);
    }

    /**
     * The directory with its other versions, if there are any.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception KeyTooLongError if the name would be too long with the suffix
     */
    EntryPath versions() {
        if (!canHaveVersions()) {
            throw S3Error.KEY_TOO_LONG.failure("in a versioned bucket, a key is limited to " + (EntryPath.MAX_NAME_BYTES - VersionFolder.SUFFIX.length()) + " bytes after its last slash");
        }
        return EntryPath.parse(bucket + "/" + key + VersionFolder.SUFFIX);
    }

    /** Whether the name of the directory with the versions would not be too long. */
    boolean canHaveVersions() {
        String name = key.substring(key.lastIndexOf('/') + 1) + VersionFolder.SUFFIX;
        return name.getBytes(StandardCharsets.UTF_8).length <= EntryPath.MAX_NAME_BYTES;
    }

    /** The directory that holds the object and its versions, and nothing above the last slash of the key. */
    EntryPath directory() {
        return isMarker() ? object() : object().parent();
    }

    boolean isMarker() {
        return key.endsWith("/");
    }
}
