package dev.kelpfs.identity;

import dev.kelpfs.wire.iam.S3ApiConfiguration;
import dev.kelpfs.wire.kelp.IamDetails;
import dev.kelpfs.wire.kelp.IamRole;
import java.util.List;
import java.util.Map;

/**
 * All stored users, groups, policies and roles. Immutable.
 *
 * @param users the users, with their groups, policies and service accounts
 * @param userDetails details by user name
 * @param roleDetails details by role name
 * @param serviceAccountPolicies the policies that limit service accounts, by account ID
 */
public record StoredIam(
        S3ApiConfiguration users,
        List<IamRole> roles,
        Map<String, IamDetails> userDetails,
        Map<String, IamDetails> roleDetails,
        Map<String, String> serviceAccountPolicies) {
    public StoredIam {
        roles = List.copyOf(roles);
        userDetails = Map.copyOf(userDetails);
        roleDetails = Map.copyOf(roleDetails);
        serviceAccountPolicies = Map.copyOf(serviceAccountPolicies);
    }

    /** Wraps a user configuration that has no roles. */
    public static StoredIam of(S3ApiConfiguration users) {
        return new StoredIam(users, List.of(), Map.of(), Map.of(), Map.of());
    }
}
