package dev.kelpfs.storage;

import dev.kelpfs.storage.volume.Volume;

/** The result of creating a volume. */
public sealed interface AllocateResult {
    /** The volume was created durably and is mounted. */
    record Allocated(Volume volume) implements AllocateResult {}

    /** A volume with this id is already mounted. */
    record AlreadyMounted(Volume volume) implements AllocateResult {}

    /** A directory already has files for this volume id, and they cannot be opened. The reason is human-readable. */
    record Conflict(String reason) implements AllocateResult {}

    /** No directory has space for the volume. The detail gives the reason for each directory. */
    record NoSpace(String detail) implements AllocateResult {}
}
