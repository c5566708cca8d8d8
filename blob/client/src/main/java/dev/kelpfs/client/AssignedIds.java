package dev.kelpfs.client;

import dev.kelpfs.core.FileId;

/** Notified of the file ids that an upload uses, so that they can be recorded before data is stored under them. */
@FunctionalInterface
public interface AssignedIds {
    /** Called before data is sent. If the server fails, the upload continues with a new id, which is also reported. */
    void assigned(FileId id) throws KelpException;
}
