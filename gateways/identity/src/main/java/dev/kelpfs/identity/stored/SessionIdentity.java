package dev.kelpfs.identity.stored;

import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identities.KeyHolder;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.Role;
import dev.kelpfs.identity.ldap.LdapDirectory;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.PolicySet;
import dev.kelpfs.wire.iam.UserTag;
import dev.kelpfs.wire.kelp.IamSession;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves the identity and permissions of a session. Stateless. */
final class SessionIdentity {
    private SessionIdentity() {}

    /**
     * Returns a session's identity, or empty if its role, its user or the access key that requested it has been deleted
     * or disabled.
     *
     * @param all the current identities
     */
    static Optional<Identity> of(IamSession session, Identities all) {
        Optional<Identity> user = all.holderOf(session.getUserKey())
                .map(KeyHolder::identity)
                .filter(holder -> holder.name().equals(session.getUser()));
        if (!session.getUserKey().isEmpty() && user.isEmpty()) return Optional.empty();
        Map<String, List<String>> keys = keys(session);
        if (!session.getRole().isEmpty()) {
            return all.role(session.getRole())
                    .filter(role -> role.id().equals(session.getRoleId()))
                    .map(role -> Identity.ofRole(role, rolePrincipal(role, session, keys, limits(session, all))));
        }
        if (!session.getProvider().isEmpty()) return Optional.of(external(session, keys, all));
        if (!session.getFederated()) {
            return user.map(known -> {
                // The key of a service account may have a policy of its own, which its sessions must keep.
                List<Policy> limits = new ArrayList<>(known.principal().limits().all());
                limits.addAll(limits(session, all));
                return known.as(known.principal().inSession(keys, limits));
            });
        }
        return user.map(known -> known.as(
                federatedPrincipal(known.principal().account(), session.getName(), keys, limits(session, all))));
    }

    /**
     * Returns the identity of a directory user, or of a web identity session without a role. The session lists the
     * policies to grant; a deleted policy grants nothing.
     */
    private static Identity external(IamSession session, Map<String, List<String>> keys, Identities all) {
        List<Policy> granted = session.getGrantedPolicyNamesList().stream()
                .flatMap(name -> all.policy(name).stream())
                .toList();
        // Names that callers choose cannot contain a slash, so no other session or user can pose as a directory user.
        boolean isLdap = session.getProvider().equals(LdapDirectory.PROVIDER);
        String name = isLdap ? LdapDirectory.PROVIDER + "/" + session.getName() : session.getName();
        String owner = isLdap ? name : Principal.DEFAULT_ACCOUNT;
        Principal principal = federatedPrincipal(Principal.DEFAULT_ACCOUNT, name, keys, limits(session, all));
        return Identity.of(name, new Identity.Account(owner, owner), List.of())
                .with(granted)
                .as(principal);
    }

    private static Map<String, List<String>> keys(IamSession session) {
        Map<String, List<String>> keys = new HashMap<>();
        // An identity provider can supply several values for one key.
        for (UserTag tag : session.getTagsList()) {
            Principal.tagKeys(Map.of(tag.getKey(), tag.getValue()))
                    .forEach((key, values) -> keys.merge(
                            key,
                            values,
                            (old, extraKeys) -> Stream.concat(old.stream(), extraKeys.stream())
                                    .toList()));
        }
        keys.put("sts:authentication", List.of("true"));
        keys.put(
                "aws:tokenissuetime",
                List.of(Instant.ofEpochSecond(session.getIssued()).toString()));
        if (!session.getSourceIdentity().isEmpty())
            keys.put("aws:sourceidentity", List.of(session.getSourceIdentity()));
        if (!session.getProvider().isEmpty()) keys.put("aws:federatedprovider", List.of(session.getProvider()));
        session.getClaimsMap().forEach((name, value) -> keys.put(name, List.of(value)));
        return keys;
    }

    /**
     * Returns the session policies. A deleted policy denies everything, because it may have been the most restrictive
     * one.
     */
    private static List<Policy> limits(IamSession session, Identities all) {
        List<Policy> limits = new ArrayList<>();
        for (String document : session.getPoliciesList())
            limits.add(Policy.storedForIdentity(document, alreadyValidated -> {}));
        for (String name : session.getPolicyNamesList())
            limits.add(all.policy(name).orElse(Policy.DENY_ALL));
        if (limits.isEmpty() && session.getFederated()) limits.add(Policy.DENY_ALL);
        return limits;
    }

    private static Principal rolePrincipal(
            Role role, IamSession session, Map<String, List<String>> extraKeys, List<Policy> limits) {
        Map<String, List<String>> keys = new HashMap<>(Principal.tagKeys(role.tags()));
        keys.putAll(extraKeys);
        String id = role.id() + ":" + session.getName();
        keys.put("aws:username", List.of());
        keys.put("aws:userid", List.of(id));
        keys.put("aws:principalarn", List.of(role.arn()));
        keys.put("aws:principalaccount", List.of(role.accountNumber()));
        keys.put("aws:principaltype", List.of("AssumedRole"));
        return new Principal(
                "arn:aws:sts::" + role.accountNumber() + ":assumed-role/" + role.shortName() + "/" + session.getName(),
                id,
                List.of(
                        role.arn(),
                        role.arn().replace("::" + Principal.DEFAULT_ACCOUNT + ":", ":::"),
                        role.id(),
                        "arn:aws:iam::" + role.accountNumber() + ":root",
                        role.accountNumber()),
                keys,
                new PolicySet(limits));
    }

    private static Principal federatedPrincipal(
            String account, String name, Map<String, List<String>> extraKeys, List<Policy> limits) {
        Map<String, List<String>> keys = new HashMap<>(extraKeys);
        String arn = "arn:aws:sts::" + account + ":federated-user/" + name;
        String id = account + ":" + name;
        keys.put("aws:username", List.of());
        keys.put("aws:userid", List.of(id));
        keys.put("aws:principalarn", List.of(arn));
        keys.put("aws:principalaccount", List.of(account));
        keys.put("aws:principaltype", List.of("FederatedUser"));
        return new Principal(
                arn, id, List.of("arn:aws:iam::" + account + ":root", account), keys, new PolicySet(limits));
    }
}
