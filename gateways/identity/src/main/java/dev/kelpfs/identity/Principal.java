package dev.kelpfs.identity;

import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.PolicySet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A caller's identity as seen by policies. Immutable.
 *
 * @param arn for example {@code arn:aws:iam::000000000000:user/anna}
 * @param id a unique id that is never reused; a session's id ends with its name
 * @param roleNames empty for a user; otherwise all other names by which policies can refer to the caller, such as its
 *     role's ARN
 * @param keys the caller's condition keys, by lower-case name; an empty list means that the key has no value
 * @param limits the session policies; if there are any, one of them must allow the request
 */
public record Principal(
        String arn, String id, List<String> roleNames, Map<String, List<String>> keys, PolicySet limits) {
    /** The account number of identities that do not belong to a specific account. */
    public static final String DEFAULT_ACCOUNT = "000000000000";

    public Principal {
        roleNames = List.copyOf(roleNames);
        keys = Map.copyOf(keys);
    }

    /** Returns the principal of a user without an IAM record. */
    static Principal ofUser(String name, Identity.Account account) {
        return ofUser(name, account, "/", account.id(), Map.of());
    }

    /**
     * Returns the principal of a user.
     *
     * @param path for example {@code /} or {@code /a/b/}
     * @param tags tag values by key
     */
    static Principal ofUser(String name, Identity.Account account, String path, String id, Map<String, String> tags) {
        AccountName own = AccountName.of(name);
        String number = accountNumber(account, name);
        String arn = "arn:aws:iam::" + number + (own.isRoot() ? ":root" : ":user" + path + own.name());
        Map<String, List<String>> keys = new HashMap<>(tagKeys(tags));
        if (account.isSeparate()) {
            keys.put("aws:username", own.isRoot() ? List.of() : List.of(own.name()));
            keys.put("aws:userid", List.of(id));
            keys.put("aws:principalarn", List.of(arn));
            keys.put("aws:principalaccount", List.of(number));
        }
        return new Principal(arn, id, List.of(), keys, PolicySet.NONE);
    }

    /**
     * Returns an account's number for use in ARNs: the default number for an identity without an account, or empty, as
     * in Ceph, if the account id is not a number.
     */
    static String accountNumber(Identity.Account account, String name) {
        if (AccountName.isNumber(account.id())) return account.id();
        return account.id().equals(name) ? DEFAULT_ACCOUNT : "";
    }

    /** Returns the {@code aws:PrincipalTag/…} condition keys. */
    public static Map<String, List<String>> tagKeys(Map<String, String> tags) {
        Map<String, List<String>> keys = new HashMap<>();
        tags.forEach((key, value) -> keys.put("aws:principaltag/" + key.toLowerCase(Locale.ROOT), List.of(value)));
        return keys;
    }

    /**
     * Returns this principal within a session.
     *
     * @param sessionKeys the condition keys that the session adds
     */
    public Principal inSession(Map<String, List<String>> sessionKeys, List<Policy> policies) {
        Map<String, List<String>> all = new HashMap<>(keys);
        all.putAll(sessionKeys);
        return new Principal(arn, id, roleNames, all, new PolicySet(policies));
    }

    /** Returns whether this is a user rather than a role or federated session. */
    public boolean isUser() {
        return roleNames.isEmpty();
    }

    /**
     * Returns the principal names that match only this caller. In the default account, these include its ARN without an
     * account number, as in Ceph.
     */
    public List<String> ownNames() {
        if (!account().equals(DEFAULT_ACCOUNT)) return List.of(arn, id);
        return List.of(arn, id, "arn:aws:iam:::" + arn.substring(endOfAccount(arn) + 1));
    }

    /** Returns whether this principal is the root user of its account. */
    public boolean isRoot() {
        return arn.endsWith(":root");
    }

    /** Returns the account number in this principal's ARN. */
    public String account() {
        return accountOf(arn);
    }

    /** Extracts the account number from an IAM or STS ARN, which has no region: {@code arn:aws:iam::<number>:…}. */
    static String accountOf(String arn) {
        return arn.substring(arn.indexOf("::") + 2, endOfAccount(arn));
    }

    private static int endOfAccount(String arn) {
        return arn.indexOf(':', arn.indexOf("::") + 2);
    }
}
