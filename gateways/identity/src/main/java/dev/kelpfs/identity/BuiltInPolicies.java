package dev.kelpfs.identity;

import java.util.HashMap;
import java.util.Map;

/**
 * The built-in policies, keyed by the ARNs that tools and tests use. Each allows the supported subset of the actions in
 * the AWS managed policy of the same name.
 */
public final class BuiltInPolicies {
    public static final String PREFIX = "arn:aws:iam::aws:policy/";
    public static final Map<String, String> ALL = all();

    private BuiltInPolicies() {}

    private static Map<String, String> all() {
        Map<String, String> all = new HashMap<>();
        all.put(PREFIX + "AdministratorAccess", allowing("*"));
        all.put(PREFIX + "AmazonS3FullAccess", allowing("s3:*"));
        all.put(PREFIX + "AmazonS3ReadOnlyAccess", allowing("s3:Get*", "s3:List*", "s3:Describe*"));
        all.put(PREFIX + "IAMFullAccess", allowing("iam:*"));
        all.put(PREFIX + "IAMReadOnlyAccess", allowing("iam:Get*", "iam:List*", "iam:Simulate*", "iam:Generate*"));
        all.put(PREFIX + "AmazonSNSFullAccess", allowing("sns:*"));
        all.put(PREFIX + "AmazonSNSReadOnlyAccess", allowing("sns:Get*", "sns:List*"));
        return Map.copyOf(all);
    }

    private static String allowing(String... actions) {
        return "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"Allow\",\"Action\":[\""
                + String.join("\",\"", actions) + "\"],\"Resource\":\"*\"}]}";
    }
}
