package dev.kelpfs.mount.filer;

import java.util.HashMap;
import java.util.Map;

/** Maps local user or group IDs to different IDs on the filer. Immutable. */
public final class IdMap {
    private final Map<Integer, Integer> toFiler = new HashMap<>();
    private final Map<Integer, Integer> toLocal = new HashMap<>();

    private IdMap() {}

    /**
     * Parses an ID mapping.
     *
     * @param pairs comma-separated {@code local:filer} pairs; may be empty
     * @throws IllegalArgumentException if a pair is malformed
     */
    public static IdMap parse(String pairs) {
        IdMap map = new IdMap();
        if (pairs.isBlank()) return map;
        for (String pair : pairs.split(",")) {
            String[] sides = pair.strip().split(":");
            if (sides.length != 2)
                throw new IllegalArgumentException("expected pairs such as 1000:5000, got \"" + pair + "\"");
            int local = Integer.parseUnsignedInt(sides[0]);
            int filer = Integer.parseUnsignedInt(sides[1]);
            map.toFiler.put(local, filer);
            map.toLocal.put(filer, local);
        }
        return map;
    }

    public int toFiler(int local) {
        return toFiler.isEmpty() ? local : toFiler.getOrDefault(local, local);
    }

    public int toLocal(int filer) {
        return toLocal.isEmpty() ? filer : toLocal.getOrDefault(filer, filer);
    }
}
