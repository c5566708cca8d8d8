package dev.kelpfs.volume.location;

import dev.kelpfs.core.VolumeId;

/** Looks up the location of a volume. May block. */
@FunctionalInterface
public interface LocationSource {
    LocationResult lookup(VolumeId volume);
}
