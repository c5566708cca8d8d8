package dev.kelpfs.identity.policy;

import dev.kelpfs.core.json.JsonTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** A policy document. Immutable; evaluation has no side effects. */
public final class Policy {
    private static final Set<String> VERSIONS = Set.of("", "2012-10-17", "2008-10-17");
    private static final Set<String> MEMBERS = Set.of("Version", "Id", "Statement");

    /** Denies everything. Substituted for a document that cannot be parsed, since it may contain Deny statements. */
    public static final Policy DENY_ALL = new Policy("", List.of(Statement.DENY_ALL));

    private final String name;
    private final List<Statement> statements;

    private Policy(String name, List<Statement> statements) {
        this.name = name;
        this.statements = List.copyOf(statements);
    }

    List<Statement> statements() {
        return statements;
    }

    /** Returns whether the policy has no statements and therefore never applies. */
    public boolean isEmpty() {
        return statements.isEmpty();
    }

    /** Returns a copy of this policy with a display name. */
    public Policy named(String other) {
        return new Policy(other, statements);
    }

    /**
     * Identifies the statement that decided a request.
     *
     * @param policy the policy name
     * @param statement the statement's position in the policy
     */
    public record Reason(Decision decision, String policy, String statement) {
        @Override
        public String toString() {
            return statement + " of policy " + policy;
        }
    }

    /** The policy type, which determines the elements its statements may have. */
    enum Kind {
        RESOURCE,
        IDENTITY,
        TRUST
    }

    /** The result of evaluating a policy for a request. */
    public enum Decision {
        ALLOW,
        /** Overrides any Allow statement. */
        DENY,
        /** No statement applies to the request. */
        NONE
    }

    /**
     * Parses a resource policy.
     *
     * @throws IllegalArgumentException if the policy is invalid; the message gives the reason
     */
    public static Policy parse(String json) {
        return parse(json, Kind.RESOURCE);
    }

    /**
     * Parses an identity policy, whose statements have no principal.
     *
     * @throws IllegalArgumentException if the policy is invalid
     */
    public static Policy ofIdentity(String json) {
        return parse(json, Kind.IDENTITY);
    }

    /**
     * Parses a role's trust policy, which specifies who may assume the role.
     *
     * @throws IllegalArgumentException if the policy is invalid
     */
    public static Policy ofRole(String json) {
        return parse(json, Kind.TRUST);
    }

    private static Policy parse(String json, Kind kind) {
        return read(json, kind, problem -> {
            throw new IllegalArgumentException(problem);
        });
    }

    /**
     * Leniently parses a stored resource policy, which may have been written by software that did not fully validate
     * it. An Allow statement with an unknown element is ignored, because the element may have been meant as a
     * condition; Deny statements stay in effect. An invalid document denies everything.
     *
     * @param problems receives a message for each part that cannot be parsed
     */
    public static Policy stored(String json, Consumer<String> problems) {
        return stored(json, Kind.RESOURCE, problems);
    }

    /** Like {@link #stored(String, Consumer)}, but for an identity policy. */
    public static Policy storedForIdentity(String json, Consumer<String> problems) {
        return stored(json, Kind.IDENTITY, problems);
    }

    /** Like {@link #stored(String, Consumer)}, but for a role's trust policy. */
    public static Policy storedForRole(String json, Consumer<String> problems) {
        return stored(json, Kind.TRUST, problems);
    }

    private static Policy stored(String json, Kind kind, Consumer<String> problems) {
        try {
            return read(json, kind, problem -> problems.accept(problem + "; ignoring the affected Allow statements"));
        } catch (IllegalArgumentException e) {
            problems.accept(e.getMessage() + "; denying all requests");
            return DENY_ALL;
        }
    }

    /**
     * Parses a policy document.
     *
     * @param unknown called for each unrecognized element
     */
    private static Policy read(String json, Kind kind, Consumer<String> unknown) {
        JsonNode document = JsonTree.object(json);
        boolean isKnown = JsonValues.hasOnly(document, MEMBERS, unknown);
        String version = document.path("Version").stringValue("");
        if (!VERSIONS.contains(version))
            throw new IllegalArgumentException("Version must be 2012-10-17, got \"" + version + "\"");
        JsonNode statements = document.get("Statement");
        if (statements == null) throw new IllegalArgumentException("Statement is missing");
        List<JsonNode> all = JsonValues.list(statements);
        if (all.isEmpty()) throw new IllegalArgumentException("Statement is empty");
        List<Statement> read = new ArrayList<>();
        for (int i = 0; i < all.size(); i++)
            Statement.of(all.get(i), i + 1, kind, unknown).ifPresent(read::add);
        Policy policy = new Policy("", read);
        return isKnown ? policy : policy.onlyDenials();
    }

