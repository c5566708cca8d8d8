package dev.kelpfs.storage;

/** The result of deleting a volume. */
public sealed interface DeleteVolumeResult {
    record Deleted() implements DeleteVolumeResult {}

    record NotFound() implements DeleteVolumeResult {}

    /** The volume was to be deleted only if empty, but it contains files. */
    record NotEmpty(long liveFiles) implements DeleteVolumeResult {}
}
