package dev.kelpfs.client;

import dev.kelpfs.core.FileId;

/**
 * Listener for the file ids that an upload uses, so that the caller can record each id before data is stored under it.
 */
@FunctionalInterface
public interface AssignedIds {
    /**
     * Called before data is sent under the id. If the volume server fails, the upload is retried with a new id and this
     * method is called again.
     */
    void assigned(FileId id) throws KelpException;
}
