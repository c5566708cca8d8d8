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
     * Distributes chunks so that per-server counts differ by at most one, while moving as few chunks as possible.
     *
     * @param owners the current server of each chunk; some may not be in {@code servers}
     * @return the new server of each chunk
     */
    static List<String> even(List<String> owners, List<String> servers) {
        Map<String, Integer> count = new HashMap<>();
        owners.forEach(owner -> count.merge(owner, 1, Integer::sum));
        // If the chunks do not divide evenly, the servers that already have the most keep one extra.
        List<String> fullestFirst = servers.stream()
                .sorted(Comparator.comparingInt((String server) -> -count.getOrDefault(server, 0))
                        .thenComparing(server -> server))
                .toList();
        Map<String, Integer> slots = new HashMap<>();
        for (int i = 0; i < fullestFirst.size(); i++) {
            slots.put(
                    fullestFirst.get(i), owners.size() / servers.size() + (i < owners.size() % servers.size() ? 1 : 0));
        }
        List<String> assigned = new ArrayList<>();
        for (String owner : owners) assigned.add(takeSlot(slots, owner) ? owner : "");
        for (int i = 0; i < assigned.size(); i++) {
            if (!assigned.get(i).isEmpty()) continue;
            assigned.set(
                    i,
                    fullestFirst.stream()
                            .filter(server -> takeSlot(slots, server))
                            .findFirst()
                            .orElseThrow());
        }
        return assigned;
    }

    private static boolean takeSlot(Map<String, Integer> slots, String server) {
        int left = slots.getOrDefault(server, 0);
        if (left > 0) slots.put(server, left - 1);
        return left > 0;
    }

    /** Assigns chunks to servers round-robin. */
    static List<String> roundRobin(int chunks, List<String> servers) {
        List<String> assigned = new ArrayList<>();
        for (int i = 0; i < chunks; i++) assigned.add(servers.get(i % servers.size()));
        return assigned;
    }
}
