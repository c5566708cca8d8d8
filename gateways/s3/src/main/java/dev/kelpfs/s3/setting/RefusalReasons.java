package dev.kelpfs.s3.setting;

import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.Policy.Reason;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.s3.operation.Permissions.Reasons;
import java.util.Optional;

/** Says in words why a request is refused, after {@link Authorizer} has done so. Pure. */
final class RefusalReasons {
    private RefusalReasons() {}

    /**
     * The end of a sentence about what somebody is not authorized to do.
     *
     * @param ofBucket the policy of the bucket; empty if it has none
     * @param knowsPolicy whether the caller may read it
     * @param isForeign whether both the caller and the bucket have to allow it
     */
    static Reasons of(Identity caller, PolicyRequest asked, Optional<Policy> ofBucket, boolean knowsPolicy, boolean isForeign) {
        Optional<Reason> own = caller.explain(asked).filter(reason -> reason.decision() == Decision.DENY);
        if (own.isPresent()) {
            String whole = " with an explicit deny: " + own.get();
            // Users may read their own policies, but those of a role can be another account's.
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
