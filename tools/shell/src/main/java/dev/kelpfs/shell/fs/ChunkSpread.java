package dev.kelpfs.shell.fs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Assigns each chunk of a file to a server. Has no side effects. */
final class ChunkSpread {
    private ChunkSpread() {}

    /**
     * Distributes chunks evenly, to within one, while moving as few as possible.
     *
     * @param owners the current server of each chunk; some may not be in {@code servers}
     * @return the new server of each chunk
     */
    static List<String> even(List<String> owners, List<String> servers) {
        Map<String, Integer> count = new HashMap<>();
        owners.forEach(owner -> count.merge(owner, 1, Integer::sum));
        // The fullest servers keep the remainder.
        List<String> fullestFirst = servers.stream()
                .sorted(Comparator.comparingInt((String server) -> -count.getOrDefault(server, 0)).thenComparing(server -> server))
                .toList();
        Map<String, Integer> room = new HashMap<>();
        for (int i = 0; i < fullestFirst.size(); i++) {
            room.put(fullestFirst.get(i), owners.size() / servers.size() + (i < owners.size() % servers.size() ? 1 : 0));
        }
        List<String> wanted = new ArrayList<>();
        for (String owner : owners) wanted.add(takeRoom(room, owner) ? owner : "");
        for (int i = 0; i < wanted.size(); i++) {
            if (!wanted.get(i).isEmpty()) continue;
            wanted.set(i, fullestFirst.stream().filter(server -> takeRoom(room, server)).findFirst().orElseThrow());
        }
        return wanted;
    }

    private static boolean takeRoom(Map<String, Integer> room, String server) {
        int left = room.getOrDefault(server, 0);
        if (left > 0) room.put(server, left - 1);
        return left > 0;
    }

    /** Assigns chunks to servers round-robin. */
    static List<String> inTurns(int chunks, List<String> servers) {
        List<String> wanted = new ArrayList<>();
        for (int i = 0; i < chunks; i++) wanted.add(servers.get(i % servers.size()));
        return wanted;
    }
}
