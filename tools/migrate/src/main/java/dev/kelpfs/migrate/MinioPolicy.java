package dev.kelpfs.migrate;

import dev.kelpfs.core.WildcardPattern;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    private static final Map<String, String> FOR_VERSIONS = new TreeMap<>(Map.of(
            "s3:GetObject", "s3:GetObjectVersion",
            "s3:DeleteObject", "s3:DeleteObjectVersion",
            "s3:ListBucket", "s3:ListBucketVersions",
            "s3:GetObjectTagging", "s3:GetObjectVersionTagging",
            "s3:PutObjectTagging", "s3:PutObjectVersionTagging",
            "s3:DeleteObjectTagging", "s3:DeleteObjectVersionTagging"));

    /** All objects of a bucket. MinIO matches a request for the bucket itself as {@code BUCKET/}, so that is included. */
    private static final Pattern WHOLE_BUCKET = Pattern.compile("(arn:aws:s3:::[^/]+)/\\**");

    /** In MinIO, this is an admin action, which {@code s3:*} does not include. */
    private static final String SET_QUOTA = "s3:PutBucketQuota";

    /** A valid statement that allows nothing, for a policy of which nothing else remains. */
    private static final String NOTHING = "{\"Effect\": \"Deny\", \"Action\": \"minio:*\", \"Resource\": \"*\"}";

    /** Returns the policy that limits a service account, or empty if it has all the permissions of its user. */
    static Optional<MinioPolicy> ofServiceAccount(JsonNode original) {
        // A policy with a version but no statements allows nothing.
        boolean isBlank = original.isMissingNode()
                || original.isNull()
                || (original.isObject()
                        && original.path("Version").stringValue("").isEmpty()
                        && original.path("Statement").isEmpty());
        return isBlank ? Optional.empty() : Optional.of(of(original));
    }

    static MinioPolicy of(JsonNode original) {
        boolean allowsAdministration = false;
        boolean allowsQuotas = false;
        List<String> statements = new ArrayList<>();
        for (JsonNode each : items(original.path("Statement"))) {
            if (!(each.deepCopy() instanceof ObjectNode statement)) continue;
            String element = statement.has("NotAction") ? "NotAction" : "Action";
            boolean allows = statement.path("Effect").stringValue("").equals("Allow");
            Set<String> actions = new LinkedHashSet<>();
            for (JsonNode item : items(statement.path(element))) {
                String action = item.stringValue("");
                if (element.equals("NotAction")) actions.add(action);
                else if (action.startsWith("admin:") || action.startsWith("kms:")) allowsAdministration |= allows;
                // In Kelp, a bare wildcard would also allow IAM, and sts: would allow assuming Kelp's roles.
                else if (action.equals("*")) actions.add("s3:*");
                else if (!allows || !action.startsWith("sts:")) actions.add(action);
            }
            if (actions.isEmpty()) continue;
            FOR_VERSIONS.forEach((action, forVersions) -> {
                if (covers(actions, action) && !covers(actions, forVersions)) actions.add(forVersions);
            });
            allowsQuotas |= allows && covers(actions, SET_QUOTA) == element.equals("Action");
            if (element.equals("NotAction") && allows) actions.addAll(List.of("iam:*", "sts:*", "sns:*", "admin:*"));
            actions.forEach(statement.putArray(element)::add);
            addBuckets(statement, "Resource", allows);
            addBuckets(statement, "NotResource", !allows);
            if (!statement.has("Resource") && !statement.has("NotResource")) statement.put("Resource", "*");
            statements.add(statement.toString());
        }
        if (allowsQuotas && !allowsAdministration)
            statements.add("{\"Effect\":\"Deny\",\"Action\":\"" + SET_QUOTA + "\",\"Resource\":\"*\"}");
        String all = statements.isEmpty() ? NOTHING : String.join(",", statements);
        return new MinioPolicy("{\"Version\":\"2012-10-17\",\"Statement\":[" + all + "]}", allowsAdministration);
    }

    private static boolean covers(Set<String> patterns, String action) {
        return patterns.stream().anyMatch(pattern -> new WildcardPattern(pattern).matches(action));
    }

    /**
     * Adds the bucket to each resource that stands for all of its objects.
     *
     * @param grants whether another resource in this element widens access
     */
    private static void addBuckets(ObjectNode statement, String element, boolean grants) {
        if (!statement.has(element)) return;
        Set<String> resources = new LinkedHashSet<>();
        for (JsonNode item : items(statement.path(element))) {
            String resource = item.stringValue("");
            resources.add(resource);
            Matcher whole = WHOLE_BUCKET.matcher(resource);
            // Without its slash, a pattern such as *-logs would also match objects in other buckets.
            if (whole.matches() && (!grants || whole.group(1).matches("[^*?]*\\**"))) resources.add(whole.group(1));
        }
        resources.forEach(statement.putArray(element)::add);
    }

    private static List<JsonNode> items(JsonNode node) {
        return node.isArray() ? node.valueStream().toList() : node.isMissingNode() ? List.of() : List.of(node);
    }
}
