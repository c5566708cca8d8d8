package dev.kelpfs.identity.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * One policy statement. Immutable.
 *
 * @param number the 1-based position in the document
 * @param sid the statement ID; empty if there is none
 * @param allows true for Allow, false for Deny
 * @param actions the actions, lowercased because they are case-insensitive
 */
record Statement(
        int number,
        String sid,
        boolean allows,
        PatternList principals,
        PatternList actions,
        PatternList resources,
        List<Condition> conditions) {
    Statement {
        conditions = List.copyOf(conditions);
    }

    private static final PatternList EVERYTHING = new PatternList(List.of("*"), false);
    static final Statement DENY_ALL = new Statement(1, "", false, EVERYTHING, EVERYTHING, EVERYTHING, List.of());

    private static final Set<String> MEMBERS = Set.of(
            "Sid",
            "Effect",
            "Principal",
            "NotPrincipal",
            "Action",
            "NotAction",
            "Resource",
            "NotResource",
            "Condition");

    /**
     * Parses a statement. Returns empty for an Allow statement with an unknown element.
     *
     * @param number the 1-based position in the document
     * @param kind the policy type: identity policies have no principals, since they apply only to that identity, and
     *     trust policies have no resources
     * @param unknown called for each unknown element
     * @throws IllegalArgumentException if an element is missing or invalid
     */
    static Optional<Statement> of(JsonNode fields, int number, Policy.Kind kind, Consumer<String> unknown) {
        if (!fields.isObject()) throw new IllegalArgumentException("a statement must be a JSON object");

        // Track unknown elements: silently ignoring a misspelled Condition would make the statement apply to everyone.
        boolean isKnown = JsonValues.hasOnly(fields, MEMBERS, unknown);
        String effect = fields.path("Effect").stringValue("");
        if (!effect.equals("Allow") && !effect.equals("Deny")) {
            throw new IllegalArgumentException("Effect must be Allow or Deny, got \"" + effect + "\"");
        }
        if (kind == Policy.Kind.IDENTITY && (fields.hasNonNull("Principal") || fields.hasNonNull("NotPrincipal"))) {
            throw new IllegalArgumentException(
                    "an identity policy must not have a Principal; it applies to the identities it is attached to");
        }
        if (kind == Policy.Kind.TRUST && (fields.hasNonNull("Resource") || fields.hasNonNull("NotResource"))) {
            throw new IllegalArgumentException("a trust policy must not have a Resource; it applies to its own role");
        }
        String sid = fields.path("Sid").stringValue("");
        Statement statement = new Statement(
                number,
                sid,
                effect.equals("Allow"),
                kind == Policy.Kind.IDENTITY ? EVERYTHING : names(fields, "Principal"),
                names(fields, "Action").inLowerCase(),
                kind == Policy.Kind.TRUST ? EVERYTHING : names(fields, "Resource"),
                conditions(fields.path("Condition")));
        return isKnown || !statement.allows() ? Optional.of(statement) : Optional.empty();
    }

    /** Returns a human-readable label for this statement. */
    String name() {
        return "statement " + number + (sid.isEmpty() ? "" : " (" + sid + ")");
    }

    private static PatternList names(JsonNode fields, String name) {
        JsonNode plain = fields.get(name);
        JsonNode excluded = fields.get("Not" + name);
        if ((plain == null) == (excluded == null))
            throw new IllegalArgumentException("a statement must have exactly one of " + name + " and Not" + name);
        JsonNode given = plain == null ? excluded : plain;
        List<String> patterns = new ArrayList<>();
        // Principals may be grouped by kind: {"AWS": [...], "CanonicalUser": [...]}.
        if (given.isObject()) given.values().forEach(kind -> patterns.addAll(JsonValues.texts(kind)));
        else patterns.addAll(JsonValues.texts(given));
        if (patterns.isEmpty()) throw new IllegalArgumentException(name + " must not be empty");
        return new PatternList(patterns, plain == null);
    }

    private static List<Condition> conditions(JsonNode operators) {
        // Treating a malformed Condition as absent would make the statement apply unconditionally.
        if (!operators.isObject() && !operators.isMissingNode() && !operators.isNull())
            throw new IllegalArgumentException("Condition must be a JSON object, got " + operators);
        List<Condition> conditions = new ArrayList<>();
        for (Map.Entry<String, JsonNode> operator : operators.properties()) {
            if (!operator.getValue().isObject()) {
                throw new IllegalArgumentException("condition " + operator.getKey() + " has no keys");
            }
            operator.getValue()
                    .forEachEntry((key, values) ->
                            conditions.add(Condition.of(operator.getKey(), key, JsonValues.texts(values))));
        }
        return conditions;
    }

    /**
     * Returns whether this statement applies to a request. An unknown operator never matches in an Allow and always
     * matches in a Deny.
     */
    boolean appliesTo(PolicyRequest request) {
        return actions.contains(request.action()) && matchesIgnoringAction(request);
    }

    /** Like {@link #appliesTo}, but assumes that the action already matches. */
    boolean matchesIgnoringAction(PolicyRequest request) {
        return resources.contains(request.resource(), request, !allows)
                && principals.containsAny(request.principals())
                && conditions.stream().allMatch(condition -> condition.holds(request, !allows));
    }

    /**
     * Returns whether this statement grants public access. An Allow with {@code NotPrincipal} counts as public, since
     * it covers everyone who is not listed.
     */
    boolean isPublic() {
        return allows
                && (principals.isExcluded() || principals.patterns().contains("*"))
                && conditions.stream().noneMatch(Condition::restrictsCallers);
    }
}
