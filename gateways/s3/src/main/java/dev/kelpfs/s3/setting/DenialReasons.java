package dev.kelpfs.s3.setting;

import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.Policy.Reason;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.s3.operation.Permissions.Reasons;
import java.util.Optional;

/** Builds human-readable explanations of why {@link Authorizer} denied a request. Stateless. */
final class DenialReasons {
    private DenialReasons() {}

    /**
     * Returns the clause that completes an "is not authorized to perform" message.
     *
     * @param bucketPolicy the bucket's policy; empty if it has none
     * @param canReadPolicy whether the caller may read that policy
     * @param isCrossAccount whether this is cross-account access, which both the caller and the bucket must allow
     */
    static Reasons of(
            Identity caller,
            PolicyRequest request,
            Optional<Policy> bucketPolicy,
            boolean canReadPolicy,
            boolean isCrossAccount) {
        Optional<Reason> identityDenial = caller.explain(request).filter(reason -> reason.decision() == Decision.DENY);
        if (identityDenial.isPresent()) {
            String full = " with an explicit deny: " + identityDenial.get();
            // Show the denying statement only to users: a role's policies may belong to another account.
            return new Reasons(
                    full,
                    caller.principal().isUser() ? full : " with an explicit deny in one of the session's policies");
        }
        Optional<Reason> denial = bucketPolicy
                .flatMap(policy -> policy.named("the bucket").explain(request))
                .filter(reason -> reason.decision() == Decision.DENY);
        if (denial.isPresent()) {
            String text = " with an explicit deny in the bucket policy";
            String full = text + ": " + denial.get().statement();
            return new Reasons(full, canReadPolicy ? full : text);
        }
        if (!caller.isWithinLimits(request)) return same(" because no session policy allows it");
        boolean isAllowedByCaller = caller.explain(request).isPresent();
        if (isCrossAccount && isAllowedByCaller)
            return same(" because the bucket belongs to another account, which does not allow it");
        return same(" because no identity-based policy" + (isCrossAccount ? "" : " or bucket policy") + " allows it");
    }

    private static Reasons same(String text) {
        return new Reasons(text, text);
    }
}
