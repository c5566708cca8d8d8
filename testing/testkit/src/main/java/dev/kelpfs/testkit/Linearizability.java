package dev.kelpfs.testkit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks whether concurrent calls have a sequential order that explains their results, in which each call takes effect
 * between its invocation and its response. It sweeps over the responses, and keeps every state that some order of the
 * calls so far can reach. Source: Lowe, Testing for Linearizability, 2017, just-in-time linearization.
 *
 * @param <S> the state of the sequential model, an immutable value
 */
public final class Linearizability<S> {
    /** The response time of a call that may still take effect at any later time. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_CANDIDATES = 1_000_000;
    private static final int REPORTED_CALLS = 30;

    /**
     * A recorded call. All times come from one strictly increasing counter.
     *
     * @param <S> the state of the model
     * @param description the request and its result, for the report
     * @param invoked when it was invoked
     * @param returned the last time at which it can have taken effect
     * @param isCertain false if it may have had no effect, such as a write that timed out
     * @param step returns the state after the call, or empty if the call cannot have its result in the given state
     */
    public record Call<S>(
            String description, long invoked, long returned, boolean isCertain, Function<S, Optional<S>> step) {
        @Override
        public String toString() {
            return "[" + invoked + ", " + (returned == NEVER ? "never" : returned) + "] " + description;
        }
    }

    /** A reachable state, and the calls in progress that have taken effect in it. */
    private record Candidate<S>(S state, BitSet applied) {
        Candidate<S> with(S next, int call, boolean isApplied) {
            BitSet changed = (BitSet) applied.clone();
            changed.set(call, isApplied);
            return new Candidate<>(next, changed);
        }
    }

    private final List<Call<S>> calls;
    private final BitSet open = new BitSet();
    private final BitSet uncertain = new BitSet();

    private Linearizability(List<Call<S>> history) {
        calls = history.stream().sorted(Comparator.comparingLong(Call::invoked)).toList();
        for (int i = 0; i < calls.size(); i++) uncertain.set(i, !calls.get(i).isCertain);
    }

    /**
     * Checks a history.
     *
     * @return a report on the first response that no order explains, or empty if the history is linearizable
     * @throws IllegalStateException if too many calls overlap to decide
     */
    public static <S> Optional<String> violation(S initial, List<Call<S>> history) {
        return new Linearizability<>(history).sweep(initial);
    }

    private Optional<String> sweep(S initial) {
        List<Integer> byResponse = IntStream.range(0, calls.size())
                .filter(i -> calls.get(i).returned != NEVER)
                .boxed()
                .sorted(Comparator.comparingLong(i -> calls.get(i).returned))
                .toList();
        Set<Candidate<S>> candidates = Set.of(new Candidate<>(initial, new BitSet()));
        int invoked = 0;
        for (int ending : byResponse) {
            while (invoked < calls.size() && calls.get(invoked).invoked < calls.get(ending).returned)
                open.set(invoked++);
            Set<Candidate<S>> next = end(ending, candidates);
            if (next.isEmpty()) return Optional.of(report(ending, invoked, candidates));
            candidates = next;
            open.clear(ending);
        }
        return Optional.empty();
    }

    /** Applies open calls in every order, up to the one that ends. */
    private Set<Candidate<S>> end(int ending, Set<Candidate<S>> candidates) {
        Set<Candidate<S>> ended = new LinkedHashSet<>();
        Map<Candidate<S>, List<BitSet>> visited = new HashMap<>();
        Deque<Candidate<S>> queue = new ArrayDeque<>(candidates);
        while (!queue.isEmpty()) {
            if (queue.size() > MAX_CANDIDATES)
                throw new IllegalStateException(open.cardinality() + " calls overlap; record fewer per history");
            Candidate<S> candidate = queue.remove();
            if (!visit(candidate, visited)) continue;
            boolean isApplied = candidate.applied.get(ending);
            if (isApplied || uncertain.get(ending)) ended.add(candidate.with(candidate.state, ending, false));
            if (isApplied) continue;
            open.stream()
                    .filter(call -> !candidate.applied.get(call))
                    .forEach(call -> calls.get(call)
                            .step
                            .apply(candidate.state)
                            .ifPresent(state -> queue.add(candidate.with(state, call, true))));
        }
        return ended;
    }

    /** Returns false if a visited candidate is the same, except that it has more uncertain calls left to apply. */
    private boolean visit(Candidate<S> candidate, Map<Candidate<S>, List<BitSet>> visited) {
        BitSet certain = (BitSet) candidate.applied.clone();
        certain.andNot(uncertain);
        List<BitSet> similar =
                visited.computeIfAbsent(new Candidate<>(candidate.state, certain), _ -> new ArrayList<>());
        for (BitSet other : similar) {
            if (other.stream().allMatch(candidate.applied::get)) return false;
        }
        return similar.add(candidate.applied);
    }

    private String report(int ending, int invoked, Set<Candidate<S>> candidates) {
        return "not linearizable: " + calls.get(ending) + "\npossible states: "
                + candidates.stream()
                        .map(Candidate::state)
                        .distinct()
                        .limit(REPORTED_CALLS)
                        .toList()
                + IntStream.range(0, invoked)
                        .filter(i -> open.get(i) || i >= Math.min(ending, invoked - REPORTED_CALLS))
                        .mapToObj(i -> "\n" + calls.get(i))
                        .collect(Collectors.joining());
    }
}
