package dev.kelpfs.namespace;

import dev.kelpfs.namespace.changelog.Origin;

/**
 * Options for deleting an entry.
 *
 * @param recursive whether directories are deleted with their contents; otherwise they must be empty
 * @param deletesData whether file data is deleted too; otherwise it remains on the volume servers
 */
public record DeleteOptions(Precondition precondition, boolean recursive, boolean deletesData, Origin origin) {
    /** Deletes a file with its data, or an empty directory. */
    public static final DeleteOptions DEFAULT = new DeleteOptions(Precondition.NONE, false, true, Origin.LOCAL);

    public DeleteOptions onlyIf(Precondition holds) {
        return new DeleteOptions(precondition.and(holds), recursive, deletesData, origin);
    }

    public DeleteOptions recursively() {
        return new DeleteOptions(precondition, true, deletesData, origin);
    }

    public DeleteOptions keepingData() {
        return new DeleteOptions(precondition, recursive, false, origin);
    }

    public DeleteOptions from(Origin other) {
        return new DeleteOptions(precondition, recursive, deletesData, other);
    }
}
