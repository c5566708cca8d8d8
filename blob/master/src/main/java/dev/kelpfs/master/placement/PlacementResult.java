package dev.kelpfs.master.placement;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The result of choosing servers for a volume's replicas. */
public sealed interface PlacementResult {
    /** One server per replica, starting with the main replica. */
    record Chosen(List<CandidateNode> servers) implements PlacementResult {
        public Chosen {
            servers = List.copyOf(servers);
        }
    }

    /** The known servers could not satisfy the constraints even if they were empty. */
    record Impossible(String reason) implements PlacementResult {}

    /** The known servers could satisfy the constraints, but too few have a free slot. */
    record NoSlots(String reason) implements PlacementResult {}

    /** There are enough free slots, but some are on servers that are currently unresponsive. */
    record Unavailable(String reason) implements PlacementResult {
        private static final int MAX_LISTED_REASONS = 3;

        /**
         * Combines per-server reasons into one result.
         *
         * @param reasons one reason per server
         */
        public static Unavailable ofServers(Collection<String> reasons) {
            String listed = reasons.stream().limit(MAX_LISTED_REASONS).collect(Collectors.joining("; "));
            int more = reasons.size() - MAX_LISTED_REASONS;
            return new Unavailable(more > 0 ? listed + "; and " + more + " more servers" : listed);
        }
    }
}
