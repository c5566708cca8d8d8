package dev.kelpfs.identity.policy;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Substitutes request values for the variables in a policy's resources and conditions: {@code ${aws:username}}, or with
 * a default, {@code ${aws:username, 'nobody'}}. {@code ${*}}, {@code ${?}} and {@code ${$}} stand for the literal
 * characters. Stateless.
 *
 * <p>Source: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_variables.html.
 */
final class Variables {
    private static final String BEGIN = "${";

    private Variables() {}

    /** Returns the pattern with its variables replaced by literal values, or empty if the request lacks one of them. */
    static Optional<String> substitute(String pattern, PolicyRequest request) {
        if (!pattern.contains(BEGIN)) return Optional.of(pattern);
        StringBuilder result = new StringBuilder();
        int at = 0;
        for (int begin = pattern.indexOf(BEGIN); begin >= 0; begin = pattern.indexOf(BEGIN, at)) {
            int end = pattern.indexOf('}', begin);
            if (end < 0) break;
            Optional<String> value = value(pattern.substring(begin + BEGIN.length(), end), request);
            if (value.isEmpty()) return Optional.empty();
            result.append(pattern, at, begin).append(Wildcards.literal(value.get()));
            at = end + 1;
        }
        return Optional.of(result.append(pattern, at, pattern.length()).toString());
    }

    private static Optional<String> value(String variable, PolicyRequest request) {
        if (List.of("*", "?", "$").contains(variable)) return Optional.of(variable);
        String[] parts = variable.split(",", 2);
        List<String> given = request.keys().apply(parts[0].strip().toLowerCase(Locale.ROOT));
        if (given.size() == 1) return Optional.of(given.getFirst());
        return parts.length == 1
                ? Optional.empty()
                : Optional.of(parts[1].strip().replaceAll("^'|'$", ""));
    }
}
