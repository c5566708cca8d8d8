package dev.kelpfs.identity.policy;

import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One statement of a policy. Immutable.
 *
 * @param number its place in the document, from 1 on
 * @param sid its own name; empty for none
 * @param allows whether it allows or denies
 * @param actions in lower case, because they are case-insensitive
 */
record Statement(
        int number, String sid, boolean allows, Names principals, Names actions, Names resources, List<Condition> conditions) {
    Statement {
        conditions = List.copyOf(conditions);
    }

    private static final Names EVERYTHING = new Names(List.of("*"), false);
    private static final Set<String> MEMBERS = Set.of(
            "Sid", "Effect", "Principal", "NotPrincipal", "Action", "NotAction", "Resource", "NotResource", "Condition");

    /**
     * Empty if it would allow something but has a member that is not known.
     *
     * @param number its place in the document, from 1 on
     * @param kind the policy of an identity has no principals, because it is about that identity alone; that of a role has no resources
     * @param unknown is told of such members
     * @throws IllegalArgumentException if a part is missing or wrong
     */
    static Optional<Statement> of(Value value, int number, Policy.Kind kind, Consumer<String> unknown) {
        if (!value.hasStructValue()) throw new IllegalArgumentException("a statement must be a JSON object");
        Struct fields = value.getStructValue();
        // Without a condition that is misspelt, a statement would hold for everybody.
        boolean isKnown = JsonValues.hasOnly(fields, MEMBERS, unknown);
        String effect = fields.getFieldsOrDefault("Effect", Value.getDefaultInstance()).getStringValue();
        if (!effect.equals("Allow") && !effect.equals("Deny")) {
            throw new IllegalArgumentException("Effect must be Allow or Deny, got \"" + effect + "\"");
        }
        if (kind == Policy.Kind.IDENTITY && (has(fields, "Principal") || has(fields, "NotPrincipal"))) {
            throw new IllegalArgumentException("an identity policy must not have a Principal; it applies to the identities it is attached to");
        }
        if (kind == Policy.Kind.TRUST && (has(fields, "Resource") || has(fields, "NotResource"))) {
            throw new IllegalArgumentException("a trust policy must not have a Resource; it applies to its own role");
        }
        String sid = fields.getFieldsOrDefault("Sid", Value.getDefaultInstance()).getStringValue();
        Statement statement = new Statement(
                number, sid, effect.equals("Allow"),
                kind == Policy.Kind.IDENTITY ? EVERYTHING : names(fields, "Principal"),
                names(fields, "Action").inLowerCase(), kind == Policy.Kind.TRUST ? EVERYTHING : names(fields, "Resource"),
                conditions(fields.getFieldsOrDefault("Condition", Value.getDefaultInstance()).getStructValue()));
        return isKnown || !statement.allows() ? Optional.of(statement) : Optional.empty();
    }

    /** How people find it. */
    String name() {
        return "statement " + number + (sid.isEmpty() ? "" : " (" + sid + ")");
    }

    private static boolean has(Struct fields, String name) {
        return !fields.getFieldsOrDefault(name, Value.newBuilder().setNullValue(NullValue.NULL_VALUE).build()).hasNullValue();
    }

    private static Names names(Struct fields, String name) {
        Value plain = fields.getFieldsMap().get(name);
        Value excluded = fields.getFieldsMap().get("Not" + name);
        if ((plain == null) == (excluded == null)) throw new IllegalArgumentException("a statement must have exactly one of " + name + " and Not" + name);
        Value given = plain == null ? excluded : plain;
        List<String> patterns = new ArrayList<>();
        // Principals may be grouped by kind: {"AWS": [...], "CanonicalUser": [...]}.
        if (given.hasStructValue()) given.getStructValue().getFieldsMap().values().forEach(kind -> patterns.addAll(JsonValues.texts(kind)));
        else patterns.addAll(JsonValues.texts(given));
        if (patterns.isEmpty()) throw new IllegalArgumentException(name + " must not be empty");
        return new Names(patterns, plain == null);
    }

    private static List<Condition> conditions(Struct operators) {
        List<Condition> conditions = new ArrayList<>();
        for (Map.Entry<String, Value> operator : operators.getFieldsMap().entrySet()) {
            if (!operator.getValue().hasStructValue()) {
                throw new IllegalArgumentException("condition " + operator.getKey() + " has no keys");
            }
            operator.getValue().getStructValue().getFieldsMap().forEach(
                    (key, values) -> conditions.add(Condition.of(operator.getKey(), key, JsonValues.texts(values))));
        }
        return conditions;
    }

    /** An unknown operator never allows and always denies. */
    boolean isAbout(PolicyRequest request) {
        return actions.contain(request.action()) && concerns(request);
    }

    /** The same for a request whose action it is about. */
    boolean concerns(PolicyRequest request) {
        return resources.contain(request.resource(), request, !allows)
                && principals.containAny(request.principals())
                && conditions.stream().allMatch(condition -> condition.holds(request, !allows));
    }

    /** Whether it allows something to callers that it does not name. {@code NotPrincipal} allows it to all but a few. */
    boolean isForEverybody() {
        return allows && (principals.isExcluded() || principals.patterns().contains("*"))
                && conditions.stream().noneMatch(Condition::namesCallers);
    }
}
