package dev.kelpfs.identity;

import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.Policy.Reason;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.identity.policy.PolicySet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A gateway user. Immutable.
 *
 * @param name unique among all identities
 * @param account the owner of everything this identity stores
 * @param grants the actions granted to the identity
 * @param policies the policies attached to the identity and its groups
 * @param isRestricted whether it is a service account or session with only some of its user's permissions
 * @param principal how policies refer to the identity
 * @param maxGrants the permissions boundary, which applies even if policies allow more. For a service account, these
 *     are its configured actions
 */
public record Identity(
        String name,
        Account account,
        List<Grant> grants,
        PolicySet policies,
        boolean isRestricted,
        Principal principal,
        List<Grant> maxGrants) {
    /** Name of the identity used for unsigned requests, if configured. */
    static final String ANONYMOUS = "anonymous";

    private static final List<Grant> ALL_GRANTS = List.of(new Grant(ActionKind.ADMIN, ""));

    /**
     * An owner of buckets and objects.
     *
     * @param email empty if it has none
     * @param isSeparate whether it has its own root user, in which case cross-account access must be allowed by both
     *     sides
     */
    public record Account(String id, String displayName, String email, boolean isSeparate) {
        public Account(String id, String displayName) {
            this(id, displayName, "");
        }

        public Account(String id, String displayName, String email) {
            this(id, displayName, email, false);
        }
    }

    public Identity {
        grants = List.copyOf(grants);
        maxGrants = List.copyOf(maxGrants);
    }

    /**
     * Creates an identity.
     *
     * @param actions in configuration file syntax; unknown actions grant nothing
     */
    public static Identity of(String name, Account account, Collection<String> actions) {
        return new Identity(
                name,
                account,
                actions.stream().flatMap(action -> Grant.parse(action).stream()).toList(),
                PolicySet.NONE,
                false,
                Principal.ofUser(name, account),
                ALL_GRANTS);
    }

    /**
     * Returns a copy of this identity restricted to the given actions. Deny statements in its policies still apply, and
     * permissions granted to its user by others are limited to these actions.
     */
    Identity restrictedTo(Collection<String> actions) {
        List<Grant> named = of(name, account, actions).grants;
        List<Grant> kept = named.stream()
                .filter(grant -> isAdministrator() || grants.contains(grant))
                .toList();
        return new Identity(
                name,
                account,
                kept,
                new PolicySet(policies.all().stream().map(Policy::onlyDenials).toList()),
                true,
                principal,
                named);
    }

    /** Returns this identity with the given policies. */
    public Identity with(List<Policy> attached) {
        return new Identity(name, account, grants, new PolicySet(attached), isRestricted, principal, maxGrants);
    }

    /** Returns this identity with a different principal, such as that of a session. */
    public Identity as(Principal other) {
        return new Identity(
                name, account, grants, policies, isRestricted || !other.limits().isEmpty(), other, maxGrants);
    }

    /**
     * Creates the identity of a role session.
     *
     * @param principal the session's principal
     */
    public static Identity ofRole(Role role, Principal principal) {
        return new Identity(
                role.name(), role.account(), List.of(), new PolicySet(role.policies()), true, principal, ALL_GRANTS);
    }

    /**
     * Evaluates this identity's policies for a request. An explicit deny takes precedence, and an allow counts only if
     * the session policies also allow it.
     */
    public Decision decide(PolicyRequest request) {
        Decision limit = principal.limits().decide(request);
        if (limit == Decision.DENY) return limit;
        Decision decision = policies.decide(request);
        return decision == Decision.ALLOW && !isWithinLimits(limit) ? Decision.NONE : decision;
    }

    /**
     * Returns the policy statement that decides a request: a deny if there is one, otherwise an allow. Returns empty if
     * no statement applies.
     */
    public Optional<Reason> explain(PolicyRequest request) {
        Stream<Reason> denials = principal.limits().all().stream()
                .flatMap(limit -> limit.explain(request).stream())
                .filter(reason -> reason.decision() == Decision.DENY);
        return Stream.concat(denials, policies.all().stream().flatMap(policy -> policy.explain(request).stream()))
                .min(Comparator.comparing(reason -> reason.decision() != Decision.DENY));
    }

    /**
     * Returns whether the request is within the limits of the session policies. This does not grant access on its own.
     */
    public boolean isWithinLimits(PolicyRequest request) {
        return isWithinLimits(principal.limits().decide(request));
    }

    private boolean isWithinLimits(Decision limit) {
        return principal.limits().isEmpty() || limit == Decision.ALLOW;
    }

    /** Creates an identity with all permissions. */
    public static Identity administrator(String name) {
        return of(name, new Account("admin", "admin"), List.of(ActionKind.ADMIN.text()));
    }

    /**
     * Returns whether a grant allows an action.
     *
     * @param bucket empty for operations without a bucket
     * @param key empty for operations on the bucket itself
     */
    public boolean isAllowed(ActionKind action, String bucket, String key) {
        return grants.stream().anyMatch(grant -> grant.allows(action, bucket, key));
    }

    /**
     * Returns whether any grant is scoped to a key pattern, so that it may cover some files in a directory but not
     * others.
     */
    public boolean hasActionsForKeys() {
        return grants.stream().anyMatch(grant -> grant.resource().indexOf('/') >= 0);
    }

    /**
     * Returns whether the action is within this identity's permissions boundary. This does not grant access on its own.
     */
    public boolean isWithinActions(ActionKind action, String bucket, String key) {
        return maxGrants.stream().anyMatch(grant -> grant.allows(action, bucket, key));
    }

    /** Returns whether this identity has all permissions on all buckets. */
    public boolean isAdministrator() {
        return principal.limits().isEmpty() && isAllowed(ActionKind.ADMIN, "", "");
    }

    /**
     * Returns whether the identity may import versions and identities from another store. Administrators may, as may users
     * with a policy for {@code admin:Import}, which {@code s3:*} and {@code iam:*} do not include.
     */
    public boolean mayImport() {
        Decision decision = decide(new PolicyRequest(List.of(), "admin:Import", "*", key -> List.of()));
        return !account.isSeparate()
                && (decision == Decision.ALLOW || (decision == Decision.NONE && isAdministrator()));
    }
}
