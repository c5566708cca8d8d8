package dev.kelpfs.mount.filer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.VisibleChunks;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.EntryModificationOrBuilder;
import java.util.List;

/** Converts filer entries to kernel attributes. Immutable. */
public record AttributeMapping(IdMap users, IdMap groups) {
    /** Prefix under which extended attributes are stored in an entry. */
    public static final String EXTENDED = "xattr-";

    private static final int BLOCK_BYTES = 512;

    public FileAttributes of(Entry entry) {
        FuseAttributes from = entry.getAttributes();
        int mode = FileModes.ofEntry(from.getFileMode());
        boolean isDirectory = (mode & FileModes.TYPE) == FileModes.DIRECTORY;
        boolean isSymlink = (mode & FileModes.TYPE) == FileModes.SYMLINK;
        long size = isDirectory ? 0 : isSymlink ? from.getSymlinkTargetBytes().size() : EntryContent.size(entry);
        long modified = EpochNanos.of(from.getMtime(), from.getMtimeNs());
        return new FileAttributes(
                inode(entry),
                mode,
                isDirectory ? 2 : Math.max(1, entry.getHardLinkCounter()),
                users.toLocal(from.getUid()),
                groups.toLocal(from.getGid()),
                size,
                isSymlink ? 0 : blocks(entry, size),
                from.getRdev(),
                from.getAtime() == 0 ? modified : EpochNanos.of(from.getAtime(), from.getAtimeNs()),
                modified,
                from.getCtime() == 0 ? modified : EpochNanos.of(from.getCtime(), from.getCtimeNs()),
                entry.getExtendedMap().keySet().stream().noneMatch(key -> key.startsWith(EXTENDED)));
    }

    /**
     * Returns the attributes with an uncommitted change applied.
     *
     * @param size the file size after the change, in bytes
     */
    public FileAttributes changed(FileAttributes before, EntryModificationOrBuilder change, long size) {
        return new FileAttributes(
                before.inode(),
                change.hasFileMode() ? FileModes.ofEntry(change.getFileMode()) : before.mode(),
                before.links(),
                change.hasUid() ? users.toLocal(change.getUid()) : before.uid(),
                change.hasGid() ? groups.toLocal(change.getGid()) : before.gid(),
                size,
                Math.max(before.blocks(), 0),
                before.device(),
                change.hasAccessedNs() ? change.getAccessedNs() : before.accessedNs(),
                change.hasModifiedNs() ? change.getModifiedNs() : before.modifiedNs(),
                change.hasChangedNs() ? change.getChangedNs() : before.changedNs(),
                before.hasNoXattrs());
    }

    /** Returns the inode number. Entries written by old filers have none, so one is derived from the name. */
    public static long inode(Entry entry) {
        long inode = entry.getAttributes().getInode();
        if (inode != 0) return inode;
        long hash = 1;
        for (byte each : entry.getName().getBytes(UTF_8)) hash = hash * 31 + each;
        return hash * 31 + entry.getAttributes().getCrtime();
    }

    /** Returns the number of blocks of stored data; holes take no space. */
    private static long blocks(Entry entry, long size) {
        List<FileChunk> chunks = entry.getChunksList();
        long bytes = entry.getContent().size();
        if (chunks.size() == 1 || chunks.stream().anyMatch(FileChunk::getIsChunkManifest)) {
            for (FileChunk chunk : chunks) bytes += chunk.getSize();
        } else if (!chunks.isEmpty()) {
            for (VisibleChunks.Extent extent : VisibleChunks.of(chunks)) bytes += extent.length();
        }
        return (Math.min(size, bytes) + BLOCK_BYTES - 1) / BLOCK_BYTES;
    }
}
