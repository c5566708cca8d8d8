package dev.kelpfs.s3;

import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * The signed policy of an upload form, with its expiration and the allowed fields. Immutable.
 *
 * @param minBytes the minimum file size
 * @param maxBytes the maximum file size
 */
record PostPolicy(Instant expiration, List<Rule> rules, long minBytes, long maxBytes) {
    /** Prefix of the checksum fields, which need no policy condition because they only verify the received data. */
    static final String CHECKSUMS = "x-amz-checksum-";

    /** Form fields that do not need a matching policy condition. */
    private static final Set<String> EXEMPT_FIELDS =
            Set.of("policy", "signature", "awsaccesskeyid", "x-amz-signature", "file");

    /**
     * Requires a field to have a given value or prefix.
     *
     * @param field the lowercase field name
     */
    record Rule(String field, String value, boolean isPrefix) {
        boolean matches(String actual) {
            return isPrefix ? actual.startsWith(value) : actual.equals(value);
        }
    }

    /**
     * Parses a policy.
     *
     * @param base64 the value of the {@code policy} field
     */
    static PostPolicy parse(String base64) {
        JsonNode document;
        try {
            byte[] json = Base64.getMimeDecoder().decode(base64);
            document = JsonTree.object(new String(json, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw invalid("Invalid JSON.");
        }
        JsonNode expiration = document.path("expiration");
        JsonNode conditions = document.path("conditions");
        if (!conditions.isArray()) throw invalid("Policy missing conditions.");
        List<Rule> rules = new ArrayList<>();
        long[] range = {0, Long.MAX_VALUE};
        for (JsonNode condition : conditions.values()) add(condition, rules, range);
        return new PostPolicy(time(expiration.stringValue("")), List.copyOf(rules), range[0], range[1]);
    }

    private static Instant time(String text) {
        if (text.isEmpty()) throw invalid("Policy missing expiration.");
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw invalid("Invalid 'expiration' value: '" + text + "'");
        }
    }

    private static void add(JsonNode condition, List<Rule> rules, long[] range) {
        if (condition.isObject()) {

            if (condition.size() != 1)
                throw invalid("Invalid Simple-Condition: Simple-Conditions must have exactly one property specified.");
            condition.forEachEntry(
                    (name, value) -> rules.add(new Rule(name.toLowerCase(Locale.ROOT), text(value), false)));
            return;
        }
        List<JsonNode> parts = List.copyOf(condition.values());
        if (parts.size() != 3) throw invalid("Invalid Condition: a condition must have an operator and two arguments.");
        String operator = text(parts.get(0)).toLowerCase(Locale.ROOT);
        switch (operator) {
            case "content-length-range" -> {
                range[0] = number(parts.get(1));
                range[1] = number(parts.get(2));
            }
            case "eq", "starts-with" -> {
                String field = text(parts.get(1));
                if (!field.startsWith("$"))
                    throw invalid("Invalid Condition: a field name must start with $, got " + field);
                rules.add(new Rule(
                        field.substring(1).toLowerCase(Locale.ROOT),
                        text(parts.get(2)),
                        operator.equals("starts-with")));
            }
            default -> throw invalid("Invalid Condition: unknown operator " + operator);
        }
    }

    private static String text(JsonNode value) {
        if (!value.isString()) throw invalid("Invalid Condition: expected a string.");
        return value.stringValue("");
    }

    private static long number(JsonNode value) {
        if (value.stringValue("").matches("[0-9]{1,15}")) return Long.parseLong(value.stringValue());
        double number = value.doubleValue(-1);
        if (number < 0 || number != Math.rint(number)) throw invalid("Invalid content-length-range.");
        return (long) number;
    }

    private static S3Exception invalid(String reason) {
        return S3Error.INVALID_POLICY_DOCUMENT.failure("Invalid Policy: " + reason);
    }

    /**
     * Validates a form against this policy.
     *
     * @throws S3Exception AccessDenied if the policy has expired or a field violates it
     */
    void require(FormFields form, String bucket, String key, Instant now) {
        if (!now.isBefore(expiration)) throw denied("Policy expired.");
        for (Rule rule : rules) {
            String actual = switch (rule.field) {
                case "bucket" -> bucket;
                case "key" -> key;
                default -> form.text(rule.field);
            };
            if (!rule.matches(actual)) {
                throw denied("Policy Condition failed: [\"" + (rule.isPrefix ? "starts-with" : "eq") + "\", \"$"
                        + rule.field + "\", \"" + rule.value + "\"]");
            }
        }
        Set<String> extra = new TreeSet<>(form.names());
        extra.add("bucket");
        extra.removeIf(name -> EXEMPT_FIELDS.contains(name)
                || name.startsWith("x-ignore-")
                || name.startsWith(CHECKSUMS)
                || rules.stream().anyMatch(rule -> rule.field.equals(name)));
        if (!extra.isEmpty()) throw denied("Extra input fields: " + String.join(", ", extra));
    }

    private static S3Exception denied(String reason) {
        return S3Error.ACCESS_DENIED.failure("Invalid according to Policy: " + reason);
    }
}
