package dev.kelpfs.client;

import dev.kelpfs.core.FileId;

/** The outcome for one file in a batch delete. */
public sealed interface DeleteOutcome {
    FileId id();

    /** The file was deleted, including all replicas and chunks. */
    record Deleted(FileId id) implements DeleteOutcome {}

    /** The file did not exist. */
    record Missing(FileId id) implements DeleteOutcome {}

    /** The file or one of its replicas may still exist. The delete is safe to retry. */
    record Failed(FileId id, String reason) implements DeleteOutcome {}
}
