package dev.kelpfs.storage.files;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.VolumeId;
import java.util.Optional;

/**
 * The base name of a volume's files: {@code 7} in the default collection, otherwise for example {@code pictures_7}.
 *
 * <p>Source: docs/protocol/disk-format.md, Volume files.
 */
public record VolumeName(CollectionName collection, VolumeId id) {
    /**
     * Parses a base name, or returns empty if it is invalid. Collection names may contain underscores, so the id starts
     * after the last underscore.
     */
    public static Optional<VolumeName> parse(String base) {
        int underscore = base.lastIndexOf('_');
        try {
            String digits = underscore > 0 ? base.substring(underscore + 1) : base;
            VolumeId id = VolumeId.parse(digits);
            if (!id.toString().equals(digits)) return Optional.empty();
            CollectionName collection =
                    underscore > 0 ? new CollectionName(base.substring(0, underscore)) : CollectionName.DEFAULT;
            return Optional.of(new VolumeName(collection, id));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return collection.isDefault() ? id.toString() : collection + "_" + id;
    }
}
