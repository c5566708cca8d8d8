package dev.kelpfs.iceberg.table;

import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableLocations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.TableProperties;

/**
 * The directories that hold the files of a table or view. A table keeps all that it has ever had, because old snapshots
 * reference them.
 *
 * @param all their keys
 * @param chosen those that are new and that the client has chosen, so they may overlap another table's
 */
record Placement(List<String> all, List<String> chosen) {
    private static final List<String> PROPERTIES = List.of(
            TableProperties.WRITE_DATA_LOCATION,
            TableProperties.WRITE_METADATA_LOCATION,
            "write.object-storage.path",
            "write.folder-storage.path");

    /** Keeps the session policy that lists them within the size of a session token. */
    private static final int MAX_TOTAL_LENGTH = 1200;

    /** Returns the URLs of the directories that metadata names. */
    static List<String> urls(String location, Map<String, String> properties) {
        return Stream.concat(Stream.of(location), PROPERTIES.stream().map(properties::get))
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Computes the placement after a change.
     *
     * @param trusted the URLs that need no checks, because the table already has them or the catalog has generated them
     * @param wanted the URLs in the new metadata
     */
    static Placement of(String bucket, Optional<TableEntry> base, List<String> trusted, List<String> wanted) {
        List<String> all = new ArrayList<>();
        Stream<String> known =
                base.stream().flatMap(entry -> entry.locations().stream()).map(key -> TableLocations.url(bucket, key));
        Stream.concat(known, trusted.stream())
                .flatMap(url -> TableLocations.directoryOf(bucket, url).stream())
                .forEach(key -> {
                    if (!TableLocations.isWithin(key, all)) all.add(key);
                });
        List<String> chosen = new ArrayList<>();
        for (String url : wanted) {
            if (trusted.contains(url)) continue;
            String key = TableLocations.requireDirectory(bucket, url);
            if (TableLocations.isWithin(key, all)) continue;
            all.add(key);
            chosen.add(key);
        }
        if (!chosen.isEmpty()
                && all.stream().mapToInt(key -> key.length() + bucket.length()).sum() > MAX_TOTAL_LENGTH) {
            throw Reason.INVALID.failure("The present and past locations of a table are limited to " + MAX_TOTAL_LENGTH
                    + " characters, got " + all);
        }
        return new Placement(List.copyOf(all), List.copyOf(chosen));
    }

    /** Returns the key of a file, or empty if it is outside these directories. */
    Optional<String> keyOf(String bucket, String url) {
        return TableLocations.keyOf(bucket, url).filter(key -> TableLocations.isWithin(key, all));
    }

    /** Like {@link #keyOf}, but rejects a file outside these directories. */
    String requireKey(String bucket, String url) {
        return keyOf(bucket, url)
                .orElseThrow(() -> Reason.INVALID.failure("Invalid location " + url + ": expected a file below "
                        + all.stream()
                                .map(key -> TableLocations.url(bucket, key))
                                .collect(Collectors.joining(" or "))));
    }
}
