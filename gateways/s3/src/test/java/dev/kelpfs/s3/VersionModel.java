package dev.kelpfs.s3;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Model of the versions that a bucket should contain, newest first for each key. */
final class VersionModel {
    private static final String NULL = "null";

    private final Map<String, List<Version>> versions = new HashMap<>();

    /**
     * An object version.
     *
     * @param content null for a delete marker
     */
    private record Version(String id, @Nullable String content) {}

    /**
     * Adds a version.
     *
     * @param id null for an unversioned object
     */
    void put(String key, @Nullable String id, @Nullable String content) {
        String known = id == null ? NULL : id;
        if (known.equals(NULL)) delete(key, NULL);
        of(key).addFirst(new Version(known, content));
    }

    void delete(String key, String id) {
        of(key).removeIf(version -> version.id.equals(id));
    }

    private List<Version> of(String key) {
        return versions.computeIfAbsent(key, unknown -> new ArrayList<>());
    }

    /** Returns the id of a random version. */
    Optional<String> any(String key, Random random) {
        List<Version> all = of(key);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())).id);
    }

    /** Returns the content of the latest version, or empty if the object does not exist. */
    Optional<String> latest(String key) {
        return of(key).isEmpty() ? Optional.empty() : Optional.ofNullable(of(key).getFirst().content);
    }

    /** Returns the contents by version id, excluding delete markers. */
    Map<String, String> contents(String key) {
        Map<String, String> contents = new LinkedHashMap<>();
        for (Version each : of(key)) {
            if (each.content != null) contents.put(each.id, each.content);
        }
        return contents;
    }

    /** Returns a line for each version or delete marker, with its key, its id and whether it is the latest. */
    List<String> list(List<String> keys, boolean markers) {
        List<String> lines = new ArrayList<>();
        for (String key : keys) {
            for (Version each : of(key)) {
                if (each.content == null == markers)
                    lines.add(key + " " + each.id + " " + (each == of(key).getFirst()));
            }
        }
        return lines;
    }
}
