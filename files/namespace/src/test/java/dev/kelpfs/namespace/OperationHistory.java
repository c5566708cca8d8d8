package dev.kelpfs.namespace;

import dev.kelpfs.testkit.Linearizability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Concurrent operations on one directory, and their sequential model. */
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

    static boolean isLinearizable(List<Call> history) {
        return Linearizability.violation(
                        Map.of(),
                        history.stream().map(OperationHistory::modeled).toList())
                .isEmpty();
    }

    private static Linearizability.Call<Map<String, Integer>> modeled(Call call) {
        return new Linearizability.Call<>(call.toString(), call.called, call.returned, true, files -> {
            Map<String, Integer> after = new TreeMap<>(files);
            return apply(call.operation, after).equals(call.result) ? Optional.of(after) : Optional.empty();
        });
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
