package dev.kelpfs.s3.form;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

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
        Struct.Builder document = Struct.newBuilder();
        try {
            byte[] json = Base64.getMimeDecoder().decode(base64);
            JsonFormat.parser().merge(new String(json, StandardCharsets.UTF_8), document);
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw invalid("Invalid JSON.");
        }
        Value expiration = document.getFieldsOrDefault("expiration", Value.getDefaultInstance());
        Value conditions = document.getFieldsOrDefault("conditions", Value.getDefaultInstance());
        if (!conditions.hasListValue()) throw invalid("Policy missing conditions.");
        List<Rule> rules = new ArrayList<>();
        long[] range = {0, Long.MAX_VALUE};
        for (Value condition : conditions.getListValue().getValuesList()) add(condition, rules, range);
        return new PostPolicy(time(expiration.getStringValue()), List.copyOf(rules), range[0], range[1]);
    }

    private static Instant time(String text) {
        if (text.isEmpty()) throw invalid("Policy missing expiration.");
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw invalid("Invalid 'expiration' value: '" + text + "'");
        }
    }

    private static void add(Value condition, List<Rule> rules, long[] range) {
        if (condition.hasStructValue()) {
            Map<String, Value> fields = condition.getStructValue().getFieldsMap();
            if (fields.size() != 1)
                throw invalid("Invalid Simple-Condition: Simple-Conditions must have exactly one property specified.");
            fields.forEach((name, value) -> rules.add(new Rule(name.toLowerCase(Locale.ROOT), text(value), false)));
            return;
        }
        List<Value> parts = condition.getListValue().getValuesList();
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

    private static String text(Value value) {
        if (value.getKindCase() != Value.KindCase.STRING_VALUE) throw invalid("Invalid Condition: expected a string.");
        return value.getStringValue();
    }

    private static long number(Value value) {
        double number = value.hasStringValue() && value.getStringValue().matches("[0-9]{1,15}")
                ? Double.parseDouble(value.getStringValue())
                : value.getNumberValue();
        boolean isNumber = value.hasNumberValue() || value.hasStringValue();
        if (!isNumber || number < 0 || number != Math.rint(number)) throw invalid("Invalid content-length-range.");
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
