package dev.kelpfs.migrate;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A MinIO policy, translated so that it means the same in Kelp. Immutable.
 *
 * @param document the policy for Kelp
 * @param allowsAdministration whether the original allows actions of MinIO's admin or KMS API, which Kelp does not have
 */
record MinioPolicy(String document, boolean allowsAdministration) {
    /** MinIO applies these actions to versions too, whereas S3 has separate ones. */
    private static final Map<String, String> FOR_VERSIONS = Map.of(
            "s3:GetObject", "s3:GetObjectVersion",
            "s3:DeleteObject", "s3:DeleteObjectVersion",
            "s3:ListBucket", "s3:ListBucketVersions",
            "s3:GetObjectTagging", "s3:GetObjectVersionTagging",
            "s3:PutObjectTagging", "s3:PutObjectVersionTagging",
            "s3:DeleteObjectTagging", "s3:DeleteObjectVersionTagging");

    /** A valid statement that allows nothing, for a policy of which nothing else remains. */
    private static final String NOTHING = "{\"Effect\": \"Deny\", \"Action\": \"minio:*\", \"Resource\": \"*\"}";

    static MinioPolicy of(JsonNode original) {
        boolean allowsAdministration = false;
        List<String> statements = new ArrayList<>();
        for (JsonNode each : items(original.path("Statement"))) {
            if (!(each.deepCopy() instanceof ObjectNode statement)) continue;
            String element = statement.has("NotAction") ? "NotAction" : "Action";
            Set<String> actions = new LinkedHashSet<>();
            for (JsonNode item : items(statement.path(element))) {
                String action = item.stringValue("");
                if (element.equals("Action") && (action.startsWith("admin:") || action.startsWith("kms:"))) {
                    allowsAdministration |=
                            statement.path("Effect").stringValue("").equals("Allow");
                } else {
                    // In Kelp, a bare wildcard would also allow IAM.
                    actions.add(action.equals("*") && element.equals("Action") ? "s3:*" : action);
                    if (FOR_VERSIONS.containsKey(action)) actions.add(FOR_VERSIONS.get(action));
                }
            }
            if (actions.isEmpty()) continue;
            if (element.equals("NotAction")
                    && statement.path("Effect").stringValue("").equals("Allow"))
                actions.addAll(List.of("iam:*", "sts:*", "sns:*", "admin:*"));
            actions.forEach(statement.putArray(element)::add);
            if (!statement.has("Resource") && !statement.has("NotResource")) statement.put("Resource", "*");
            statements.add(statement.toString());
        }
        String all = statements.isEmpty() ? NOTHING : String.join(",", statements);
        return new MinioPolicy("{\"Version\":\"2012-10-17\",\"Statement\":[" + all + "]}", allowsAdministration);
    }

    private static List<JsonNode> items(JsonNode node) {
        return node.isArray() ? node.valueStream().toList() : node.isMissingNode() ? List.of() : List.of(node);
    }
}
