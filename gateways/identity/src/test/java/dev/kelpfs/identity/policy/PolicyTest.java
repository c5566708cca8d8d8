package dev.kelpfs.identity.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.identity.policy.Policy.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyTest {
    private static final KnownActions ACTIONS = new KnownActions(Set.of("s3:listbucket"), Set.of("s3:getobject"));

    private static final List<String> ANNA = List.of("arn:aws:iam::000000000000:user/anna", "000000000000");

    private static String policy(String... statements) {
        return "{\"Version\": \"2012-10-17\", \"Statement\": [" + String.join(",", statements) + "]}";
    }

    private static String statement(String effect, String action, String resource, String rest) {
        return "{\"Effect\": \"" + effect + "\", \"Principal\": \"*\", \"Action\": \"" + action + "\","
                + " \"Resource\": \"arn:aws:s3:::" + resource
                + "\"" + rest + "}";
    }

    private static Decision decide(
            String policy, List<String> principals, String action, String resource, Map<String, List<String>> keys) {
        return Policy.parse(policy)
                .decide(new PolicyRequest(
                        principals, action, "arn:aws:s3:::" + resource, key -> keys.getOrDefault(key, List.of())));
    }

    @Test
    void rejectsAConditionThatIsNotAnObject() {
        for (String condition : List.of("[{\"Bool\": {\"aws:SecureTransport\": true}}]", "\"never\"", "false")) {
            String policy = policy(statement("Allow", "s3:*", "b/*", ", \"Condition\": " + condition));
            assertThatThrownBy(() -> Policy.parse(policy)).hasMessageContaining("Condition must be a JSON object");
            assertThat(Policy.stored(policy, _ -> {})).isSameAs(Policy.DENY_ALL);
        }
    }

    @Test
    void denyOverridesAllow() {
        String policy =
                policy(statement("Allow", "s3:*", "b/*", ""), statement("Deny", "s3:GetObject", "b/shut/*", ""));
        assertThat(decide(policy, ANNA, "s3:GetObject", "b/open/1", Map.of())).isEqualTo(Decision.ALLOW);
        assertThat(decide(policy, ANNA, "s3:GetObject", "b/shut/1", Map.of())).isEqualTo(Decision.DENY);
        assertThat(decide(policy, ANNA, "s3:PutObject", "b/shut/1", Map.of())).isEqualTo(Decision.ALLOW);
        assertThat(decide(policy, ANNA, "s3:GetObject", "other/1", Map.of())).isEqualTo(Decision.NONE);
    }

    @Test
    void denyWinsAcrossPolicies() {
        Policy allows = Policy.parse(policy(statement("Allow", "s3:GetObject", "b/*", "")));
        Policy denies = Policy.parse(policy(statement("Deny", "s3:*", "b/shut/*", "")));
        for (List<Policy> order : List.of(List.of(allows, denies), List.of(denies, allows))) {
            PolicySet set = new PolicySet(order);
            assertThat(set.decide(new PolicyRequest(ANNA, "s3:GetObject", "arn:aws:s3:::b/open/1", key -> List.of())))
                    .isEqualTo(Decision.ALLOW);
            assertThat(set.decide(new PolicyRequest(ANNA, "s3:GetObject", "arn:aws:s3:::b/shut/1", key -> List.of())))
                    .isEqualTo(Decision.DENY);
        }
    }

    @Test
    void principalsMatchExactly() {
        String policy =
                "{\"Statement\": {\"Effect\": \"Allow\", \"Principal\": {\"AWS\": [\"arn:aws:iam::000000000000:user/anna\"]},"
                        + " \"Action\": [\"s3:GetObject\"], \"Resource\": \"arn:aws:s3:::b/*\"}}";
        assertThat(decide(policy, ANNA, "s3:getobject", "b/1", Map.of())).isEqualTo(Decision.ALLOW);
        assertThat(decide(policy, List.of("arn:aws:iam::000000000000:user/anna2"), "s3:GetObject", "b/1", Map.of()))
                .isEqualTo(Decision.NONE);
        assertThat(decide(policy, List.of("*"), "s3:GetObject", "b/1", Map.of()))
                .as("anonymous request")
                .isEqualTo(Decision.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "StringEquals, a/, a/, true",
        "StringEquals, a/, b/, false",
        "StringEquals, a/, , false",
        "StringNotEquals, a/, b/, true",
        "StringNotEquals, a/, , true",
        "StringNotEquals, a/, a/, false",
        "StringLike, a*, abc, true",
        "StringEqualsIgnoreCase, ABC, abc, true",
        "StringEqualsIfExists, a/, , true",
        "StringEqualsIfExists, a/, b/, false",
        "NumericLessThanEquals, 10, 10, true",
        "NumericLessThan, 10, 10, false",
        "NumericGreaterThan, 10, x, false",
        "NumericLessThan, 10, x, false",
        "DateLessThan, 2026-01-01T00:00:00Z, 2025-12-31T23:59:59Z, true",
        "DateLessThan, 2026-01-01, 2025-12-31T23:59:59Z, true",
        "DateLessThan, 2026-01-01, 2026-01-01T00:00:00Z, false",
        "IpAddress, 10.1.0.0/16, 10.1.2.3, true",
        "IpAddress, 10.1.0.0/16, 10.2.0.1, false",
        "NotIpAddress, 10.1.0.0/16, 10.2.0.1, true",
        "IpAddress, 2001:db8::/32, 2001:db8::1, true",
        "Null, true, , true",
        "Null, false, x, true",
        "Null, true, x, false",
        "Bool, true, TRUE, true"
    })
    void conditionsMatchAwsSemantics(String operator, String wanted, String given, boolean holds) {
        String condition = ", \"Condition\": {\"" + operator + "\": {\"s3:prefix\": \"" + wanted + "\"}}";
        Map<String, List<String>> keys = given == null ? Map.of() : Map.of("s3:prefix", List.of(given));
        assertThat(decide(
                        policy(statement("Allow", "s3:ListBucket", "b", condition)), ANNA, "s3:ListBucket", "b", keys))
                .isEqualTo(holds ? Decision.ALLOW : Decision.NONE);
    }

    @Test
    void unknownOperatorFailsClosed() {
        String condition = ", \"Condition\": {\"MoonPhase\": {\"aws:CurrentTime\": \"full\"}}";
        assertThat(decide(policy(statement("Allow", "s3:*", "b", condition)), ANNA, "s3:ListBucket", "b", Map.of()))
                .isEqualTo(Decision.NONE);
        assertThat(decide(policy(statement("Deny", "s3:*", "b", condition)), ANNA, "s3:ListBucket", "b", Map.of()))
                .isEqualTo(Decision.DENY);
        assertThatThrownBy(() -> Policy.parse(policy(statement("Allow", "s3:*", "b", condition)))
                        .requireScopedTo(ACTIONS, "arn:aws:s3:::b"))
                .hasMessageContaining("unknown operator");
    }

    @Test
    void storedPolicyWithUnknownFieldsFailsClosed() {
        String allowed = statement("Allow", "s3:GetObject", "b/*", "");
        String misspelt = statement(
                "Allow", "s3:PutObject", "b/*", ", \"Conditions\": {\"Bool\": {\"aws:SecureTransport\": \"true\"}}");
        String denied = statement("Deny", "s3:DeleteObject", "b/*", ", \"Comment\": \"kept\"");
        assertThatThrownBy(() -> Policy.parse(policy(misspelt)))
                .hasMessageContaining("unexpected policy element Conditions");
        assertThat(decisions(policy(allowed, misspelt, denied)))
                .containsExactly(Decision.ALLOW, Decision.NONE, Decision.DENY);
        assertThat(decisions(policy(allowed, denied).replaceFirst("\\{", "{\"Comment\": \"x\",")))
                .containsExactly(Decision.NONE, Decision.NONE, Decision.DENY);
        assertThat(decisions("{\"Statement\": 1}")).containsOnly(Decision.DENY);
    }

    private static List<Decision> decisions(String stored) {
        List<String> problems = new ArrayList<>();
        Policy policy = Policy.stored(stored, problems::add);
        assertThat(problems).isNotEmpty();
        return Stream.of("s3:GetObject", "s3:PutObject", "s3:DeleteObject")
                .map(action -> policy.decide(new PolicyRequest(ANNA, action, "arn:aws:s3:::b/1", key -> List.of())))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "${aws:username}/* | anna | b/anna/1 | ALLOW", "${aws:username}/* | anna | b/ben/1 | NONE",
                        "${aws:username}/* | | b/anna/1 | NONE",
                "${aws:username}/* | * | b/ben/1 | NONE", "${aws:username}/* | * | b/*/1 | ALLOW",
                        "${aws:username, 'all'}/* | | b/all/1 | ALLOW",
                "a${*}b | | b/a*b | ALLOW", "a${*}b | | b/a1b | NONE"
            })
    void substitutesRequestVariables(String pattern, String name, String resource, Decision expected) {
        Map<String, List<String>> keys = name == null ? Map.of() : Map.of("aws:username", List.of(name));
        assertThat(decide(
                        policy(statement("Allow", "s3:GetObject", "b/" + pattern, "")),
                        ANNA,
                        "s3:GetObject",
                        resource,
                        keys))
                .isEqualTo(expected);
    }

    @Test
    void conditionWithUnsetVariableFailsClosed() {
        String condition = ", \"Condition\": {\"StringNotEquals\": {\"s3:prefix\": \"${aws:username}\"}}";
        Map<String, List<String>> anna = Map.of("aws:username", List.of("anna"), "s3:prefix", List.of("ben"));
        for (Decision effect : List.of(Decision.ALLOW, Decision.DENY)) {
            String policy =
                    policy(statement(effect == Decision.ALLOW ? "Allow" : "Deny", "s3:ListBucket", "b", condition));
            assertThat(decide(policy, ANNA, "s3:ListBucket", "b", anna)).isEqualTo(effect);
            assertThat(decide(policy, ANNA, "s3:ListBucket", "b", Map.of()))
                    .isEqualTo(effect == Decision.ALLOW ? Decision.NONE : effect);
        }
    }

    /** A request with the tags {@code owner} and {@code other} has at least one tag that is not {@code owner}. */
    @ParameterizedTest
    @CsvSource({
        "ForAnyValue:StringNotEquals, 2, DENY",
        "ForAnyValue:StringNotEquals, 1, NONE",
        "ForAnyValue:StringNotEquals, 0, NONE",
        "ForAllValues:StringNotEquals, 2, NONE",
        "ForAllValues:StringNotEquals, 0, DENY",
        "StringNotEquals, 2, NONE",
        "ForAnyValue:StringEquals, 2, DENY",
        "ForAllValues:StringEquals, 2, NONE"
    })
    void evaluatesSetOperators(String operator, int tags, Decision expected) {
        String condition = ", \"Condition\": {\"" + operator + "\": {\"s3:RequestObjectTagKeys\": \"owner\"}}";
        Map<String, List<String>> keys =
                Map.of("s3:requestobjecttagkeys", List.of("owner", "other").subList(0, tags));
        assertThat(decide(
                        policy(statement("Deny", "s3:PutObject", "b/*", condition)), ANNA, "s3:PutObject", "b/1", keys))
                .isEqualTo(expected);
    }

    /**
     * Follows the AWS definition of a public policy. Source:
     * https://docs.aws.amazon.com/AmazonS3/latest/userguide/access-control-block-public-access.html, The meaning of
     * "public".
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "IpAddress | aws:SourceIp | 0.0.0.0/0 | true",
                "IpAddress | aws:SourceIp | 128.0.0.0/1 | true",
                "IpAddress | aws:SourceIp | 192.0.2.0/24 | false",
                "IpAddress | aws:SourceIp | 10.0.0.0/8 | false",
                "IpAddress | aws:SourceIp | ::/0 | true",
                "IpAddress | aws:SourceIp | 2001:db8::/32 | false",
                "IpAddress | aws:SourceIp | fc00::/7 | false",
                "NotIpAddress | aws:SourceIp | 192.0.2.1 | true",
                "StringEquals | aws:username | anna | false",
                "StringLike | aws:username | * | true",
                "StringLike | aws:username | a* | true",
                "StringEquals | aws:username | ${aws:username} | true",
                "StringNotEquals | aws:username | anna | true",
                "StringEqualsIfExists | aws:username | anna | true",
                "ForAllValues:StringEquals | aws:username | anna | true",
                "Null | aws:username | true | true",
                "Null | aws:username | false | true",
                "StringEquals | aws:UserAgent | mine | true"
            })
    void onlyCallerConditionsMakePolicyNonPublic(String operator, String key, String value, boolean isPublic) {
        String condition = ", \"Condition\": {\"" + operator + "\": {\"" + key + "\": \"" + value + "\"}}";
        assertThat(Policy.parse(policy(statement("Allow", "s3:GetObject", "b/*", condition)))
                        .isPublic())
                .isEqualTo(isPublic);
        String also = condition.replace("}}", "}, \"StringEquals\": {\"aws:PrincipalAccount\": \"7\"}}");
        if (!operator.equals("StringEquals")) {
            assertThat(Policy.parse(policy(statement("Allow", "s3:GetObject", "b/*", also)))
                            .isPublic())
                    .isFalse();
        }
    }

    @Test
    void onlyWildcardAllowIsPublic() {
        assertThat(Policy.parse(policy(statement("Allow", "s3:GetObject", "b/*", "")))
                        .isPublic())
                .isTrue();
        assertThat(Policy.parse(policy(statement("Deny", "s3:GetObject", "b/*", "")))
                        .isPublic())
                .isFalse();
        assertThat(Policy.parse(policy(
                                statement("Allow", "s3:GetObject", "b/*", "").replace("Principal", "NotPrincipal")))
                        .isPublic())
                .as("NotPrincipal is public")
                .isTrue();
    }
}
