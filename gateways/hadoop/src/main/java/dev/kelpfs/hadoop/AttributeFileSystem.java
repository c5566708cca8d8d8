package dev.kelpfs.hadoop;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.StatisticsResponse;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CommonPathCapabilities;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FsStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.XAttrSetFlag;
import org.apache.hadoop.fs.impl.PathCapabilitiesSupport;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.security.AccessControlException;
import org.apache.hadoop.security.UserGroupInformation;
import org.jspecify.annotations.Nullable;

/** Base class of the Kelp Hadoop file system. Handles the URI, configuration and file attributes. */
abstract class AttributeFileSystem extends FileSystem {
    /** The URI scheme of this file system. */
    public static final String SCHEME = "seaweedfs";

    /** Prefix of extended attributes in an entry. FUSE mounts use the same keys. */
    private static final String XATTR_PREFIX = "xattr-";

    private static final long BLOCK_BYTES = 128 << 20;

    private @Nullable Filer connected;
    private URI uri = URI.create(SCHEME + ":///");
    private Path workingDirectory = new Path("/");
    private long blockBytes = BLOCK_BYTES;
    private String user = "";
    private String group = "";
    private Supplier<List<String>> memberships = List::of;

    @Override
    public String getScheme() {
        return SCHEME;
    }

    /**
     * Initializes the file system. The filer is not contacted until the first call.
     *
     * @throws IOException if a setting is invalid
     */
    @Override
    public void initialize(URI name, Configuration configuration) throws IOException {
        super.initialize(name, configuration);
        setConf(configuration);
        ConnectionSettings settings = ConnectionSettings.of(name, configuration);
        uri = URI.create(
                SCHEME + "://" + (name.getAuthority() == null ? settings.filer().http() : name.getAuthority()));
        UserGroupInformation caller = UserGroupInformation.getCurrentUser();
        user = caller.getShortUserName();
        memberships = () -> List.of(caller.getGroupNames());
        group = configuration.get("fs.seaweed.group", user);
        blockBytes = configuration.getLongBytes("fs.seaweed.block.size", BLOCK_BYTES);
        connected = Filer.connect(settings);
        workingDirectory = getHomeDirectory();
    }

    @Override
    public URI getUri() {
        return uri;
    }

    @Override
    protected int getDefaultPort() {
        return ConnectionSettings.DEFAULT_PORT;
    }

    @Override
    public Path getWorkingDirectory() {
        return workingDirectory;
    }

    @Override
    public void setWorkingDirectory(Path directory) {
        workingDirectory = makeQualified(directory);
    }

    /**
     * Returns the block size, which applications use as the split size. Files are not actually stored in blocks of this
     * size.
     */
    @Override
    @Deprecated
    public long getDefaultBlockSize() {
        return blockBytes;
    }

    @Override
    public FileStatus getFileStatus(Path path) throws IOException {
        statistics.incrementReadOps(1);
        return status(entry(path), makeQualified(path));
    }

    @Override
    public void setPermission(Path path, FsPermission permission) throws IOException {
        edit(path, current -> EntryAttributes.withPermission(current, permission));
    }

    @Override
    public void setOwner(Path path, @Nullable String owner, @Nullable String newGroup) throws IOException {
        edit(path, current -> EntryAttributes.withOwner(current, owner, newGroup));
    }

    @Override
    public void setTimes(Path path, long modifiedMillis, long accessedMillis) throws IOException {
        edit(path, current -> EntryAttributes.withTimes(current, modifiedMillis, accessedMillis));
    }

    @Override
    public void setXAttr(Path path, String name, byte @Nullable [] value, EnumSet<XAttrSetFlag> flags)
            throws IOException {
        edit(path, current -> {
            XAttrSetFlag.validate(name, current.containsExtended(XATTR_PREFIX + name), flags);
            ByteString stored = value == null ? ByteString.EMPTY : ByteString.copyFrom(value);
            return current.toBuilder().putExtended(XATTR_PREFIX + name, stored).build();
        });
    }

    @Override
    public byte[] getXAttr(Path path, String name) throws IOException {
        byte[] value = getXAttrs(path).get(name);
        if (value == null) throw new IOException(path + " has no extended attribute " + name);
        return value;
    }

    @Override
    public Map<String, byte[]> getXAttrs(Path path) throws IOException {
        statistics.incrementReadOps(1);
        Map<String, byte[]> found = new HashMap<>();
        entry(path).getExtendedMap().forEach((key, value) -> {
            if (key.startsWith(XATTR_PREFIX)) found.put(key.substring(XATTR_PREFIX.length()), value.toByteArray());
        });
        return found;
    }

    @Override
    public Map<String, byte[]> getXAttrs(Path path, List<String> names) throws IOException {
        Map<String, byte[]> found = getXAttrs(path);
        found.keySet().retainAll(names);
        return found;
    }

