package dev.kelpfs.namespace;

import dev.kelpfs.namespace.changelog.Origin;

/**
 * Options for a rename.
 *
 * @param replaces whether to replace a file or empty directory at the new path; if false, the rename is rejected
 * @param createsParents whether to create missing parents of the new path; if false, its parent must exist
 * @param target a precondition on the entry at the new path
 */
public record RenameOptions(boolean replaces, boolean createsParents, Precondition target, Origin origin) {
    public static final RenameOptions DEFAULT = new RenameOptions(true, true, Precondition.NONE, Origin.LOCAL);

    public RenameOptions from(Origin other) {
        return new RenameOptions(replaces, createsParents, target, other);
    }
}
