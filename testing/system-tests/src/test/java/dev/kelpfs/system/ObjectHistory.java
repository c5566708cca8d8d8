package dev.kelpfs.system;

import dev.kelpfs.testkit.Linearizability;
import dev.kelpfs.testkit.Linearizability.Call;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The requests of concurrent clients to objects. Each object is modeled as a register that holds its content, and is
 * checked separately, because linearizability is compositional. Thread-safe.
 */
final class ObjectHistory {
    /** The content of an object that does not exist. */
    static final String ABSENT = "absent";

    enum Outcome {
        APPLIED,
        CONDITION_FAILED,
        /** The request failed or timed out, and may take effect at any later time. */
        UNKNOWN
    }

    private final AtomicLong time = new AtomicLong();
    private final Map<String, Queue<Call<String>>> calls = new ConcurrentHashMap<>();

    /** A request in flight. One that is never ended is taken to have had no effect. */
    final class Request {
        private final String key;
        private final String description;
        private final long invoked = time.incrementAndGet();

        private Request(String key, String description) {
            this.key = key;
            this.description = description;
        }

        void read(String content) {
            observed(content, content::equals);
        }

        /** Ends a request that changed nothing, and whose result is possible only for some contents. */
        void observed(String result, Predicate<String> isPossible) {
            end(result, true, state -> Optional.of(state).filter(isPossible));
        }

        void wrote(String content, Predicate<String> condition, Outcome outcome) {
            String result = content + " " + outcome;
            if (outcome == Outcome.CONDITION_FAILED) observed(result, condition.negate());
            else
                end(
                        result,
                        outcome == Outcome.APPLIED,
                        state -> Optional.of(state).filter(condition).map(_ -> content));
        }

        private void end(String result, boolean isCertain, Function<String, Optional<String>> step) {
            long returned = isCertain ? time.incrementAndGet() : Linearizability.NEVER;
            calls.computeIfAbsent(key, _ -> new ConcurrentLinkedQueue<>())
                    .add(new Call<>(description + ": " + result, invoked, returned, isCertain, step));
        }
    }

    /** Call this before sending the request. */
    Request begin(String key, String description) {
        return new Request(key, description);
    }

    /** Returns a report for each object whose history is not linearizable. */
    List<String> violations() {
        return calls.values().stream()
                .flatMap(history -> Linearizability.violation(ABSENT, List.copyOf(history)).stream())
                .toList();
    }

    @Override
    public String toString() {
        List<Call<String>> all = calls.values().stream().flatMap(Queue::stream).toList();
        return all.size() + " requests to " + calls.size() + " objects, "
                + all.stream().filter(call -> !call.isCertain()).count() + " with an unknown outcome";
    }
}
