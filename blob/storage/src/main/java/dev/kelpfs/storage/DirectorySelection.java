package dev.kelpfs.storage;

import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.storage.files.VolumeName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The directory chosen for a new volume, or the reason the volume cannot be created. */
sealed interface DirectorySelection {
    record Selected(DataDirectory directory) implements DirectorySelection {}

    /** Files with this volume id already exist. The reason is human-readable. */
    record Conflict(String reason) implements DirectorySelection {}

    /** No directory has space for the volume. The detail gives the reason for each directory. */
    record None(String detail) implements DirectorySelection {}

    static DirectorySelection of(
            List<DataDirectory> directories, NewVolume request, long sizeLimitBytes, boolean preallocating)
            throws IOException {
        VolumeName name = request.name();
        List<DataDirectory> holders = new ArrayList<>();
        for (DataDirectory directory : directories) {
            Optional<String> taken = directory.conflictReason(name);
            if (taken.isPresent()) return new Conflict(taken.get());
            if (directory.find(name.id()).contains(name)) holders.add(directory);
        }
        if (holders.size() > 1)
            return new Conflict(
                    "multiple directories contain files of volume " + name + "; mount it or move the files elsewhere");
        List<String> reasons = new ArrayList<>();
        return (holders.isEmpty() ? directories : holders)
                .stream()
                        .filter(directory -> {
                            Optional<String> rejection =
                                    rejectionReason(directory, request.diskType(), 0, sizeLimitBytes, preallocating);
                            rejection.ifPresent(
                                    reason -> reasons.add(directory.options().path() + reason));
                            return rejection.isEmpty();
                        })
                        .min(Comparator.comparing((DataDirectory directory) ->
                                        directory.fault().isPresent())
                                .thenComparingInt(
                                        directory -> directory.volumes().size()))
                        .<DirectorySelection>map(Selected::new)
                        .orElseGet(() -> new None(String.join("; ", reasons)));
    }

    /**
     * Returns why a directory cannot take a new volume, or empty if it can.
     *
     * @param removedVolumes number of volumes being removed to make space for the new one
     */
    static Optional<String> rejectionReason(
            DataDirectory directory, DiskType type, int removedVolumes, long sizeLimitBytes, boolean preallocating) {
        DataDirectoryOptions options = directory.options();
        if (!options.diskType().equals(type)) {
            return Optional.of(
                    " has disk type " + options.diskType().readable() + ", but " + type.readable() + " was requested");
        }
        Optional<DiskFault> failure = directory.failure();
        if (failure.isPresent())
            return Optional.of(" is out of service: " + failure.get().description());
        if (directory.isLow()) {
            return Optional.of(
                    " fell below its minimum free space of " + options.minFreeSpace() + " or what a vacuum needs");
        }
        int mounted = directory.volumes().size();
        if (mounted - removedVolumes < directory.effectiveMaxVolumes(sizeLimitBytes, preallocating))
            return Optional.empty();
        return Optional.of(" is at its limit of " + mounted + " volumes");
    }
}
