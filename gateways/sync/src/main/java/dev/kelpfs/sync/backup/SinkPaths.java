package dev.kelpfs.sync.backup;

import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Maps files to their paths in a sink. Immutable.
 *
 * @param isExcluded tests whether a relative path is excluded from the backup
 * @param zone if present, files are stored under a directory named for the date of their last change in this time zone,
 *     such as {@code 2026-12-20}, and are never deleted
 */
record SinkPaths(Predicate<String> isExcluded, Optional<ZoneId> zone) {
    /** Returns a file's path in the sink, or empty if it is not backed up. */
    Optional<String> of(String relativePath, Entry entry) {
        if (isExcluded.test(relativePath)) return Optional.empty();
        for (String part : relativePath.split("/", -1)) {
            if (List.of("", ".", "..").contains(part))
                throw new IllegalArgumentException("invalid backup path: \"" + relativePath + "\"");
        }
        if (zone.isEmpty()) return Optional.of(relativePath);
        // In date-partitioned backups, a directory is created only when a file is stored in it.
        if (entry.getIsDirectory()) return Optional.empty();
        return Optional.of(Instant.ofEpochSecond(entry.getAttributes().getMtime())
                        .atZone(zone.get())
                        .toLocalDate() + "/" + relativePath);
    }

    boolean areDated() {
        return zone.isPresent();
    }
}
