package dev.kelpfs.identity.policy;

import dev.kelpfs.identity.policy.Policy.Decision;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An independent reference implementation of policy evaluation, for tests. It follows the IAM user guide sentence by
 * sentence, is slow, and shares no code with the production evaluator. A statement element that is undefined for a
 * request never allows and always denies.
 *
 * <p>Source: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements.html.
 */
record LiteralPolicy(List<Rule> rules) {
    record Rule(String effect, Names principals, Names actions, Names resources, List<Test> tests) {}

    /**
     * The principals, actions or resources of a statement.
     *
     * @param isNot true for {@code NotPrincipal}, {@code NotAction} and {@code NotResource}
     */
    record Names(boolean isNot, List<String> names) {}

    /**
     * A condition of a statement.
     *
     * @param quantifier the set operator including its colon, or empty
     */
    record Test(String quantifier, String operator, boolean ifExists, String key, List<String> values) {}

    record Request(List<String> principals, String action, String resource, Map<String, List<String>> keys) {}

    /** One character of a pattern. */
    private record PatternChar(char character, boolean isWildcard) {}

    Decision decide(Request request) {
        boolean isAllowed = false;
        for (Rule rule : rules) {
            boolean denies = rule.effect.equals("Deny");
            if (!applies(rule, request, denies)) continue;
            if (denies) return Decision.DENY;
            isAllowed = true;
        }
        return isAllowed ? Decision.ALLOW : Decision.NONE;
    }

    private static boolean applies(Rule rule, Request request, boolean denies) {
        boolean isPrincipal = false;
        for (String name : rule.principals.names) isPrincipal |= name.equals("*") || request.principals.contains(name);
        if (isPrincipal == rule.principals.isNot) return false;

        boolean isAction = false;
        for (String name : rule.actions.names) {
            isAction |= matches(patternChars(name.toLowerCase(Locale.ROOT)), request.action.toLowerCase(Locale.ROOT));
        }
        if (isAction == rule.actions.isNot) return false;

        boolean isResource = false;
        boolean isUnknown = false;
        for (String name : rule.resources.names) {
            Optional<List<PatternChar>> pattern = substitute(name, request);
            isUnknown |= pattern.isEmpty();
            isResource |= pattern.isPresent() && matches(pattern.get(), request.resource);
        }
        if (rule.resources.isNot && isUnknown ? !denies : isResource == rule.resources.isNot) return false;

        for (Test test : rule.tests) {
            if (!holds(test, request).orElse(denies)) return false;
        }
        return true;
    }

    private static Optional<Boolean> holds(Test test, Request request) {
        List<String> given = request.keys.getOrDefault(test.key.toLowerCase(Locale.ROOT), List.of());
        if (test.operator.equals("Null")) {
            return Optional.of(test.values.contains(given.isEmpty() ? "true" : "false"));
        }
        List<List<PatternChar>> wanted = new ArrayList<>();
        for (String value : test.values) {
            Optional<List<PatternChar>> pattern = substitute(value, request);
            if (pattern.isEmpty()) return Optional.empty();
            wanted.add(pattern.get());
        }
        boolean isNegated = test.operator.contains("Not");
        String operator = test.operator.replace("Not", "");
        if (given.isEmpty()) {
            if (test.ifExists) return Optional.of(true);
            return Optional.of(
                    switch (test.quantifier) {
                        case "ForAllValues:" -> true;
                        case "ForAnyValue:" -> false;
                        default -> isNegated;
                    });
        }
        int found = 0;
        for (String value : given) {
            boolean isWanted = false;
            for (List<PatternChar> each : wanted) isWanted |= compares(operator, each, value);
            found += isWanted ? 1 : 0;
        }
        int others = given.size() - found;
        return Optional.of(
                switch (test.quantifier) {
                    case "ForAllValues:" -> isNegated ? found == 0 : others == 0;
                    case "ForAnyValue:" -> isNegated ? others > 0 : found > 0;
                    default -> isNegated ? found == 0 : found > 0;
                });
    }

