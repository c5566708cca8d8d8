package dev.kelpfs.entry;

import java.util.List;
import java.util.stream.Stream;

/**
 * The filer directories that contain secrets: user credentials, remote storage keys, encryption keys, and the SeaweedFS
 * change log entries for them. Any component that exposes files must restrict these to administrators.
 */
public final class SecretDirectories {
    public static final List<EntryPath> ALL = Stream.of(
                    "/etc/iam", "/etc/remote", "/etc/s3", "/etc/seaweedfs", "/topics/.system/log")
            .map(EntryPath::parse)
            .toList();

    /** The file in which S3 gateways describe their keys. It is true only of its own cluster, so it is never synced or restored. */
    public static final String KEY_SETTINGS = "/etc/s3/sse_settings";

    private SecretDirectories() {}

    /** Returns whether a path is a secret directory or is inside a secret directory. */
    public static boolean contains(EntryPath path) {
        // Hot path: use a loop, because a Java stream would cost as much as reading the file.
        for (EntryPath secret : ALL) {
            if (path.equals(secret) || path.isBelow(secret)) return true;
        }
        return false;
    }

    /** Returns the secret directories beneath a path. */
    public static List<EntryPath> below(EntryPath path) {
        return ALL.stream().filter(secret -> secret.isBelow(path)).toList();
    }
}
