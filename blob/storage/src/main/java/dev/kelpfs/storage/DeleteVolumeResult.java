package dev.kelpfs.storage;

/** The result of deleting a volume. */
public sealed interface DeleteVolumeResult {
    record Deleted() implements DeleteVolumeResult {}

    record NotFound() implements DeleteVolumeResult {}

    /** The request was to delete the volume only if it is empty, and it still contains files. */
    record NotEmpty(long liveFiles) implements DeleteVolumeResult {}
}
