package dev.kelpfs.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.RemoteEntry;
import dev.kelpfs.wire.remote.RemoteStorageLocation;
import dev.kelpfs.wire.remote.RemoteStorageMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Maps a filer's mounted directories to remote storage buckets, and files to objects. Immutable.
 *
 * <p>Source: docs/protocol/filer.md, Remote storage.
 */
public final class RemoteMounts {
    /** The filer directory that holds the storage definitions ({@code <name>.conf}) and the mapping file. */
    public static final String DIRECTORY = "/etc/remote";
    /** The file that lists the mounts, as a {@link RemoteStorageMapping}. */
    public static final String MAPPING = "mount.mapping";

    public static final String CONFIGURATION_SUFFIX = ".conf";
    /**
     * The extended attribute that holds the bucket and key of a file's object, as {@code bucket/key}. It keeps a file
     * readable after a rename. Files created by SeaweedFS tools lack it, in which case the key is derived from the
     * path.
     */
    public static final String OBJECT_ATTRIBUTE = "kelp.remote-object";

    /** Signature that tags changes synced from remote storage, so that they are not written back to it. */
    public static final int SIGNATURE = 0x6b656c70;

    /**
     * The location of an object.
     *
     * @param storage the name of the storage definition
     */
    public record Location(String storage, String bucket, String key) {
        /** Returns the value for {@link RemoteMounts#OBJECT_ATTRIBUTE}. */
        public String attribute() {
            return bucket + "/" + key;
        }
    }

    private final Map<String, RemoteStorageLocation> byDirectory;

    public RemoteMounts(RemoteStorageMapping mapping) {
        this.byDirectory = new TreeMap<>(mapping.getMappingsMap());
    }

    /** Returns all mounts, sorted by directory. */
    public Map<String, RemoteStorageLocation> all() {
        return new TreeMap<>(byDirectory);
    }

    /** Returns after how many seconds the listings in a mounted directory are refreshed; 0 for never. */
    public int listingTtlSeconds(String directory) {
        return byDirectory
                .getOrDefault(directory, RemoteStorageLocation.getDefaultInstance())
                .getListingCacheTtlSeconds();
    }

    /** Returns the nearest mounted directory at or above a path. */
    public Optional<String> directoryOf(String path) {
        if (byDirectory.isEmpty()) return Optional.empty();
        for (String at = path; !at.isEmpty(); at = at.substring(0, at.lastIndexOf('/'))) {
            if (byDirectory.containsKey(at)) return Optional.of(at);
        }
        return Optional.empty();
    }

    /** Returns the location of a path's object, or empty if the path is not in a mounted directory. */
    public Optional<Location> locate(String path) {
        return directoryOf(path).map(directory -> {
            RemoteStorageLocation mount = Objects.requireNonNull(byDirectory.get(directory));
            String prefix = prefix(mount);
            String below = path.equals(directory) ? "" : path.substring(directory.length() + 1);
            return new Location(mount.getName(), mount.getBucket(), prefix + below);
        });
    }

    /** Returns the paths at which an object is mounted. */
    public List<String> pathsOf(Location object) {
        List<String> paths = new ArrayList<>();
        byDirectory.forEach((directory, mount) -> {
            boolean isIn = mount.getName().equals(object.storage())
                    && mount.getBucket().equals(object.bucket())
                    && object.key().startsWith(prefix(mount));
            if (isIn)
                paths.add(directory + "/" + object.key().substring(prefix(mount).length()));
        });
        return paths;
    }

    /** Returns a mount's key prefix: either empty or a path with a trailing slash. */
    public static String prefix(RemoteStorageLocation mount) {
        String path = mount.getPath();
        while (path.startsWith("/")) path = path.substring(1);
        while (path.endsWith("/")) path = path.substring(0, path.length() - 1);
        return path.isEmpty() ? "" : path + "/";
    }

    /** Returns the location of a file's object, even if the file was renamed. */
    public Optional<Location> locate(String path, Entry file) {
        String known = objectOf(file);
        int slash = known.indexOf('/');
        if (slash <= 0) return locate(path);
        return Optional.of(new Location(
                file.getRemoteEntry().getStorageName(), known.substring(0, slash), known.substring(slash + 1)));
    }

    /** Returns a file's {@link #OBJECT_ATTRIBUTE}, or an empty string if it has none. */
    public static String objectOf(Entry file) {
        return file.getExtendedOrDefault(OBJECT_ATTRIBUTE, ByteString.EMPTY).toStringUtf8();
    }

    /**
     * Returns whether a file has local changes that have not been written back to remote storage. Chunk timestamps are
     * checked as well as the mtime, because users can backdate the mtime.
     */
    public static boolean hasLocalChanges(Entry file) {
        RemoteEntry known = file.getRemoteEntry();
        return !file.hasRemoteEntry()
                || file.getAttributes().getMtime() > known.getRemoteMtime()
                || file.getChunksList().stream()
                        .anyMatch(chunk -> chunk.getModifiedTsNs() > known.getLastLocalSyncTsNs());
    }
}
