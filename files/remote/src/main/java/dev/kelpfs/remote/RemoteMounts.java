package dev.kelpfs.remote;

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
 * Mapping of mounted directories of a filer to buckets of remote storages, and of files to objects. Pure.
 *
 * <p>Source: docs/protocol/filer.md, Remote storage.
 */
public final class RemoteMounts {
    /** The directory of the filer with the definitions of storages, {@code <name>.conf}, and the file below. */
    public static final String DIRECTORY = "/etc/remote";
    /** The file with the mounts, a {@link RemoteStorageMapping}. */
    public static final String MAPPING = "mount.mapping";
    public static final String CONFIGURATION_SUFFIX = ".conf";
    /**
     * The extended attribute with bucket and key of a file's object, as {@code bucket/key}. It allows to read a file
     * after it was renamed. Files that were created by programs of SeaweedFS do not have it; then the key follows
     * from the path.
     */
    public static final String OBJECT_ATTRIBUTE = "kelp.remote-object";

    /** Signature of changes that were made by a sync from the remote storage. They are not written back. */
    public static final int SIGNATURE = 0x6b656c70;

    /**
     * Location of an object.
     *
     * @param storage name of the storage's definition
     */
    public record Location(String storage, String bucket, String key) {
        /** The value of {@link RemoteMounts#OBJECT_ATTRIBUTE}. */
        public String attribute() {
            return bucket + "/" + key;
        }
    }

    private final Map<String, RemoteStorageLocation> byDirectory;

    public RemoteMounts(RemoteStorageMapping mapping) {
        this.byDirectory = new TreeMap<>(mapping.getMappingsMap());
    }

    /** All mounts by their directories, sorted. */
    public Map<String, RemoteStorageLocation> all() {
        return new TreeMap<>(byDirectory);
    }

    /** The mounted directory at or above a path; of several the lowest. */
    public Optional<String> directoryOf(String path) {
        for (String at = path; !at.isEmpty(); at = at.substring(0, at.lastIndexOf('/'))) {
            if (byDirectory.containsKey(at)) return Optional.of(at);
        }
        return Optional.empty();
    }

    /** Location of the object of a path; empty if the path is not in a mounted directory. */
    public Optional<Location> locate(String path) {
        return directoryOf(path).map(directory -> {
            RemoteStorageLocation mount = Objects.requireNonNull(byDirectory.get(directory));
            String prefix = prefix(mount);
            String below = path.equals(directory) ? "" : path.substring(directory.length() + 1);
            return new Location(mount.getName(), mount.getBucket(), prefix + below);
        });
    }

    /** The paths at which an object is mounted. */
    public List<String> pathsOf(Location object) {
        List<String> paths = new ArrayList<>();
        byDirectory.forEach((directory, mount) -> {
            boolean isIn = mount.getName().equals(object.storage()) && mount.getBucket().equals(object.bucket())
                    && object.key().startsWith(prefix(mount));
            if (isIn) paths.add(directory + "/" + object.key().substring(prefix(mount).length()));
        });
        return paths;
    }

    /** Prefix of the keys of a mount: empty, or a path with a slash at its end. */
    public static String prefix(RemoteStorageLocation mount) {
        String path = mount.getPath();
        while (path.startsWith("/")) path = path.substring(1);
        while (path.endsWith("/")) path = path.substring(0, path.length() - 1);
        return path.isEmpty() ? "" : path + "/";
    }

    /** Location of the object of a file, also after the file was renamed. */
    public Optional<Location> locate(String path, Entry file) {
        String known = file.getExtendedMap().containsKey(OBJECT_ATTRIBUTE)
                ? file.getExtendedMap().get(OBJECT_ATTRIBUTE).toStringUtf8() : "";
        int slash = known.indexOf('/');
        if (slash <= 0) return locate(path);
        return Optional.of(new Location(file.getRemoteEntry().getStorageName(), known.substring(0, slash), known.substring(slash + 1)));
    }

    /**
     * Whether a file has another content than its object, which was not written back. Users set the time of a file, also to an earlier
     * one; so the time at which its data was stored counts, too.
     */
    public static boolean isChangedHere(Entry file) {
        RemoteEntry known = file.getRemoteEntry();
        return !file.hasRemoteEntry() || file.getAttributes().getMtime() > known.getRemoteMtime()
                || file.getChunksList().stream().anyMatch(chunk -> chunk.getModifiedTsNs() > known.getLastLocalSyncTsNs());
    }
}
