package dev.kelpfs.client;

import dev.kelpfs.core.FileId;

/**
 * Listener for the file ids that an upload uses, so that the caller can record each id before data is stored under it.
 */
@FunctionalInterface
public interface AssignedIds {
    /**
     * Called before data is sent under the id. If the volume server fails or is slow, this method is called again with a
     * new id, possibly on another thread and after the upload has returned. Nothing is stored under such a late id.
     */
    void assigned(FileId id) throws KelpException;
}
