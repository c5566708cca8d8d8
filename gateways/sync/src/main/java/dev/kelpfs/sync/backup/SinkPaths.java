package dev.kelpfs.sync.backup;

import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The path of a file at a sink. Pure.
 *
 * @param isExcluded tells for a relative path that the file is not backed up
 * @param zone if present, files go below a directory with the day of their last change in this time zone, as in {@code 2026-12-20}, and
 *     are never deleted
 */
record SinkPaths(Predicate<String> isExcluded, Optional<ZoneId> zone) {
    /** @return empty for a file that is not backed up */
    Optional<String> of(String relativePath, Entry entry) {
        if (isExcluded.test(relativePath)) return Optional.empty();
        for (String part : relativePath.split("/", -1)) {
            if (List.of("", ".", "..").contains(part)) throw new IllegalArgumentException("invalid backup path: \"" + relativePath + "\"");
        }
        if (zone.isEmpty()) return Optional.of(relativePath);
        // The directories of a day are created by the files in them.
        if (entry.getIsDirectory()) return Optional.empty();
        return Optional.of(Instant.ofEpochSecond(entry.getAttributes().getMtime()).atZone(zone.get()).toLocalDate() + "/" + relativePath);
    }

    boolean areDated() {
        return zone.isPresent();
    }
}
