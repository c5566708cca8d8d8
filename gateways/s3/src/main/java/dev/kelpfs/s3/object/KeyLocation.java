package dev.kelpfs.s3.object;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.version.VersionFolder;
import java.nio.charset.StandardCharsets;

/** The location of an object in the filer. */
record KeyLocation(EntryPath bucket, String key) {
    /** Returns the path of the null version; {@code a} and {@code a/} have the same path. */
    EntryPath object() {
        return EntryPath.parse(bucket + "/" + key);
    }

    /**
     * Returns the key's versions directory, which may not exist.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception KeyTooLongError if the name would be too long with the suffix
     */
    EntryPath versions() {
        if (!canHaveVersions()) {
            throw S3Error.KEY_TOO_LONG.failure("in a versioned bucket, a key is limited to "
                    + (EntryPath.MAX_NAME_BYTES - VersionFolder.SUFFIX.length()) + " bytes after its last slash");
        }
        return EntryPath.parse(bucket + "/" + key + VersionFolder.SUFFIX);
    }

    /** Returns whether the name of the versions directory fits within the length limit. */
    boolean canHaveVersions() {
        String name = key.substring(key.lastIndexOf('/') + 1) + VersionFolder.SUFFIX;
        return name.getBytes(StandardCharsets.UTF_8).length <= EntryPath.MAX_NAME_BYTES;
    }

    /** Returns the directory that holds the object and its versions, which is the key up to its last slash. */
    EntryPath directory() {
        return isMarker() ? object() : object().parent();
    }

    boolean isMarker() {
        return key.endsWith("/");
    }
}
