package dev.kelpfs.storage;

import dev.kelpfs.storage.volume.Volume;

/** The result of mounting a volume from its files on disk. */
public sealed interface MountResult {
    record Mounted(Volume volume) implements MountResult {}

    record AlreadyMounted(Volume volume) implements MountResult {}

    /** No directory has files for this volume. */
    record NotFound() implements MountResult {}

    /** The files exist but cannot be served because of their format or state. */
    record Rejected(String reason) implements MountResult {}
}
