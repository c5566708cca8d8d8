package dev.kelpfs.identity.policy;

import java.util.Collection;
import java.util.Set;

/**
 * The actions of a service, in lowercase and with the service prefix: {@code s3:getobject}.
 *
 * @param bucketActions actions that apply to a bucket
 * @param objectActions actions that apply to the objects in a bucket
 */
public record KnownActions(Set<String> ofBuckets, Set<String> ofObjects) {
    public KnownActions {
        ofBuckets = Set.copyOf(ofBuckets);
        ofObjects = Set.copyOf(ofObjects);
    }

    /**
     * Validates one action of a statement.
     *
     * @param action the action, which may contain wildcards
     * @param bucket the bucket's ARN
     * @throws IllegalArgumentException if the action does not exist or applies to none of the statement's resources
     */
    void require(String action, Statement statement, String bucket) {
        boolean isOfBuckets = isAny(action, ofBuckets);
        boolean isOfObjects = isAny(action, ofObjects);
        if (!isOfBuckets && !isOfObjects) throw new IllegalArgumentException("Policy has invalid action: " + action);
        if (statement.actions().isExcluded() || statement.resources().isExcluded()) return;
        for (String pattern : statement.resources().patterns()) {
            if (isOfBuckets && Wildcards.matches(pattern, bucket)) return;
            if (isOfObjects && (pattern.startsWith(bucket + "/") || Wildcards.matches(pattern, bucket + "/"))) return;
        }
        throw new IllegalArgumentException("Action does not apply to any resource(s) in statement: " + action);
    }

    private static boolean isAny(String pattern, Collection<String> actions) {
        return actions.stream().anyMatch(action -> Wildcards.matches(pattern, action));
    }
}