    private static boolean compares(String operator, List<PatternChar> wanted, String given) {
        String text = wanted.stream()
                .map(patternChar -> String.valueOf(patternChar.character))
                .collect(Collectors.joining());
        return switch (operator) {
            case "StringEquals" -> text.equals(given);
            case "StringEqualsIgnoreCase", "Bool" ->
                text.toLowerCase(Locale.ROOT).equals(given.toLowerCase(Locale.ROOT));
            case "StringLike" -> matches(wanted, given);
            case "ArnEquals", "ArnLike" -> matchesArn(wanted, given);
            case "IpAddress" -> contains(text, given);
            default -> {
                boolean isDate = operator.startsWith("Date");
                double order = Double.compare(number(isDate, given), number(isDate, text));
                yield switch (operator.replaceAll("^(Date|Numeric)", "")) {
                    case "Equals" -> order == 0;
                    case "LessThan" -> order < 0;
                    case "LessThanEquals" -> order <= 0;
                    case "GreaterThan" -> order > 0;
                    case "GreaterThanEquals" -> order >= 0;
                    default -> throw new IllegalArgumentException(operator);
                };
            }
        };
    }

    private static double number(boolean isDate, String text) {
        return isDate ? Instant.parse(text).getEpochSecond() : Double.parseDouble(text);
    }

    private static boolean matchesArn(List<PatternChar> wanted, String given) {
        List<PatternChar> rest = wanted;
        String givenRest = given;
        for (int part = 0; part < 5; part++) {
            int colon = 0;
            while (rest.get(colon).character != ':') colon++;
            int givenColon = givenRest.indexOf(':');
            if (!matches(rest.subList(0, colon), givenRest.substring(0, givenColon))) return false;
            rest = rest.subList(colon + 1, rest.size());
            givenRest = givenRest.substring(givenColon + 1);
        }
        return matches(rest, givenRest);
    }

    private static boolean contains(String range, String address) {
        int slash = range.indexOf('/');
        byte[] network = bytes(slash < 0 ? range : range.substring(0, slash));
        byte[] host = bytes(address);
        int ignored = slash < 0 ? 0 : network.length * 8 - Integer.parseInt(range.substring(slash + 1));
        return network.length == host.length
                && new BigInteger(1, network).shiftRight(ignored).equals(new BigInteger(1, host).shiftRight(ignored));
    }

    private static byte[] bytes(String address) {
        try {
            return InetAddress.getByName(address).getAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static List<PatternChar> patternChars(String pattern) {
        return pattern.chars()
                .mapToObj(each -> new PatternChar((char) each, each == '*' || each == '?'))
                .toList();
    }

    /** Substitutes variables, whose values are never treated as wildcards. Returns empty if a variable has no value. */
    private static Optional<List<PatternChar>> substitute(String pattern, Request request) {
        List<PatternChar> all = new ArrayList<>();
        int at = 0;
        while (at < pattern.length()) {
            if (!pattern.startsWith("${", at)) {
                all.addAll(patternChars(pattern.substring(at, at + 1)));
                at++;
                continue;
            }
            int end = pattern.indexOf('}', at);
            String name = pattern.substring(at + 2, end);
            at = end + 1;
            int comma = name.indexOf(", ");
            String value = comma < 0 ? null : name.substring(comma + 3, name.length() - 1);
            List<String> given = request.keys.getOrDefault(
                    (comma < 0 ? name : name.substring(0, comma)).toLowerCase(Locale.ROOT), List.of());
            if (given.size() == 1) value = given.getFirst();
            if (name.length() == 1) value = name;
            if (value == null) return Optional.empty();
            value.chars().forEach(each -> all.add(new PatternChar((char) each, false)));
        }
        return Optional.of(all);
    }

    private static boolean matches(List<PatternChar> pattern, String text) {
        if (pattern.isEmpty()) return text.isEmpty();
        PatternChar first = pattern.getFirst();
        List<PatternChar> rest = pattern.subList(1, pattern.size());
        if (first.isWildcard && first.character == '*')
            return matches(rest, text) || !text.isEmpty() && matches(pattern, text.substring(1));
        return !text.isEmpty()
                && (first.isWildcard || first.character == text.charAt(0))
                && matches(rest, text.substring(1));
    }
}
