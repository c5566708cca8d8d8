package dev.kelpfs.nio;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A snapshot of an entry's attributes. */
record KelpFileAttributes(Entry entry) implements PosixFileAttributes {
    /** All permissions, ordered by mode bit with the most significant first. */
    private static final PosixFilePermission[] PERMISSIONS = PosixFilePermission.values();

    private FuseAttributes attributes() {
        return entry.getAttributes();
    }

    static int mode(Set<?> permissions) {
        int mode = 0;
        for (Object each : permissions) mode |= 1 << (PERMISSIONS.length - 1 - ((PosixFilePermission) each).ordinal());
        return mode;
    }

    /**
     * Returns the attributes of a view by name.
     *
     * @param view {@code basic}, {@code owner}, {@code posix}, or {@code unix} for all
     */
    NavigableMap<String, Object> byName(String view) {
        NavigableMap<String, Object> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (!view.equals("basic")) all.put("owner", owner());
        if (view.equals("owner")) return all;
        all.put("size", size());
        all.put("isDirectory", isDirectory());
        all.put("isRegularFile", isRegularFile());
        all.put("isSymbolicLink", isSymbolicLink());
        all.put("isOther", isOther());
        all.put("lastModifiedTime", lastModifiedTime());
        all.put("lastAccessTime", lastAccessTime());
        all.put("creationTime", creationTime());
        all.put("fileKey", fileKey());
        if (view.equals("basic")) return all;
        all.put("permissions", permissions());
        all.put("group", group());
        if (view.equals("unix"))
            all.putAll(Map.of("uid", attributes().getUid(), "gid", attributes().getGid()));
        return all;
    }

    @Override
    public Set<PosixFilePermission> permissions() {
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (PosixFilePermission permission : PERMISSIONS) {
            if ((attributes().getFileMode() & mode(Set.of(permission))) != 0) permissions.add(permission);
        }
        return permissions;
    }

    @Override
    public Owner owner() {
        return new Owner(attributes().getUid());
    }

    @Override
    public Owner group() {
        return new Owner(attributes().getGid());
    }

    @Override
    public FileTime lastModifiedTime() {
        return time(attributes().getMtime(), attributes().getMtimeNs());
    }

    /** Returns the access time, or the modification time if it was never set. */
    @Override
    public FileTime lastAccessTime() {
        return attributes().getAtime() == 0
                ? lastModifiedTime()
                : time(attributes().getAtime(), attributes().getAtimeNs());
    }

    @Override
    public FileTime creationTime() {
        return attributes().getCrtime() == 0
                ? lastModifiedTime()
                : time(attributes().getCrtime(), attributes().getCrtimeNs());
    }

    private static FileTime time(long seconds, int nanos) {
        return FileTime.from(TimeUnit.SECONDS.toNanos(seconds) + nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public boolean isRegularFile() {
        return !isDirectory() && !isSymbolicLink() && !isOther();
    }

    @Override
    public boolean isDirectory() {
        return EntryMode.isDirectory(entry);
    }

    @Override
    public boolean isSymbolicLink() {
        return SymbolicLinks.isLink(entry);
    }

    @Override
    public boolean isOther() {
        return (attributes().getFileMode()
                        & (EntryMode.DEVICE | EntryMode.CHARACTER_DEVICE | EntryMode.NAMED_PIPE | EntryMode.SOCKET))
                != 0;
    }

    @Override
    public long size() {
        return isSymbolicLink() ? attributes().getSymlinkTargetBytes().size() : EntryContent.size(entry);
    }

    /** Returns the inode number, which is preserved when the file is moved. */
    @Override
    public @Nullable Object fileKey() {
        return attributes().getInode() == 0 ? null : attributes().getInode();
    }
}
