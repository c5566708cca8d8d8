package dev.kelpfs.namespace;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A linearizability checker. Searches depth-first, with memoization, for an order of concurrent operations on one
 * directory that explains their results (J. M. Wing and C. Gong, Testing and Verifying Concurrent Objects, 1993).
 */
final class OperationHistory {
    static final List<String> NAMES = List.of("a", "b", "c");

    private OperationHistory() {}

    /** Operation type. {@code LIST} is recorded as a {@code FIND} of each name. */
    enum Kind {
        CREATE,
        DELETE,
        RENAME,
        FIND,
        LIST
    }

    /**
     * An operation on one name.
     *
     * @param other the target name of a rename
     * @param value identifies a newly created file
     */
    record Operation(Kind kind, String name, String other, int value) {
        static Operation random(SplittableRandom random) {
            Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
            return new Operation(
                    kind, NAMES.get(random.nextInt(3)), NAMES.get(random.nextInt(3)), random.nextInt(1, 1000));
        }

        static Operation find(String name) {
            return new Operation(Kind.FIND, name, "", 0);
        }
    }

    /**
     * A completed operation. Timestamps come from a single strictly increasing clock.
     *
     * @param called when the operation was invoked
     * @param returned when it returned
     */
    record Call(Operation operation, String result, long called, long returned) {}

    private record SearchState(BitSet done, Map<String, Integer> files) {}

    static boolean isLinearizable(List<Call> history) {
        return isLinearizable(history, new BitSet(), Map.of(), new HashSet<>());
    }

    private static boolean isLinearizable(
            List<Call> history, BitSet done, Map<String, Integer> files, Set<SearchState> visited) {
        if (done.cardinality() == history.size()) return true;
        if (!visited.add(new SearchState((BitSet) done.clone(), files))) return false;
        // An operation can come next only if no remaining operation returned before it was invoked.
        long earliestReturn = Long.MAX_VALUE;
        for (int i = done.nextClearBit(0); i < history.size(); i = done.nextClearBit(i + 1)) {
            earliestReturn = Math.min(earliestReturn, history.get(i).returned);
        }
        for (int i = done.nextClearBit(0); i < history.size(); i = done.nextClearBit(i + 1)) {
            Call call = history.get(i);
            if (call.called > earliestReturn) continue;
            Map<String, Integer> after = new TreeMap<>(files);
            if (!apply(call.operation, after).equals(call.result)) continue;
            done.set(i);
            if (isLinearizable(history, done, after, visited)) return true;
            done.clear(i);
        }
        return false;
    }

    /** Applies the operation to the model and returns its result. */
    private static String apply(Operation operation, Map<String, Integer> files) {
        return switch (operation.kind) {
            case CREATE -> files.putIfAbsent(operation.name, operation.value) == null ? "made" : "refused";
            case DELETE -> files.remove(operation.name) != null ? "gone" : "none";
            case RENAME -> {
                Integer moved = files.remove(operation.name);
                if (moved == null) yield "refused";
                files.put(operation.other, moved);
                yield "moved";
            }
            case FIND, LIST -> files.containsKey(operation.name) ? "" + files.get(operation.name) : "none";
        };
    }
}
