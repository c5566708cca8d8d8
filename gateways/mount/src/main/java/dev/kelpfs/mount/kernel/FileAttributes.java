package dev.kelpfs.mount.kernel;

/**
 * The attributes of a file or directory, as the kernel sees them.
 *
 * @param inode the inode number visible to applications
 * @param mode the type and permissions, as in {@code stat}
 * @param links the hard link count
 * @param size the size in bytes
 * @param blocks the stored data in 512-byte units
 * @param device the device number of a device file, in the kernel's encoding
 * @param accessedNs the access time; all times are in nanoseconds since the epoch
 * @param hasNoXattrs whether the file is known to have no extended attributes
 */
public record FileAttributes(
        long inode,
        int mode,
        int links,
        int uid,
        int gid,
        long size,
        long blocks,
        int device,
        long accessedNs,
        long modifiedNs,
        long changedNs,
        boolean hasNoXattrs) {
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;

    public boolean isDirectory() {
        return (mode & TYPE) == DIRECTORY;
    }

    /** Returns a copy with a link count that has changed at the given time. */
    public FileAttributes withLinks(int count, long nowNanos) {
        return new FileAttributes(
                inode, mode, count, uid, gid, size, blocks, device, accessedNs, modifiedNs, nowNanos, hasNoXattrs);
    }

    /** Returns a copy with the given modification and change time. */
    public FileAttributes changedAt(long nanos) {
        return new FileAttributes(
                inode, mode, links, uid, gid, size, blocks, device, accessedNs, nanos, nanos, hasNoXattrs);
    }
}
