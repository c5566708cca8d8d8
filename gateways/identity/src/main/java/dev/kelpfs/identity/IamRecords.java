package dev.kelpfs.identity;

import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.wire.iam.UserTag;
import dev.kelpfs.wire.kelp.IamDetails;
import dev.kelpfs.wire.kelp.IamRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds accounts, users and roles from their stored records. Stateless. */
final class IamRecords {
    private IamRecords() {}

    /**
     * Returns a user's account.
     *
     * @param defaultId the id to use if the user has no account or is the account's root user
     */
    static Identity.Account account(dev.kelpfs.wire.iam.Identity user, String defaultId, boolean isSeparate) {
        String id = user.getAccount().getId().isEmpty() || isSeparate
                ? defaultId
                : user.getAccount().getId();
        String displayName = user.getAccount().getDisplayName().isEmpty()
                ? id
                : user.getAccount().getDisplayName();
        return new Identity.Account(id, displayName, user.getAccount().getEmailAddress(), isSeparate);
    }

    static Principal principal(
            dev.kelpfs.wire.iam.Identity user, Identity.Account account, @Nullable IamDetails details) {
        IamDetails known = details != null && !details.getId().isEmpty() ? details : null;
        boolean isAccount =
                !account.isSeparate() || AccountName.of(user.getName()).isRoot();
        return Principal.ofUser(
                user.getName(),
                account,
                known != null ? known.getPath() : "/",
                known != null ? known.getId() : isAccount ? account.id() : user.getName(),
                tags(user.getTagsList()));
    }

    static Role role(
            IamRole stored,
            Identity.Account account,
            IamDetails details,
            AttachedPolicies policies,
            Consumer<String> problems) {
        String path = details.getPath().isEmpty() ? "/" : details.getPath();
        List<Policy> all = new ArrayList<>(policies.named(stored.getPolicyNamesList()));
        stored.getInlinePoliciesMap()
                .forEach((name, document) -> all.add(Policy.storedForIdentity(
                                document,
                                problem -> problems.accept("cannot parse policy " + name + " of role "
                                        + stored.getName() + ": " + problem))
                        .named(name)));
        return new Role(
                stored.getName(),
                "arn:aws:iam::" + account.id() + ":role" + path
                        + AccountName.of(stored.getName()).name(),
                details.getId(),
                account,
                all,
                Policy.storedForRole(
                        stored.getTrustPolicy(),
                        problem -> problems.accept(
                                "cannot parse the trust policy of role " + stored.getName() + ": " + problem)),
                stored.getMaxSessionSeconds(),
                tags(details.getTagsList()),
                stored.getTrustedIdsMap());
    }

    private static Map<String, String> tags(List<UserTag> tags) {
        return tags.stream().collect(Collectors.toMap(UserTag::getKey, UserTag::getValue, (first, second) -> second));
    }
}
