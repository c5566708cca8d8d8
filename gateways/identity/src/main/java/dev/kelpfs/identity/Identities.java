package dev.kelpfs.identity;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.S3ApiConfiguration;
import dev.kelpfs.wire.iam.ServiceAccount;
import dev.kelpfs.wire.kelp.IamDetails;
import dev.kelpfs.wire.kelp.IamRole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A set of identities, indexed by access key. Immutable.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
public final class Identities {
    public static final Identities NONE = new Identities(
            Map.of(), Map.of(), Map.of(), Map.of(), new AttachedPolicies(S3ApiConfiguration.getDefaultInstance()));

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)}");
    private static final String INACTIVE = "Inactive";

    private final Map<String, KeyHolder> byKey;
    private final Map<String, Identity> byName;
    private final Map<String, Long> perAccount;
    /** The accounts that have their own root user, by account number. */
    private final Map<String, Identity.Account> separate;

    private final Map<String, Role> roles;
    private final AttachedPolicies policies;

    /** An identity and its access key. */
    public record KeyHolder(AccessKey key, Identity identity) {}

    private Identities(
            Map<String, KeyHolder> byKey,
            Map<String, Identity> byName,
            Map<String, Identity.Account> separate,
            Map<String, Role> roles,
            AttachedPolicies policies) {
        this.separate = Map.copyOf(separate);
        this.roles = Map.copyOf(roles);
        this.policies = policies;
        this.byKey = Map.copyOf(byKey);
        this.byName = Map.copyOf(byName);
        this.perAccount = byName.values().stream()
                .collect(Collectors.groupingBy(identity -> identity.account().id(), Collectors.counting()));
    }

    /**
     * Parses an identities file.
     *
     * @param environment resolves {@code ${NAME}} in keys, returning an empty string if unset; keys with an unset
     *     variable are ignored
     * @throws IllegalArgumentException if the file is invalid or two identities share a key; the message says where
     */
    public static Identities parse(String json, UnaryOperator<String> environment) {
        S3ApiConfiguration.Builder file = S3ApiConfiguration.newBuilder();
        try {
            JsonFormat.parser().ignoringUnknownFields().merge(json, file);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("invalid identities JSON: " + e.getMessage(), e);
        }
        file.getPoliciesList().forEach(policy -> Policy.ofIdentity(policy.getContent()));
        if (file.getServiceAccountsList().stream().anyMatch(account -> account.getExpiration() != 0)) {
            throw new IllegalArgumentException("service accounts with an expiration must be stored in the filer;"
                    + " use s3.serviceaccount.create in weed shell");
        }
        return of(StoredIam.of(file.build()), environment, Instant.EPOCH, problem -> {
            throw new IllegalArgumentException(problem);
        });
    }

    /**
     * Builds the identities of a configuration, including user and group policies, service account keys, and roles.
     *
     * @param now service accounts that have expired by this time are omitted
     * @param problems receives configuration errors, such as an access key shared by two identities, in which case the
     *     first identity keeps the key
     */
    public static Identities of(
            StoredIam all, UnaryOperator<String> environment, Instant now, Consumer<String> problems) {
        S3ApiConfiguration stored = all.users();
        Map<String, KeyHolder> byKey = new HashMap<>();
        Map<String, Identity> byName = new HashMap<>();
        AttachedPolicies policies = new AttachedPolicies(stored);
        Map<String, Identity.Account> separate = new HashMap<>();
        for (dev.kelpfs.wire.iam.Identity each : stored.getIdentitiesList()) {
            AccountName name = AccountName.of(each.getName());
            if (name.isRoot()) separate.put(name.account(), IamRecords.account(each, name.account(), true));
        }
        for (dev.kelpfs.wire.iam.Identity each : stored.getIdentitiesList()) {
            AccountName name = AccountName.of(each.getName());
            // Skip users whose account has no root user, since such an account has no owner.
            boolean isOrphan = !name.account().isEmpty() && !separate.containsKey(name.account());
            if (each.getDisabled() || each.getName().isEmpty() || isOrphan) continue;
            boolean isDefaultAccount = name.account().isEmpty();
            String number = isDefaultAccount
                    ? IamRecords.account(each, each.getName(), false).id()
                    : "";
            // Reject users that claim a separate account's number. Otherwise a caller who can create users with
            // arbitrary names could add members to any account.
            if (separate.containsKey(number)) {
                problems.accept(
                        "user " + each.getName() + " is disabled because it uses the number of separate account "
                                + number + "; give it a different name or account");
                continue;
            }
            List<Policy> attached = new ArrayList<>(policies.of(each));
            if (name.isRoot()) attached.addAll(policies.named(List.of(BuiltInPolicies.PREFIX + "AdministratorAccess")));
            // Only default-account users get action grants, because grants, unlike policies, apply to the buckets of
            // all accounts.
            Identity identity = Identity.of(
                            each.getName(),
                            isDefaultAccount
                                    ? IamRecords.account(each, each.getName(), false)
                                    : requireNonNull(separate.get(name.account())),
                            isDefaultAccount ? each.getActionsList() : List.of())
                    .with(attached);
            identity = identity.as(IamRecords.principal(
                    each, identity.account(), all.userDetails().get(each.getName())));
            byName.put(identity.name(), identity);
            for (AccessKey key : keys(each.getCredentialsList(), environment)) add(byKey, key, identity, problems);
        }
        for (ServiceAccount each : stored.getServiceAccountsList()) {
            Identity parent = byName.get(each.getParentUser());
            boolean isExpired = each.getExpiration() != 0 && each.getExpiration() <= now.getEpochSecond();
            if (parent == null || each.getDisabled() || isExpired) continue;
            String limit = all.serviceAccountPolicies().get(each.getId());
            Identity identity = each.getActionsCount() == 0 ? parent : parent.restrictedTo(each.getActionsList());
            if (limit != null)
                identity = parent.as(
                        parent.principal().inSession(Map.of(), List.of(Policy.storedForIdentity(limit, problems))));
            for (AccessKey key : keys(List.of(each.getCredential()), environment)) add(byKey, key, identity, problems);
        }
        Map<String, Role> roles = new HashMap<>();
        for (IamRole each : all.roles()) {
            IamDetails details = all.roleDetails().getOrDefault(each.getName(), IamDetails.getDefaultInstance());
            String number = AccountName.of(each.getName()).account();
            if (!number.isEmpty() && !separate.containsKey(number)) continue;
            Identity.Account account = separate.getOrDefault(
                    number, new Identity.Account(Principal.DEFAULT_ACCOUNT, Principal.DEFAULT_ACCOUNT));
            roles.put(each.getName(), IamRecords.role(each, account, details, policies, problems));
        }
        return new Identities(byKey, byName, separate, roles, policies);
    }

    private static void add(Map<String, KeyHolder> byKey, AccessKey key, Identity identity, Consumer<String> problems) {
        KeyHolder other = byKey.putIfAbsent(key.id(), new KeyHolder(key, identity));
        if (other == null) return;
        problems.accept("access key " + key.id() + " belongs to both " + other.identity.name() + " and "
                + identity.name() + "; give one of them a different key");
    }

    private static List<AccessKey> keys(List<Credential> credentials, UnaryOperator<String> environment) {
        List<AccessKey> keys = new ArrayList<>();
        for (Credential each : credentials) {
            String id = substitute(each.getAccessKey(), environment);
            String secret = substitute(each.getSecretKey(), environment);
            if (!id.isEmpty() && !secret.isEmpty() && !each.getStatus().equals(INACTIVE))
                keys.add(new AccessKey(id, secret));
        }
        return keys;
    }

    /** Substitutes variables, returning an empty string if any is unset. */
    private static String substitute(String text, UnaryOperator<String> environment) {
        boolean complete = VARIABLE.matcher(text)
                .results()
                .noneMatch(found -> environment.apply(found.group(1)).isEmpty());
        if (!complete) return "";
        return VARIABLE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(environment.apply(found.group(1))));
    }

    /** Returns a copy with an additional identity, which replaces any with the same key or name. */
    public Identities with(AccessKey key, Identity identity) {
        return with(new Identities(
                Map.of(key.id(), new KeyHolder(key, identity)),
                Map.of(identity.name(), identity),
                Map.of(),
                Map.of(),
                policies));
    }

    /** Returns a copy with additional identities, which replace any with the same key or name. */
    public Identities with(Identities others) {
        Map<String, KeyHolder> keys = new HashMap<>(byKey);
        keys.putAll(others.byKey);
        Map<String, Identity> names = new HashMap<>(byName);
        names.putAll(others.byName);
        Map<String, Identity.Account> accounts = new HashMap<>(separate);
        accounts.putAll(others.separate);
        return new Identities(keys, names, accounts, roles, policies);
    }

    public Optional<KeyHolder> holderOf(String accessKeyId) {
        return Optional.ofNullable(byKey.get(accessKeyId));
    }

    /** Returns an administrator's access key, or empty if no administrator has one. */
    public Optional<AccessKey> administrator() {
        return byKey.values().stream()
                .filter(holder -> holder.identity.isAdministrator())
                .map(KeyHolder::key)
                .min(Comparator.comparing(AccessKey::id));
    }

    /**
     * Returns a role by name.
     *
     * @param name the stored name
     */
    public Optional<Role> role(String name) {
        return Optional.ofNullable(roles.get(name));
    }

    /** Returns the role with the given ARN. */
    public Optional<Role> roleOf(String arn) {
        return role(storedName(arn))
                .filter(role -> arn.equals(role.arn()) || arn.equals(role.arn().replace(role.accountNumber(), "")));
    }

    /** Returns the user with the given ARN. */
    public Optional<Identity> userOf(String arn) {
        return named(storedName(arn)).filter(user -> user.principal().ownNames().contains(arn));
    }

    private String storedName(String arn) {
        String[] parts = arn.split(":", 6);
        String account = parts.length == 6 && separate.containsKey(parts[4]) ? parts[4] : "";
        return new AccountName(
                        account, arn.endsWith(":root") ? AccountName.ROOT : arn.substring(arn.lastIndexOf('/') + 1))
                .stored();
    }

    /** Returns whether the account with this number exists and has its own root user. */
    public boolean isSeparate(String account) {
        return separate.containsKey(account);
    }

    /**
     * Returns whether access to a bucket is cross-account, in which case both accounts must allow it. This applies when
     * the accounts differ and at least one has its own root user.
     *
     * @param owner the id of the account that owns the bucket
     */
    public boolean isCrossAccount(Identity caller, String owner) {
        if (caller.isAdministrator()) return false;
        return caller.account().isSeparate() ? !caller.account().id().equals(owner) : separate.containsKey(owner);
    }

    /** Returns an attachable policy by name, or by ARN for a built-in policy. */
    public Optional<Policy> policy(String name) {
        return policies.named(name);
    }

    /** Returns the identity with this name, if it is enabled. */
    public Optional<Identity> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns whether an identity has this name. */
    public boolean hasName(String name) {
        return byName.containsKey(name);
    }

    /**
     * Returns the principal names by which a bucket policy can refer to a caller. An anonymous request matches only the
     * wildcard. As in Ceph policies, an account id also works as a user name, unless an identity has that name.
     */
    public List<String> principals(Identity caller, boolean isAnonymous) {
        if (isAnonymous) return List.of("*");
        if (!caller.principal().isUser()) {
            return Stream.concat(caller.principal().ownNames().stream(), caller.principal().roleNames().stream())
                    .toList();
        }
        String account = caller.account().id();
        if (caller.account().isSeparate()) {
            return Stream.concat(
                            caller.principal().ownNames().stream(),
                            Stream.of("arn:aws:iam::" + account + ":root", account))
                    .toList();
        }
        List<String> names = new ArrayList<>(List.of(
                CallerKeys.arn(caller),
                "arn:aws:iam:::user/" + caller.name(),
                "arn:aws:iam::" + Principal.DEFAULT_ACCOUNT + ":root",
                Principal.DEFAULT_ACCOUNT,
                account,
                "arn:aws:iam::" + account + ":root",
                "arn:aws:iam::" + account + ":user/" + caller.name()));
        if (!hasName(account)) names.add("arn:aws:iam:::user/" + account);
        return names;
    }

    /** Returns the identity for unsigned requests, or empty if none is configured. */
    public Optional<Identity> anonymous() {
        return Optional.ofNullable(byName.get(Identity.ANONYMOUS));
    }

    /** Returns the account with this id, or empty if no identity belongs to it. */
    public Optional<Identity.Account> account(String id) {
        return accounts().filter(account -> account.id().equals(id)).findFirst();
    }

    /**
     * Returns whether an identity acts for its entire account: it is unrestricted, and is either the root user or the
     * account's only user. The identity may be stale, having been read before a configuration change.
     */
    public boolean isWholeAccount(Identity identity) {
        // A directory or web identity user may have the same name as an unrelated IAM user.
        if (!identity.principal().isUser() || identity.isRestricted() || !byName.containsKey(identity.name()))
            return false;
        return identity.account().isSeparate()
                ? identity.principal().isRoot()
                : perAccount.getOrDefault(identity.account().id(), 0L) == 1;
    }

    public Optional<Identity.Account> accountOfEmail(String email) {
        return accounts()
                .filter(account -> !email.isEmpty() && account.email().equalsIgnoreCase(email))
                .findFirst();
    }

    private Stream<Identity.Account> accounts() {
        return Stream.concat(
                separate.values().stream(),
                Stream.concat(byName.values().stream(), byKey.values().stream().map(KeyHolder::identity))
                        .map(Identity::account));
    }

    public boolean isEmpty() {
        return byKey.isEmpty() && byName.isEmpty();
    }
}
