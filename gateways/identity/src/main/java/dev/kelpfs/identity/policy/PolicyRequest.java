package dev.kelpfs.identity.policy;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * The input to policy evaluation.
 *
 * @param principals all of the caller's names, such as its ARN and account ID
 * @param action an action such as {@code s3:GetObject}; lowercased once because it is matched against all of the
 *     caller's policies
 * @param resource the bucket or object ARN
 * @param keys returns the values of a lowercase condition key, or an empty list if the request lacks it
 */
public record PolicyRequest(
        List<String> principals, String action, String resource, Function<String, List<String>> keys) {
    public PolicyRequest {
        principals = List.copyOf(principals);
        action = action.toLowerCase(Locale.ROOT);
    }

    /** Returns a copy of this request with different principals. */
    public PolicyRequest withPrincipals(List<String> names) {
        return new PolicyRequest(names, action, resource, keys);
    }
}
