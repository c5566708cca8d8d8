package dev.kelpfs.identity.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.identity.policy.LiteralPolicy.Names;
import dev.kelpfs.identity.policy.LiteralPolicy.Request;
import dev.kelpfs.identity.policy.LiteralPolicy.Rule;
import dev.kelpfs.identity.policy.LiteralPolicy.Test;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.testkit.SeededRounds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Differential test of {@link Policy} against {@link LiteralPolicy} on random policies and requests. A small alphabet
 * makes matches likely.
 */
class SecondOpinionTest {
    private static final int ROUNDS = 5000;

    private static final String USER = "arn:aws:iam::0:user/";
    private static final List<String> PRINCIPALS = List.of("*", USER + "a", USER + "b", "0");
    private static final List<String> ACTIONS = List.of("s3:GetObject", "s3:PutObject", "s3:GetObjectAcl");
    private static final List<String> ACTION_PATTERNS =
            List.of("s3:GetObject", "s3:getobject", "s3:*", "s3:Get*", "*", "s3:???Object");
    private static final List<String> TEXTS = List.of("a", "b", "ab", "A", "*", "a/b", "?");
    private static final List<String> PATTERNS = List.of(
            "a",
            "b",
            "a*",
            "*b",
            "?",
            "a?b",
            "*",
            "A",
            "${aws:username}",
            "${aws:username}*",
            "${*}",
            "a${?}",
            "${aws:username, 'b'}",
            "${s3:prefix}");

    private static final List<String> STRING_OPERATORS = List.of(
            "StringEquals",
            "StringNotEquals",
            "StringEqualsIgnoreCase",
            "StringNotEqualsIgnoreCase",
            "StringLike",
            "StringNotLike");
    private static final List<String> COMPARISONS =
            List.of("Equals", "NotEquals", "LessThan", "LessThanEquals", "GreaterThan", "GreaterThanEquals");

    /** The request values for a condition key, and the operators and values that conditions use with it. */
    private record Key(List<String> given, List<String> operators, List<String> wanted) {}

    private static final Map<String, Key> KEYS = new TreeMap<>(Map.of(
            "aws:username", new Key(TEXTS, STRING_OPERATORS, PATTERNS),
            "s3:prefix", new Key(TEXTS, STRING_OPERATORS, PATTERNS),
            "s3:RequestObjectTagKeys", new Key(TEXTS, STRING_OPERATORS, PATTERNS),
            "s3:max-keys",
                    new Key(
                            List.of("1", "2", "10"),
                            COMPARISONS.stream().map("Numeric"::concat).toList(),
                            List.of("1", "2.0", "10", "5")),
            "aws:CurrentTime",
                    new Key(
                            List.of("2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z", "2027-01-01T00:00:00Z"),
                            COMPARISONS.stream().map("Date"::concat).toList(),
                            List.of("2026-01-02T00:00:00Z", "2026-06-01T00:00:00Z")),
            "aws:SourceIp",
                    new Key(
                            List.of("10.1.2.3", "10.9.0.1", "192.0.2.1", "2001:db8::1", "2001:db9::1"),
                            List.of("IpAddress", "NotIpAddress"),
                            List.of(
                                    "10.1.0.0/16",
                                    "10.0.0.0/8",
                                    "10.1.2.3",
                                    "0.0.0.0/0",
                                    "192.0.2.0/31",
                                    "2001:db8::/32",
                                    "::/0")),
            "aws:SecureTransport", new Key(List.of("true", "false"), List.of("Bool"), List.of("true", "false")),
            "aws:PrincipalArn",
                    new Key(
                            List.of(USER + "a", USER + "b:c", "arn:aws:iam::1:user/a"),
                            List.of("ArnEquals", "ArnLike", "ArnNotEquals", "ArnNotLike"),
                            List.of(
                                    USER + "a",
                                    USER + "*",
                                    "arn:aws:iam::*:user/a",
                                    "arn:*:*:*:*:*",
                                    "arn:aws:iam::?:user/b*"))));

