package dev.kelpfs.s3.setting;

import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.Policy.Reason;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.s3.operation.Permissions.Reasons;
import java.util.Optional;

/** Explains in words why {@link Authorizer} denied a request. Stateless. */
final class RefusalReasons {
    private RefusalReasons() {}

    /**
     * Returns the clause that completes an "is not authorized to perform" message.
     *
     * @param bucketPolicy the bucket's policy; empty if it has none
     * @param canReadPolicy whether the caller may read that policy
     * @param isForeign whether this is cross-account access, which both the caller and the bucket must allow
     */
    static Reasons of(Identity caller, PolicyRequest asked, Optional<Policy> ofBucket, boolean knowsPolicy, boolean isForeign) {
        Optional<Reason> own = caller.explain(asked).filter(reason -> reason.decision() == Decision.DENY);
        if (own.isPresent()) {
            String whole = " with an explicit deny: " + own.get();
            // Users may read their own policies, but a role's can belong to another account.
            return new Reasons(whole, caller.principal().isUser() ? whole : " with an explicit deny in one of the session's policies");
        }
        Optional<Reason> denial = ofBucket.flatMap(policy -> policy.named("the bucket").explain(asked))
                .filter(reason -> reason.decision() == Decision.DENY);
        if (denial.isPresent()) {
            String text = " with an explicit deny in the bucket policy";
            String whole = text + ": " + denial.get().statement();
            return new Reasons(whole, knowsPolicy ? whole : text);
        }
        if (!caller.isWithinLimits(asked)) return same(" because no session policy allows it");
        boolean isSent = caller.explain(asked).isPresent();
        if (isForeign && isSent) return same(" because the bucket belongs to another account, which does not allow it");
        return same(" because no identity-based policy" + (isForeign ? "" : " or bucket policy") + " allows it");
    }

    private static Reasons same(String text) {
        return new Reasons(text, text);
    }
}
