package dev.kelpfs.mount.tree;

import org.jspecify.annotations.Nullable;

/**
 * A directory entry. A file's first link is embedded in its {@link Inode}. Access is guarded by the {@link InodeTable}.
 */
abstract sealed class Link permits Inode, Link.Extra {
    /** The parent directory, or null if this link has been removed. */
    @Nullable
    Inode parent;
    /** The next link in the same hash bucket. */
    @Nullable
    Link nextByName;
    /**
     * Packed data that ends with the name; see {@link PackedNode}. Never mutated, only replaced while holding the
     * monitor.
     */
    volatile byte[] packed;

    Link(@Nullable Inode parent, byte[] packed) {
        this.parent = parent;
        this.packed = packed;
    }

    abstract Inode node();

    String name() {
        return PackedNode.nameText(packed);
    }

    synchronized void rename(byte[] name) {
        packed = PackedNode.renamed(packed, name);
    }

    /** An additional hard link to a file. */
    static final class Extra extends Link {
        private final Inode node;

        Extra(Inode parent, byte[] name, Inode node) {
            super(parent, PackedNode.of(name));
            this.node = node;
        }

        @Override
        Inode node() {
            return node;
        }
    }
}