    /** Returns a copy of this policy without its Allow statements. */
    public Policy onlyDenials() {
        return new Policy(
                name,
                statements.stream().filter(statement -> !statement.allows()).toList());
    }

    /** Returns the statement that decides a request, preferring Deny statements, or empty if none applies. */
    public Optional<Reason> explain(PolicyRequest request) {
        return statements.stream()
                .filter(statement -> statement.appliesTo(request))
                .min(Comparator.comparing(Statement::allows))
                .map(statement ->
                        new Reason(statement.allows() ? Decision.ALLOW : Decision.DENY, name, statement.name()));
    }

    /** Returns whether any statement allows the action on some resource, ignoring conditions and Deny statements. */
    public boolean allowsOnAnyResource(String action) {
        String name = action.toLowerCase(Locale.ROOT);
        return statements.stream()
                .anyMatch(statement -> statement.allows() && statement.actions().contains(name));
    }

    public Decision decide(PolicyRequest request) {
        Decision decision = Decision.NONE;
        for (Statement statement : statements) {
            if (!statement.appliesTo(request)) continue;
            if (!statement.allows()) return Decision.DENY;
            decision = Decision.ALLOW;
        }
        return decision;
    }

    /**
     * Returns a copy of this policy without the Allow statements that lack a condition on one of the given keys.
     *
     * @param keys lowercase condition keys
     */
    public Policy onlyWithConditionOn(Set<String> keys) {
        return new Policy(
                name,
                statements.stream()
                        .filter(statement -> !statement.allows()
                                || statement.conditions().stream()
                                        .map(Condition::key)
                                        .anyMatch(keys::contains))
                        .toList());
    }

    /** Returns whether the policy allows anything to everyone without a condition that restricts the callers. */
    public boolean isPublic() {
        return statements.stream().anyMatch(Statement::isPublic);
    }

    /** Returns the lowercase keys of all conditions. */
    public Set<String> conditionKeys() {
        return statements.stream()
                .flatMap(statement -> statement.conditions().stream())
                .map(Condition::key)
                .collect(Collectors.toSet());
    }

    /**
     * Validates a resource policy before it is stored.
     *
     * @param known the service's actions
     * @param resource the ARN that every resource must start with
     * @throws IllegalArgumentException if the policy covers other services or resources, combines Allow with
     *     NotPrincipal, or contains something that can never match: an unknown action, an action that does not apply to
     *     the resources, an unknown operator or an invalid value
     */
    public void requireScopedTo(KnownActions known, String resource) {
        for (Statement statement : statements) {
            // Allow with NotPrincipal would grant access to everyone who is not listed, including anonymous callers.
            if (statement.allows() && statement.principals().isExcluded()) {
                throw new IllegalArgumentException("NotPrincipal can only be used with Effect Deny");
            }
            for (String action : statement.actions().patterns()) known.require(action, statement, resource);
            for (String pattern : statement.resources().patterns()) {
                // It is harmless if a wildcard pattern also matches other resources, because the policy is evaluated
                // only for this resource.
                boolean isInside = pattern.startsWith(resource + "/")
                        || Wildcards.matches(pattern, resource)
                        || Wildcards.matches(pattern, resource + "/");
                if (!isInside) throw new IllegalArgumentException("resource " + pattern + " is not in " + resource);
            }
        }
        requireValidConditions();
    }

    /**
     * Validates the conditions before the policy is stored.
     *
     * @throws IllegalArgumentException if a condition can never hold
     */
    public void requireValidConditions() {
        for (Statement statement : statements) {
            for (Condition condition : statement.conditions()) {
                if (!condition.isKnown()) {
                    throw new IllegalArgumentException(
                            "the condition on " + condition.key() + " has an unknown operator");
                }
                if (!condition.hasValidValues()) {
                    throw new IllegalArgumentException(
                            "the condition on " + condition.key() + " has a value that is invalid for its operator: "
                                    + String.join(", ", condition.values()));
                }
            }
        }
    }

    /**
     * Validates an identity policy before it is stored.
     *
     * @throws IllegalArgumentException if two statements have the same Sid
     */
    public void requireDistinctStatements() {
        Set<String> names = new HashSet<>();
        for (Statement statement : statements) {
            if (statement.sid().isEmpty() || names.add(statement.sid())) continue;
            throw new IllegalArgumentException("duplicate Sid " + statement.sid());
        }
    }

    /** Returns all principals named in the policy. */
    public Set<String> principals() {
        return statements.stream()
                .flatMap(statement -> statement.principals().patterns().stream())
                .collect(Collectors.toSet());
    }
}
