package dev.kelpfs.identity.policy;

import java.util.Collection;
import java.util.Set;

/**
 * The actions of a service, in lowercase and with the service prefix: {@code s3:getobject}.
 *
 * @param bucketActions actions that apply to a bucket
 * @param objectActions actions that apply to the objects in a bucket
 */
public record KnownActions(Set<String> bucketActions, Set<String> objectActions) {
    public KnownActions {
        bucketActions = Set.copyOf(bucketActions);
        objectActions = Set.copyOf(objectActions);
    }

    /**
     * Validates one action of a statement.
     *
     * @param action the action, which may contain wildcards
     * @param bucket the bucket's ARN
     * @throws IllegalArgumentException if the action does not exist or applies to none of the statement's resources
     */
    void require(String action, Statement statement, String bucket) {
        boolean isBucketAction = matchesAny(action, bucketActions);
        boolean isObjectAction = matchesAny(action, objectActions);
        if (!isBucketAction && !isObjectAction)
            throw new IllegalArgumentException("Policy has invalid action: " + action);
        if (statement.actions().isExcluded() || statement.resources().isExcluded()) return;
        for (String pattern : statement.resources().patterns()) {
            if (isBucketAction && Wildcards.matches(pattern, bucket)) return;
            if (isObjectAction && (pattern.startsWith(bucket + "/") || Wildcards.matches(pattern, bucket + "/")))
                return;
        }
        throw new IllegalArgumentException("Action does not apply to any resource(s) in statement: " + action);
    }

    private static boolean matchesAny(String pattern, Collection<String> actions) {
        return actions.stream().anyMatch(action -> Wildcards.matches(pattern, action));
    }
}