    @Override
    public List<String> listXAttrs(Path path) throws IOException {
        return new ArrayList<>(getXAttrs(path).keySet());
    }

    @Override
    public void removeXAttr(Path path, String name) throws IOException {
        edit(path, current -> {
            if (!current.containsExtended(XATTR_PREFIX + name))
                throw new IOException(path + " has no extended attribute " + name);
            return current.toBuilder().removeExtended(XATTR_PREFIX + name).build();
        });
    }

    /** Returns the capacity and usage of the whole cluster. */
    @Override
    public FsStatus getStatus(@Nullable Path path) throws IOException {
        statistics.incrementReadOps(1);
        StatisticsResponse all = filer().client().statistics();
        return new FsStatus(all.getTotalSize(), all.getUsedSize(), Math.max(0, all.getTotalSize() - all.getUsedSize()));
    }

    @Override
    public boolean hasPathCapability(Path path, String capability) throws IOException {
        return switch (PathCapabilitiesSupport.validatePathCapabilityArgs(makeQualified(path), capability)) {
            case CommonPathCapabilities.FS_APPEND,
                    CommonPathCapabilities.FS_TRUNCATE,
                    CommonPathCapabilities.FS_PERMISSIONS,
                    CommonPathCapabilities.FS_XATTRS,
                    CommonPathCapabilities.FS_CONCAT,
                    CommonPathCapabilities.LEASE_RECOVERABLE,
                    CommonPathCapabilities.ETAGS_AVAILABLE,
                    CommonPathCapabilities.ETAGS_PRESERVED_IN_RENAME,
                    CommonPathCapabilities.VIRTUAL_BLOCK_LOCATIONS -> true;
            case CommonPathCapabilities.FS_CHECKSUMS -> hasChecksums();
            default -> super.hasPathCapability(path, capability);
        };
    }

    /** Returns whether applications have requested checksums that are comparable across file systems. */
    final boolean hasChecksums() {
        return getConf().get("dfs.checksum.combine.mode", "").equalsIgnoreCase("COMPOSITE_CRC");
    }

    /** Computes the new entry from the current one, which is locked meanwhile. May be called more than once. */
    @FunctionalInterface
    interface Edit {
        Entry apply(Entry current) throws IOException;
    }

    /** Atomically modifies an existing entry, and returns the result. */
    final Entry edit(Path path, Edit edit) throws IOException {
        statistics.incrementWriteOps(1);
        EntryPath at = entryPath(path);
        if (at.isRoot()) throw new IOException("cannot change the attributes of /");
        return filer().change(List.of(at), changes -> {
            Entry current = Filer.existing(changes.find(at), path);
            Entry changed = edit.apply(current);
            if (!changed.equals(current)) changes.put(at, changed);
            return changed;
        });
    }

    final Filer filer() throws IOException {
        if (connected == null) throw new IOException("file system is not initialized");
        return connected;
    }

    /** Returns the filer path for a Hadoop path, unless it is in snapshots that the user must not read. */
    final EntryPath entryPath(Path path) throws IOException {
        checkPath(path);
        try {
            EntryPath parsed = EntryPath.parse(makeQualified(path).toUri().getPath());
            for (EntryPath candidate : SnapshotPaths.candidates(parsed)) requireSnapshotReader(candidate);
            return parsed;
        } catch (EntryPathException e) {
            throw new IOException(path + ": " + e.getMessage(), e);
        }
    }

    private void requireSnapshotReader(EntryPath directory) throws IOException {
        Optional<Entry> snapshots =
                filer().find(directory).filter(entry -> entry.containsExtended(SnapshotPaths.MARKER));
        if (snapshots.isEmpty()) return;
        FuseAttributes attributes = snapshots.get().getAttributes();
        FsPermission permission = EntryAttributes.permission(attributes.getFileMode());
        FsAction granted = permission.getOtherAction();
        if (attributes.getUserName().equals(user)) granted = permission.getUserAction();
        else if (attributes.getGroupNameList().stream()
                .anyMatch(name -> name.equals(group) || memberships.get().contains(name)))
            granted = permission.getGroupAction();
        if (!granted.implies(FsAction.EXECUTE))
            throw new AccessControlException(
                    user + " may not read " + directory + "; see fs.snapshot.allow in weed shell");
    }

    final Optional<Entry> find(Path path) throws IOException {
        return filer().find(entryPath(path));
    }

    final Entry entry(Path path) throws IOException {
        return Filer.existing(find(path), path);
    }

    final FileStatus status(Entry entry, Path path) {
        return new EntryStatus(entry, path, blockBytes);
    }

    /** Builds the entry for a new directory or empty file. */
    final Entry created(boolean directory, FsPermission permission) {
        return EntryAttributes.created(directory, permission.applyUMask(FsPermission.getUMask(getConf())), user, group);
    }
}
