package dev.kelpfs.mount.tree;

import dev.kelpfs.mount.kernel.FileAttributes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A file or directory known to the kernel. There can be millions of instances, so the layout is compact: 56 bytes, plus
 * roughly the same again for the name and attributes. Thread-safe; names are guarded by the {@link InodeTable}.
 */
public final class Inode extends Link {
    public static final long ROOT = 1;
    /**
     * Expiry times are stored in units of 2^27 ns (about 1/8 second), so that a range of several years fits in 32 bits.
     */
    private static final int VALIDITY_SHIFT = 27;

    final long id;
    /** The kernel's lookup count. This and the next two fields are guarded by the table. */
    long lookups;

    int children;

    @Nullable
    Inode nextById;

    private volatile int validUntil;

    Inode(long id, byte[] name, FileAttributes attributes) {
        super(null, PackedNode.of(name, attributes, 0));
        this.id = id;
    }

    @Override
    Inode node() {
        return this;
    }

    public long id() {
        return id;
    }

    /** Returns the last known attributes. */
    public FileAttributes attributes() {
        return PackedNode.attributes(packed);
    }

    /**
     * Sets the attributes and their expiry.
     *
     * @param untilNanos how long they may be cached, as a deadline on the mount's ticker
     */
    public void setAttributes(FileAttributes seen, long untilNanos) {
        replaceAttributes(seen);
        expire(untilNanos);
    }

    /** Updates the attributes after a local change, keeping their expiry. */
    public synchronized void replaceAttributes(FileAttributes changed) {
        replace(PackedNode.of(PackedNode.name(packed), changed, contentStamp()));
    }

    /**
     * Replaces the packed array only if its content changed, to avoid creating garbage in the rarely collected old
     * generation.
     */
    private void replace(byte[] changed) {
        if (!Arrays.equals(changed, packed)) packed = changed;
    }

    public boolean isValidAt(long nanos) {
        return validUntil - (int) (nanos >> VALIDITY_SHIFT) > 0;
    }

    /** Sets the expiry time of the cached attributes. */
    public void expire(long nanos) {
        validUntil = (int) (nanos >> VALIDITY_SHIFT);
    }

    /** Returns the fingerprint of the content that the kernel may have cached, or 0 if unknown. */
    public long contentStamp() {
        return PackedNode.stamp(packed);
    }

    public synchronized void setContentStamp(long stamp) {
        replace(PackedNode.of(PackedNode.name(packed), attributes(), stamp));
    }
}
