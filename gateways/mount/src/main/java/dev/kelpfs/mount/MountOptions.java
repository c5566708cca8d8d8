package dev.kelpfs.mount;

import dev.kelpfs.client.Placement;
import dev.kelpfs.mount.filer.IdMap;
import java.nio.file.Path;

/**
 * Mount options.
 *
 * @param path the directory on the filer; created if missing
 * @param directory the absolute path of the local mount point
 * @param source the file system name shown by {@code df}
 * @param placement the placement of new data; empty fields fall back to the filer's rules
 * @param chunkBytes the maximum size of a new chunk
 * @param validNanos how long entries and attributes are cached while the change subscription is active
 * @param writeBytes memory for buffering writes until they reach the volume servers
 * @param showsSystem whether the filer's system directories are listed
 * @param spoolDirectory local directory for writes that the cluster cannot accept; exclusive to this mount
 */
public record MountOptions(
        String path,
        String directory,
        String source,
        Placement placement,
        int chunkBytes,
        long writeBytes,
        boolean allowsOthers,
        boolean isReadOnly,
        IdMap users,
        IdMap groups,
        int rootMode,
        boolean showsSystem,
        long validNanos,
        Path spoolDirectory) {}