    @org.junit.jupiter.api.Test
    void matchesReferenceEvaluator() {
        Map<Decision, Long> decisions = new ConcurrentHashMap<>();
        SeededRounds.run("SecondOpinionTest", ROUNDS, seed -> {
            RandomGenerator random = seed.random();
            LiteralPolicy literal = new LiteralPolicy(some(random, 3, () -> rule(random)));
            Request input = request(random);
            String text = json(literal);
            PolicyRequest request = new PolicyRequest(
                    input.principals(),
                    input.action(),
                    input.resource(),
                    key -> input.keys().getOrDefault(key, List.of()));
            Decision decision = Policy.parse(text).decide(request);
            assertThat(decision).as("%s against %s", input, text).isEqualTo(literal.decide(input));
            // Evaluate the same rules as one policy each. The second decision uses state cached by the first.
            PolicySet set = new PolicySet(literal.rules().stream()
                    .map(rule -> Policy.parse(json(new LiteralPolicy(List.of(rule)))))
                    .toList());
            assertThat(List.of(set.decide(request), set.decide(request)))
                    .as("%s against %s", input, text)
                    .containsOnly(decision);
            decisions.merge(decision, 1L, Long::sum);
        });
        System.out.println("SecondOpinionTest: " + decisions);
    }

    private static Rule rule(RandomGenerator random) {
        // JSON keys must be unique.
        Map<String, Test> conditions = new TreeMap<>();
        if (random.nextBoolean())
            some(random, 2, () -> condition(random)).forEach(each -> conditions.put(member(each), each));
        return new Rule(
                random.nextInt(3) == 0 ? "Deny" : "Allow",
                names(random, PRINCIPALS),
                names(random, ACTION_PATTERNS),
                names(random, PATTERNS.stream().map("arn:aws:s3:::"::concat).toList()),
                List.copyOf(conditions.values()));
    }

    private static String member(Test test) {
        return test.quantifier() + test.operator() + (test.ifExists() ? "IfExists" : "");
    }

    private static Names names(RandomGenerator random, List<String> from) {
        return new Names(random.nextInt(5) == 0, some(random, 2, () -> one(random, from)));
    }

    private static Test condition(RandomGenerator random) {
        String name = one(random, List.copyOf(KEYS.keySet()));
        Key key = KEYS.get(name);
        if (random.nextInt(10) == 0)
            return new Test("", "Null", false, name, List.of(one(random, List.of("true", "false"))));
        return new Test(
                one(random, List.of("", "", "ForAnyValue:", "ForAllValues:")),
                one(random, key.operators),
                random.nextInt(4) == 0,
                name,
                some(random, 2, () -> one(random, key.wanted)));
    }

    private static Request request(RandomGenerator random) {
        Map<String, List<String>> keys = new HashMap<>();
        KEYS.forEach((name, key) -> {
            if (random.nextInt(3) > 0)
                keys.put(name.toLowerCase(Locale.ROOT), some(random, 2, () -> one(random, key.given)));
        });
        List<String> principals =
                one(random, List.of(List.of("*"), List.of(USER + "a", "0"), List.of(USER + "b", "0")));
        return new Request(principals, one(random, ACTIONS), "arn:aws:s3:::" + one(random, TEXTS), keys);
    }

    private static <T> T one(RandomGenerator random, List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    private static <T> List<T> some(RandomGenerator random, int max, Supplier<T> each) {
        return new ArrayList<>(
                Stream.generate(each).limit(1 + random.nextInt(max)).toList());
    }

    private static String json(LiteralPolicy policy) {
        return "{\"Statement\": ["
                + policy.rules().stream().map(SecondOpinionTest::json).collect(Collectors.joining(", ")) + "]}";
    }

    private static String json(Rule rule) {
        String conditions = rule.tests().stream()
                .map(test -> "\"" + member(test) + "\": {\"" + test.key() + "\": " + list(test.values()) + "}")
                .collect(Collectors.joining(", "));
        return "{\"Effect\": \"" + rule.effect() + "\", " + json("Principal", rule.principals())
                + json("Action", rule.actions()) + json("Resource", rule.resources()) + "\"Condition\": {" + conditions
                + "}}";
    }

    private static String json(String member, Names names) {
        return "\"" + (names.isNot() ? "Not" : "") + member + "\": " + list(names.names()) + ", ";
    }

    private static String list(Collection<String> texts) {
        return texts.stream().map(text -> "\"" + text + "\"").collect(Collectors.joining(", ", "[", "]"));
    }
}
