package dev.kelpfs.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.json.JsonTree;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests that a translated policy allows no more than it did in MinIO. */
class MinioPolicyTest {
    private static final String ARN = "arn:aws:s3:::";

    private static JsonNode statement(String effect, String action, String element, String resource) {
        return translated("{\"Effect\": \"%s\", \"Action\": [\"%s\"], \"%s\": [\"%s\"]}"
                        .formatted(effect, action, element, ARN + resource))
                .path(0);
    }

    private static JsonNode translated(String statements) {
        MinioPolicy policy = MinioPolicy.of(JsonTree.object("{\"Statement\": [" + statements + "]}"));
        return JsonTree.object(policy.document()).path("Statement");
    }

    private static List<String> resources(String effect, String element, String resource) {
        return texts(statement(effect, "s3:*", element, resource).path(element)).stream()
                .map(name -> name.substring(ARN.length()))
                .toList();
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::stringValue).toList();
    }

    private static Optional<MinioPolicy> limit(String json) {
        return MinioPolicy.ofServiceAccount(
                JsonTree.object("{\"policy\": " + json + "}").path("policy"));
    }

    @Test
    void allObjectsOfBucketIncludeTheBucket() {
        assertThat(resources("Deny", "Resource", "secret/*")).containsExactly("secret/*", "secret");
        assertThat(resources("Deny", "Resource", "*-logs/*")).containsExactly("*-logs/*", "*-logs");
        assertThat(resources("Allow", "NotResource", "secret/*")).containsExactly("secret/*", "secret");
        assertThat(resources("Allow", "Resource", "team-*/*")).containsExactly("team-*/*", "team-*");
        assertThat(resources("Allow", "Resource", "*-logs/*")).containsExactly("*-logs/*");
        assertThat(resources("Allow", "Resource", "bucket/folder/*")).containsExactly("bucket/folder/*");
    }

    @Test
    void wildcardActionsApplyToVersions() {
        assertThat(texts(statement("Deny", "s3:*Object", "Resource", "*").path("Action")))
                .containsExactly("s3:*Object", "s3:DeleteObjectVersion", "s3:GetObjectVersion");
    }

    @Test
    void onlyAdministratorsChangeQuotas() {
        String all = "{\"Effect\": \"Allow\", \"Action\": [\"%s\"]}";
        JsonNode added = translated(all.formatted("s3:*")).path(1);
        assertThat(added.path("Effect").stringValue()).isEqualTo("Deny");
        assertThat(added.path("Action").stringValue()).isEqualTo("s3:PutBucketQuota");
        assertThat(translated(all.formatted("s3:*") + "," + all.formatted("admin:*"))
                        .size())
                .isOne();
        assertThat(translated(all.formatted("s3:GetObject")).size()).isOne();
    }

    @Test
    void rolesCannotBeAssumed() {
        assertThat(statement("Allow", "sts:*", "Resource", "*").toString()).doesNotContain("Allow");
    }

    @Test
    void serviceAccountPolicyWithoutStatementsAllowsNothing() {
        for (String blank : List.of("null", "{}", "{\"Version\": \"\", \"Statement\": null}"))
            assertThat(limit(blank)).as(blank).isEmpty();
        for (String statements : List.of("[]", "null"))
            assertThat(limit("{\"Version\": \"2012-10-17\", \"Statement\": " + statements + "}")
                            .orElseThrow()
                            .document())
                    .doesNotContain("Allow");
    }
}
