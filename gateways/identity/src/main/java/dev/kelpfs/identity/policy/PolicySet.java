package dev.kelpfs.identity.policy;

import dev.kelpfs.identity.policy.Policy.Decision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The policies of one caller, evaluated together for each request. The statements that can apply to an action are
 * cached, so evaluating twenty policies costs about the same as evaluating one. Logically immutable and thread-safe.
 */
public final class PolicySet {
    public static final PolicySet NONE = new PolicySet(List.of());

    /**
     * Maximum number of cached actions. There are fewer real actions than this, but policy simulations can pass
     * arbitrary strings.
     */
    private static final int MAX_CACHED_ACTIONS = 1000;

    private final List<Policy> policies;
    private final Map<String, List<Statement>> byAction = new ConcurrentHashMap<>();

    public PolicySet(List<Policy> policies) {
        this.policies = List.copyOf(policies);
    }

    public List<Policy> all() {
        return policies;
    }

    public boolean isEmpty() {
        return policies.isEmpty();
    }

    /** Returns the combined decision; a Deny in any policy takes precedence. */
    public Decision decide(PolicyRequest request) {
        if (policies.isEmpty()) return Decision.NONE;
        for (Statement statement : statementsFor(request.action())) {
            if (statement.matchesIgnoringAction(request)) return statement.allows() ? Decision.ALLOW : Decision.DENY;
        }
        return Decision.NONE;
    }

    /**
     * Returns the statements for an action, Deny statements first, so that the first match decides.
     *
     * @param action the lowercase action
     */
    private List<Statement> statementsFor(String action) {
        List<Statement> cached = byAction.get(action);
        if (cached != null) return cached;
        List<Statement> found = new ArrayList<>();
        for (Policy policy : policies) {
            for (Statement statement : policy.statements()) {
                if (statement.actions().contains(action)) found.add(statement);
            }
        }
        found.sort(Comparator.comparing(Statement::allows));
        if (byAction.size() < MAX_CACHED_ACTIONS) byAction.put(action, found);
        return found;
    }
}
