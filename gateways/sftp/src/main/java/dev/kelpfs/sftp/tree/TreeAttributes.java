package dev.kelpfs.sftp.tree;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.EnumSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** An entry's attributes in the form that the SSH library expects. */
record TreeAttributes(Entry entry) implements PosixFileAttributes {
    private static final PosixFilePermission[] BY_BIT = PosixFilePermission.values();
    private static final int HIGHEST_BIT = 8;

    /**
     * Converts a mode to permissions.
     *
     * @param mode a mode whose low nine bits are the permissions; the first enum constant maps to the highest bit
     */
    private static Set<PosixFilePermission> permissions(int mode) {
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (PosixFilePermission each : BY_BIT) {
            if ((mode >> (HIGHEST_BIT - each.ordinal()) & 1) != 0) permissions.add(each);
        }
        return permissions;
    }

    static int bits(Set<PosixFilePermission> permissions) {
        return permissions.stream()
                .mapToInt(each -> 1 << (HIGHEST_BIT - each.ordinal()))
                .sum();
    }

    private FuseAttributes stored() {
        return entry.getAttributes();
    }

    private static FileTime time(long seconds, int nanos) {
        return FileTime.from(Instant.ofEpochSecond(seconds, nanos));
    }

    /** Returns all attributes, keyed by the SSH library's names. */
    NavigableMap<String, Object> byName() {
        NavigableMap<String, Object> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.put("size", size());
        all.put("isDirectory", isDirectory());
        all.put("isRegularFile", isRegularFile());
        all.put("isSymbolicLink", isSymbolicLink());
        all.put("isOther", isOther());
        all.put("permissions", permissions());
        all.put("uid", stored().getUid());
        all.put("gid", stored().getGid());
        all.put("owner", owner());
        all.put("group", group());
        all.put("lastModifiedTime", lastModifiedTime());
        all.put("lastAccessTime", lastAccessTime());
        all.put("creationTime", creationTime());
        return all;
    }

    @Override
    public UserPrincipal owner() {
        return new TreeFileSystem.NumberedPrincipal(stored().getUid());
    }

    @Override
    public GroupPrincipal group() {
        return new TreeFileSystem.NumberedPrincipal(stored().getGid());
    }

    @Override
    public Set<PosixFilePermission> permissions() {
        return permissions(stored().getFileMode());
    }

    @Override
    public FileTime lastModifiedTime() {
        return time(stored().getMtime(), stored().getMtimeNs());
    }

    @Override
    public FileTime lastAccessTime() {
        return stored().getAtime() == 0 ? lastModifiedTime() : time(stored().getAtime(), stored().getAtimeNs());
    }

    @Override
    public FileTime creationTime() {
        return stored().getCrtime() == 0 ? lastModifiedTime() : time(stored().getCrtime(), stored().getCrtimeNs());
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
        return (stored().getFileMode()
                        & (EntryMode.DEVICE | EntryMode.NAMED_PIPE | EntryMode.SOCKET | EntryMode.CHARACTER_DEVICE))
                != 0;
    }

    @Override
    public long size() {
        return isSymbolicLink() ? stored().getSymlinkTarget().length() : EntryContent.size(entry);
    }

    @Override
    public Object fileKey() {
        return stored().getInode();
    }
}
