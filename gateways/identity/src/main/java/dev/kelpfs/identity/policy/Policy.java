package dev.kelpfs.identity.policy;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A policy document. Immutable; deciding is a pure function. */
public final class Policy {
    private static final Set<String> VERSIONS = Set.of("", "2012-10-17", "2008-10-17");
    private static final Set<String> MEMBERS = Set.of("Version", "Id", "Statement");

    /** Denies everything; stands for a document that is not understood, because that may deny something. */
    public static final Policy REFUSING = ofIdentity(
            "{\"Statement\": {\"Effect\": \"Deny\", \"Action\": \"*\", \"Resource\": \"*\"}}");

    private final String name;
    private final List<Statement> statements;

    private Policy(String name, List<Statement> statements) {
        this.name = name;
        this.statements = List.copyOf(statements);
    }

    List<Statement> statements() {
        return statements;
    }

    /** Whether it has no statement, and so decides nothing. */
    public boolean isEmpty() {
        return statements.isEmpty();
    }

    /** The same policy with the name that people know it by. */
    public Policy named(String other) {
        return new Policy(other, statements);
    }

    /** The statement that decided about a request. @param policy name of its policy @param statement its place there */
    public record Reason(Decision decision, String policy, String statement) {
        @Override
        public String toString() {
            return statement + " of policy " + policy;
        }
    }

    /** What a policy belongs to, which decides about the members of its statements. */
    enum Kind { RESOURCE, IDENTITY, TRUST }

    /** The decision of a policy about a request. */
    public enum Decision {
        ALLOW,
        /** Takes precedence over every allowing statement. */
        DENY,
        /** No statement applies to the request. */
        NONE
    }

    /** The policy of a resource. @throws IllegalArgumentException if this is no policy; the message says why */
    public static Policy parse(String json) {
        return parse(json, Kind.RESOURCE);
    }

    /** The policy of an identity, whose statements have no principal. @throws IllegalArgumentException as {@link #parse} does */
    public static Policy ofIdentity(String json) {
        return parse(json, Kind.IDENTITY);
    }

    /** The trust policy of a role, which says who may take it on. @throws IllegalArgumentException as {@link #parse} does */
    public static Policy ofRole(String json) {
        return parse(json, Kind.TRUST);
    }

    private static Policy parse(String json, Kind kind) {
        return read(json, kind, problem -> {
            throw new IllegalArgumentException(problem);
        });
    }

    /**
     * The policy of a resource that is stored already, perhaps by a program that did not look at all of it. A statement with a member
     * that no policy has does not allow anything, because the member may have been meant as a condition; what it denies stays denied.
     * A document that is no policy denies everything.
     *
     * @param problems is told what is not understood
     */
    public static Policy stored(String json, Consumer<String> problems) {
        return stored(json, Kind.RESOURCE, problems);
    }

    /** The same for the policy of an identity. */
    public static Policy storedOfIdentity(String json, Consumer<String> problems) {
        return stored(json, Kind.IDENTITY, problems);
    }

    /** The same for the trust policy of a role. */
    public static Policy storedOfRole(String json, Consumer<String> problems) {
        return stored(json, Kind.TRUST, problems);
    }

    private static Policy stored(String json, Kind kind, Consumer<String> problems) {
        try {
            return read(json, kind, problem -> problems.accept(problem + "; ignoring the affected Allow statements"));
        } catch (IllegalArgumentException wrong) {
            problems.accept(wrong.getMessage() + "; denying all requests");
            return REFUSING;
        }
    }

