package dev.kelpfs.filesystem.object;

import dev.kelpfs.entry.EntryPath;
import java.nio.charset.StandardCharsets;

/** The location of an object in the filer. */
public record KeyLocation(EntryPath bucket, String key) {
    /** The per-bucket directory for incomplete multipart uploads. */
    public static final String UPLOADS = ".uploads";

    /** Returns the path of the null version; {@code a} and {@code a/} have the same path. */
    public EntryPath object() {
        return EntryPath.parse(bucket + "/" + key);
    }

    /**
     * Returns the key's versions directory, which may not exist.
     *
     * @throws ObjectException KEY_TOO_LONG if the name would be too long with the suffix
     */
    public EntryPath versions() {
        if (!canHaveVersions()) {
            throw ObjectError.KEY_TOO_LONG.failure("in a versioned bucket, a key is limited to "
                    + (EntryPath.MAX_NAME_BYTES - VersionFolder.SUFFIX.length()) + " bytes after its last slash");
        }
        return EntryPath.parse(bucket + "/" + key + VersionFolder.SUFFIX);
    }

    /** Returns whether the name of the versions directory fits within the length limit. */
    public boolean canHaveVersions() {
        String name = key.substring(key.lastIndexOf('/') + 1) + VersionFolder.SUFFIX;
        return name.getBytes(StandardCharsets.UTF_8).length <= EntryPath.MAX_NAME_BYTES;
    }

    /** Returns the directory that holds the object and its versions, which is the key up to its last slash. */
    public EntryPath directory() {
        return isMarker() ? object() : object().parent();
    }

    boolean isMarker() {
        return key.endsWith("/");
    }

    /** Returns whether a key is reserved for the server. */
    public static boolean isReserved(String key) {
        if (key.equals(UPLOADS) || key.startsWith(UPLOADS + "/")) return true;
        return key.endsWith(VersionFolder.SUFFIX) || key.contains(VersionFolder.SUFFIX + "/");
    }
}
