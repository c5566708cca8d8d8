package dev.kelpfs.identity.policy;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * One condition of a statement, consisting of an operator, a key and its values: {@code "StringLike": {"s3:prefix":
 * ["a/*"]}}. Immutable.
 *
 * @param operator the lowercase operator; for a negated operator, its positive form
 * @param isNegative whether the condition holds when no value matches
 * @param quantifier which of the request's values must match
 * @param ifExists whether the condition holds when the request lacks the key
 * @param hasValidValues whether all values are valid for the operator
 */
record Condition(
        String operator,
        boolean isNegative,
        Quantifier quantifier,
        boolean ifExists,
        String key,
        List<String> values,
        boolean hasValidValues) {
    private static final String NULL = "null";
    /** Lowercase condition keys that identify the caller. */
    private static final Set<String> CALLER_KEYS = Set.of(
            "aws:sourcearn",
            "aws:sourcevpc",
            "aws:sourcevpce",
            "aws:sourceowner",
            "aws:sourceaccount",
            "aws:userid",
            "aws:username",
            "aws:principalorgid",
            "aws:principalaccount",
            "aws:principalarn");

    /** String comparison operators. */
    private static final Set<String> STRING_OPERATORS =
            Set.of("stringequals", "stringequalsignorecase", "stringlike", "arnequals", "arnlike");

    /** Specifies which values must match when the request has several for a key. */
    enum Quantifier {
        /** No set operator: at least one request value must match, or none if the operator is negated. */
        NONE(""),
        /** {@code ForAnyValue}: at least one request value must match, so a request without the key never matches. */
        ANY("foranyvalue:"),
        /** {@code ForAllValues}: every request value must match, so a request without the key always matches. */
        ALL("forallvalues:");

        private final String prefix;

        Quantifier(String prefix) {
            this.prefix = prefix;
        }
    }

    /** Predicates that test a policy value against a request value, by operator. */
    private static final Map<String, BiPredicate<String, String>> OPERATORS = Map.ofEntries(
            Map.entry(
                    "stringequals",
                    (expected, actual) -> Wildcards.text(expected).equals(actual)),
            Map.entry(
                    "stringequalsignorecase",
                    (expected, actual) -> Wildcards.text(expected).equalsIgnoreCase(actual)),
            Map.entry("stringlike", Wildcards::matches),
            Map.entry("arnequals", Wildcards::matchesArn),
            Map.entry("arnlike", Wildcards::matchesArn),
            Map.entry("bool", String::equalsIgnoreCase),
            Map.entry(NULL, String::equalsIgnoreCase),
            Map.entry("ipaddress", AddressRange::contains),
            Map.entry(
                    "numericequals",
                    (expected, actual) -> compares(number(actual), number(expected), order -> order == 0)),
            Map.entry(
                    "numericlessthan",
                    (expected, actual) -> compares(number(actual), number(expected), order -> order < 0)),
            Map.entry(
                    "numericlessthanequals",
                    (expected, actual) -> compares(number(actual), number(expected), order -> order <= 0)),
            Map.entry(
                    "numericgreaterthan",
                    (expected, actual) -> compares(number(actual), number(expected), order -> order > 0)),
            Map.entry(
                    "numericgreaterthanequals",
                    (expected, actual) -> compares(number(actual), number(expected), order -> order >= 0)),
            Map.entry("dateequals", (expected, actual) -> compares(time(actual), time(expected), order -> order == 0)),
            Map.entry("datelessthan", (expected, actual) -> compares(time(actual), time(expected), order -> order < 0)),
            Map.entry(
                    "datelessthanequals",
                    (expected, actual) -> compares(time(actual), time(expected), order -> order <= 0)),
            Map.entry(
                    "dategreaterthan",
                    (expected, actual) -> compares(time(actual), time(expected), order -> order > 0)),
            Map.entry(
                    "dategreaterthanequals",
                    (expected, actual) -> compares(time(actual), time(expected), order -> order >= 0)));

    /** Maps each negated operator to its positive form. */
    private static final Map<String, String> NEGATIVE = Map.of(
            "stringnotequals",
            "stringequals",
            "stringnotequalsignorecase",
            "stringequalsignorecase",
            "stringnotlike",
            "stringlike",
            "arnnotequals",
            "arnequals",
            "arnnotlike",
            "arnlike",
            "notipaddress",
            "ipaddress",
            "numericnotequals",
            "numericequals",
            "datenotequals",
            "dateequals");

    static Condition of(String operator, String key, List<String> values) {
        String name = operator.toLowerCase(Locale.ROOT);
        Quantifier quantifier = name.startsWith(Quantifier.ANY.prefix)
                ? Quantifier.ANY
                : name.startsWith(Quantifier.ALL.prefix) ? Quantifier.ALL : Quantifier.NONE;
        name = name.substring(quantifier.prefix.length());
        boolean ifExists = name.endsWith("ifexists");
        if (ifExists) name = name.substring(0, name.length() - "ifexists".length());
        String positive = NEGATIVE.getOrDefault(name, name);
        return new Condition(
                positive,
                !positive.equals(name),
                quantifier,
                ifExists,
                key.toLowerCase(Locale.ROOT),
                List.copyOf(values),
                values.stream().allMatch(value -> isValid(positive, value)));
    }

    private static boolean isValid(String operator, String value) {
        if (operator.startsWith("numeric")) return number(value).isPresent();
        if (operator.startsWith("date")) return time(value).isPresent();
        return switch (operator) {
            case "ipaddress" -> AddressRange.isValid(value);
            case "bool", NULL -> value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false");
            default -> true;
        };
    }

    /**
     * Returns whether this condition restricts access to specific callers by network, account or name. As in S3, names
     * with a wildcard or variable do not count, nor do overly broad address ranges.
     */
    boolean restrictsCallers() {
        if (isNegative || ifExists || quantifier == Quantifier.ALL) return false;
        if (key.equals("aws:sourceip"))
            return operator.equals("ipaddress") && values.stream().allMatch(AddressRange::isNarrow);
        return CALLER_KEYS.contains(key)
                && STRING_OPERATORS.contains(operator)
                && values.stream()
                        .noneMatch(value -> value.contains("*") || value.contains("?") || value.contains("${"));
    }

    /** Returns whether the operator is recognized. */
    boolean isKnown() {
        return OPERATORS.containsKey(operator);
    }

    /**
     * Evaluates the condition.
     *
     * @param unknown the result to return for an unrecognized operator or an unresolved variable
     */
    boolean holds(PolicyRequest request, boolean unknown) {
        BiPredicate<String, String> test = OPERATORS.get(operator);
        if (test == null) return unknown;
        List<String> resolved = values.stream()
                .flatMap(value -> Variables.substitute(value, request).stream())
                .toList();
        if (resolved.size() < values.size()) return unknown;
        List<String> actual = request.keys().apply(key);
        if (operator.equals(NULL))
            return values.stream().anyMatch(expected -> test.test(expected, Boolean.toString(actual.isEmpty())));
        if (actual.isEmpty())
            return ifExists || quantifier == Quantifier.ALL || (quantifier == Quantifier.NONE && isNegative);
        Predicate<String> matches =
                each -> isNegative != resolved.stream().anyMatch(expected -> test.test(expected, each));
        boolean needsAll = quantifier == Quantifier.ALL || (quantifier == Quantifier.NONE && isNegative);
        return needsAll ? actual.stream().allMatch(matches) : actual.stream().anyMatch(matches);
    }

    /** Compares two values; returns false if either is invalid. */
    private static <T extends Comparable<T>> boolean compares(
            Optional<T> first, Optional<T> second, IntPredicate expected) {
        return first.isPresent()
                && second.isPresent()
                && expected.test(first.get().compareTo(second.get()));
    }

    private static Optional<BigDecimal> number(String text) {
        try {
            return Optional.of(new BigDecimal(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Parses epoch seconds, a timestamp with an offset, or a date, which is taken as midnight UTC. */
    private static Optional<Instant> time(String text) {
        try {
            if (text.matches("[0-9]{1,12}")) return Optional.of(Instant.ofEpochSecond(Long.parseLong(text)));
            boolean isDay = text.matches("[0-9]{4}-[0-9]{2}-[0-9]{2}");
            return Optional.of(
                    OffsetDateTime.parse(isDay ? text + "T00:00:00Z" : text).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