    /** @param unknown is told of members that no policy has */
    private static Policy read(String json, Kind kind, Consumer<String> unknown) {
        Struct document = JsonValues.parse(json);
        boolean isKnown = JsonValues.hasOnly(document, MEMBERS, unknown);
        String version = document.getFieldsOrDefault("Version", Value.getDefaultInstance()).getStringValue();
        if (!VERSIONS.contains(version)) throw new IllegalArgumentException("Version must be 2012-10-17, got \"" + version + "\"");
        Value statements = document.getFieldsMap().get("Statement");
        if (statements == null) throw new IllegalArgumentException("Statement is missing");
        List<Value> all = JsonValues.list(statements);
        if (all.isEmpty()) throw new IllegalArgumentException("Statement is empty");
        List<Statement> read = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) Statement.of(all.get(i), i + 1, kind, unknown).ifPresent(read::add);
        Policy policy = new Policy("", read);
        return isKnown ? policy : policy.onlyDenials();
    }

    /** The same policy without the statements that allow something. */
    public Policy onlyDenials() {
        return new Policy(name, statements.stream().filter(statement -> !statement.allows()).toList());
    }

    /** The statement that decides about a request, a denying one before others; empty if none is about it. */
    public Optional<Reason> explain(PolicyRequest request) {
        return statements.stream().filter(statement -> statement.isAbout(request)).min(Comparator.comparing(Statement::allows))
                .map(statement -> new Reason(statement.allows() ? Decision.ALLOW : Decision.DENY, name, statement.name()));
    }

    /** Whether a statement allows this action for some resource. It may have conditions, and others may deny it. */
    public boolean allowsSomewhere(String action) {
        String name = action.toLowerCase(Locale.ROOT);
        return statements.stream().anyMatch(statement -> statement.allows() && statement.actions().contain(name));
    }

    public Decision decide(PolicyRequest request) {
        Decision decision = Decision.NONE;
        for (Statement statement : statements) {
            if (!statement.isAbout(request)) continue;
            if (!statement.allows()) return Decision.DENY;
            decision = Decision.ALLOW;
        }
        return decision;
    }

    /** The same policy without the statements that allow something without a condition on one of these keys. @param keys in lower case */
    public Policy onlyWithConditionOn(Set<String> keys) {
        return new Policy(name, statements.stream().filter(statement -> !statement.allows()
                || statement.conditions().stream().map(Condition::key).anyMatch(keys::contains)).toList());
    }

    /** Whether it allows anything to everybody without a condition that names the callers. */
    public boolean isPublic() {
        return statements.stream().anyMatch(Statement::isForEverybody);
    }

    /** The keys of all conditions, in lower case. */
    public Set<String> conditionKeys() {
        return statements.stream().flatMap(statement -> statement.conditions().stream()).map(Condition::key).collect(Collectors.toSet());
    }

    /**
     * Checks a policy before it is stored.
     *
     * @param known the actions of the service
     * @param resource ARN that every resource must begin with
     * @throws IllegalArgumentException if it covers other services or resources, allows by NotPrincipal, or has a part that can never hold:
     *     an unknown action, one that does not apply to the resources, an unknown operator, or an impossible value
     */
    public void requireAbout(KnownActions known, String resource) {
        for (Statement statement : statements) {
            // It would allow everything to whoever is not named, strangers too.
            if (statement.allows() && statement.principals().isExcluded()) {
                throw new IllegalArgumentException("NotPrincipal can only be used with Effect Deny");
            }
            for (String action : statement.actions().patterns()) known.require(action, statement, resource);
            for (String pattern : statement.resources().patterns()) {
                // A pattern may match more, because the policy is asked for this resource alone.
                boolean isInside = pattern.startsWith(resource + "/")
                        || Wildcards.matches(pattern, resource) || Wildcards.matches(pattern, resource + "/");
                if (!isInside) throw new IllegalArgumentException("resource " + pattern + " is not in " + resource);
            }
        }
        requirePossible();
    }

    /** Checks a policy before it is stored. @throws IllegalArgumentException if a condition can never hold */
    public void requirePossible() {
        for (Statement statement : statements) {
            for (Condition condition : statement.conditions()) {
                if (!condition.isKnown()) {
                    throw new IllegalArgumentException("the condition on " + condition.key() + " has an unknown operator");
                }
                if (!condition.hasPossibleValues()) {
                    throw new IllegalArgumentException("the condition on " + condition.key() + " has a value that is invalid for its operator: " + String.join(", ", condition.values()));
                }
            }
        }
    }

    /** Checks the policy of an identity before it is stored. @throws IllegalArgumentException if two statements have the same Sid */
    public void requireDistinctStatements() {
        Set<String> names = new HashSet<>();
        for (Statement statement : statements) {
            if (statement.sid().isEmpty() || names.add(statement.sid())) continue;
            throw new IllegalArgumentException("duplicate Sid " + statement.sid());
        }
    }

    /** All names of principals in it. */
    public Set<String> principals() {
        return statements.stream().flatMap(statement -> statement.principals().patterns().stream()).collect(Collectors.toSet());
    }
}
