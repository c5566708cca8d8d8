package dev.kelpfs.identity;

import dev.kelpfs.identity.policy.Policy;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An IAM role: a set of permissions that other principals can temporarily assume. Immutable.
 *
 * @param name the stored name
 * @param id a unique id that is never reused, even for a role with the same name
 * @param account the owner of the data that the role's sessions store
 * @param policies the permissions of the role's sessions
 * @param trust the trust policy, which controls who may assume the role
 * @param maxSessionSeconds the maximum session duration
 * @param tags tag values by key
 * @param trustedIds the ids of the users named in the trust policy, by ARN, so that a recreated user with the same name
 *     is not trusted
 */
public record Role(
        String name,
        String arn,
        String id,
        Identity.Account account,
        List<Policy> policies,
        Policy trust,
        int maxSessionSeconds,
        Map<String, String> tags,
        Map<String, String> trustedIds) {
    private static final String RESOURCE_TAG = "iam:resourcetag/";

    public Role {
        policies = List.copyOf(policies);
        tags = Map.copyOf(tags);
        trustedIds = Map.copyOf(trustedIds);
    }

    /**
     * Returns the value of an {@code iam:ResourceTag/…} condition key.
     *
     * @param key in lower case
     */
    public Optional<String> tagValue(String key) {
        if (!key.startsWith(RESOURCE_TAG)) return Optional.empty();
        return tags.entrySet().stream()
                .filter(tag -> tag.getKey().equalsIgnoreCase(key.substring(RESOURCE_TAG.length())))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Returns the role's name within its account. */
    public String shortName() {
        return AccountName.of(name).name();
    }

    /** Returns the account number in the role's ARN. */
    public String accountNumber() {
        return Principal.accountOf(arn);
    }
}
