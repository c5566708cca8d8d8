package dev.kelpfs.mount.tree;

import dev.kelpfs.mount.kernel.FileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * A node log record, which lets a restarted mount process restore a node that the kernel still references.
 *
 * @param parent the parent directory's ID; 0 if the node was dropped
 * @param attributes only the inode number, mode and owner are significant
 */
public record KnownNode(long id, long parent, String name, FileAttributes attributes) {
    static KnownNode dropped(long id) {
        return new KnownNode(id, 0, "", new FileAttributes(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false));
    }

    public boolean hasSameLocation(@Nullable KnownNode other) {
        return other != null && other.parent == parent && other.name.equals(name);
    }
}
