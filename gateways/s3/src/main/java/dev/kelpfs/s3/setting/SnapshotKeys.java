package dev.kelpfs.s3.setting;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.filesystem.FileTree;
import java.io.IOException;
import java.util.Optional;

/** Maps keys in snapshots to the live keys whose permissions apply to them. */
final class SnapshotKeys {
    private static final String DIRECTORY = SnapshotPaths.DIRECTORY + "/";

    private SnapshotKeys() {}

    /** Returns the live key or prefix, or empty if the given one is not in a snapshot. */
    static Optional<String> live(FileTree files, String bucket, String key) throws IOException {
        if (!key.contains(SnapshotPaths.DIRECTORY)) return Optional.empty();
        String text = key + "/";
        for (int at = text.indexOf(DIRECTORY); at >= 0; at = text.indexOf(DIRECTORY, at + 1)) {
            if (at > 0 && text.charAt(at - 1) != '/') continue;
            if (!isView(files, bucket, text.substring(0, at + DIRECTORY.length()))) continue;
            int rest = key.indexOf('/', at + DIRECTORY.length());
            return Optional.of(key.substring(0, at) + (rest < 0 ? "" : key.substring(rest + 1)));
        }
        return Optional.empty();
    }

    private static boolean isView(FileTree files, String bucket, String directory) throws IOException {
        try {
            return files.find(EntryPath.parse((files.buckets().child(bucket) + "/" + directory).replaceAll("/+", "/")))
                    .filter(entry -> entry.containsExtended(SnapshotPaths.MARKER))
                    .isPresent();
        } catch (EntryPathException e) {
            return false;
        }
    }
}
