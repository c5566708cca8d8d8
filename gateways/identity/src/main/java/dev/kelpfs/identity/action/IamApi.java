package dev.kelpfs.identity.action;

import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.ldap.LdapDirectory;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.protocol.Service;
import dev.kelpfs.identity.provider.IdentityProvider;
import dev.kelpfs.identity.provider.ProviderTokens;
import dev.kelpfs.identity.stored.CredentialGenerator;
import dev.kelpfs.identity.stored.IamAccount;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredIdentities;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Handles IAM and STS calls: looks up the action, authorizes the caller and runs the action. Thread-safe.
 *
 * <p>Source: docs/protocol/iam.md, Actions.
 */
public final class IamApi {
    /** Actions that all users may call on their own user. */
    private static final Set<String> SELF_SERVICE_ACTIONS =
            Set.of("GetUser", "ListAccessKeys", "ListUserPolicies", "ListAttachedUserPolicies", "ListGroupsForUser");

    private static final List<String> READ_PREFIXES = List.of("Get", "List", "Simulate");
    private static final Map<String, RecordKind<?>> NAMES =
            Map.of(Users.NAME, RecordKind.USERS, Groups.NAME, RecordKind.GROUPS, Roles.NAME, RecordKind.ROLES);
    private static final int MAX_NAME_LENGTH = 128;
    private static final String POLICY = "PolicyArn";

    private final FileTree tree;
    private final AccountActions.Dependencies dependencies;
    private final boolean isReadOnly;
    /** The actions of each account, created on the account's first call. */
    private final Map<IamAccount, AccountActions> byAccount = new ConcurrentHashMap<>();

    /** The level of IAM access that a gateway exposes. */
    public enum Access {
        /** All actions, subject to the caller's permissions. */
        CHANGES,
        /** Only STS actions and IAM actions that do not modify users or policies. */
        READS,
        NONE
    }

    /**
     * Creates the API.
     *
     * @param isReadOnly whether mutating actions are denied
     * @param kinds maps a policy action to the corresponding identity action, such as {@code s3:GetObject} to Read
     * @param tokens verifies tokens issued by identity providers
     */
    public IamApi(
            FileTree tree,
            StoredIdentities identities,
            InstantSource clock,
            RandomGenerator random,
            boolean isReadOnly,
            Function<String, Optional<ActionKind>> kinds,
            ProviderTokens tokens) {
        this(
                tree,
                isReadOnly,
                new AccountActions.Dependencies(
                        identities, clock, new CredentialGenerator(random), kinds, tokens, Optional.empty()));
    }

    private IamApi(FileTree tree, boolean isReadOnly, AccountActions.Dependencies dependencies) {
        this.tree = tree;
        this.isReadOnly = isReadOnly;
        this.dependencies = dependencies;
    }

    /** Returns a copy that serves {@code AssumeRoleWithLDAPIdentity} if there is a directory. */
    public IamApi withLdap(Optional<LdapDirectory> directory) {
        return new IamApi(
                tree,
                isReadOnly,
                new AccountActions.Dependencies(
                        dependencies.identities(),
                        dependencies.clock(),
                        dependencies.newKeys(),
                        dependencies.kinds(),
                        dependencies.tokens(),
                        directory));
    }

    private AccountActions of(Call call) {
        return byAccount.computeIfAbsent(
                account(call),
                account -> new AccountActions(new IamFiles(tree, dependencies.clock(), account), dependencies));
    }

    private IamAccount account(Call call) {
        if (!call.action().equals("AssumeRoleWithWebIdentity")) return IamAccount.of(call.caller());
        // The call is unsigned, so use the role's account.
        String[] role = call.form().text("RoleArn").split(":", 6);
        return role.length == 6 && dependencies.identities().get().isSeparate(role[4])
                ? IamAccount.separate(role[4])
                : IamAccount.DEFAULT;
    }

    /**
     * Executes a call.
     *
     * @return the response document
     * @throws dev.kelpfs.identity.protocol.IamException if the call is rejected
     */
    public String respond(Call call, String requestId) throws IOException {
        return execute(call).toXml(call.service(), call.action(), requestId);
    }

    /** Like {@link #respond}, but returns the result as a value, for callers in this process. */
    public ResponseDocument execute(Call received) throws IOException {
        AccountActions accountActions = of(received);
        AccountActions.Action action = accountActions
                .find(received.service(), received.action())
                .orElseThrow(() -> IamError.NOT_IMPLEMENTED.failure(
                        received.service().code() + " action " + received.action() + " is not supported"));
        Call call = received.service() == Service.IAM ? canonicalize(received, accountActions.files()) : received;
        if (call.service() == Service.IAM) authorize(call, accountActions.files());
        ResponseDocument result = ResponseDocument.result(call.action());
        action.run(call, result);
        return result;
    }

    /**
     * Returns the call with names and ARNs in canonical form, so that authorization checks the record that will
     * actually be accessed. Names are looked up case-insensitively, and policy ARNs are resolved by their last segment
     * regardless of the path.
     */
    private static Call canonicalize(Call call, IamFiles files) throws IOException {
        if (call.isAnonymous()) return call;
        Call changed = call;
        if (call.form().has(POLICY)) {
            String name = new Arns(files.account()).policyName(call.form().required(POLICY));
            changed = changed.with(
                    POLICY, ManagedPolicies.arn(files, name).orElse(call.form().text(POLICY)));
        }
        for (Map.Entry<String, RecordKind<?>> each : NAMES.entrySet()) {
            String name = call.form().text(each.getKey());
            if (name.isEmpty()) continue;
            String stored = files.canonicalName(each.getValue(), call.form().name(each.getKey(), MAX_NAME_LENGTH));
            if (!stored.equals(name)) changed = changed.with(each.getKey(), stored);
        }
        return changed;
    }

    private void authorize(Call call, IamFiles files) throws IOException {
        if (call.isAnonymous())
            throw IamError.MISSING_AUTHENTICATION_TOKEN.failure("this call must be signed with an access key");
        boolean isMutation = READ_PREFIXES.stream().noneMatch(call.action()::startsWith);
        if (isMutation && isReadOnly) {
            throw IamError.ACCESS_DENIED.failure("users and policies are read-only on this gateway (-s3.iam.readOnly)");
        }
        String resource = resource(call, files);
        Identity caller = call.caller();
        boolean isUserSession =
                caller.principal().isUser() && !call.sessionToken().isEmpty();
        Decision decision = decide(call, resource);
        boolean isSelfService = SELF_SERVICE_ACTIONS.contains(call.action())
                && caller.principal().isUser()
                && (!call.form().has(Users.NAME) || call.form().text(Users.NAME).equals(call.userName()));
        boolean isAllowed = decision == Decision.ALLOW
                || (decision == Decision.NONE && (caller.isAdministrator() || isSelfService));
        if (isAllowed && !isUserSession) return;
        throw IamError.ACCESS_DENIED.failure("User: " + caller.principal().arn() + " is not authorized to perform: iam:"
                + call.action() + " on resource: " + resource
                + (isUserSession ? ", because GetSessionToken credentials cannot call IAM" : ""));
    }

    /**
     * Evaluates the caller's policies. As in Ceph, a policy may refer to resources in the default account with or
     * without the account number.
     */
    private static Decision decide(Call call, String resource) {
        String number = "arn:aws:iam::" + Principal.DEFAULT_ACCOUNT + ":";
        Set<Decision> decisions = Stream.of(
                        resource,
                        resource.replace(number, "arn:aws:iam:::"),
                        resource.replace("arn:aws:iam:::", number))
                .distinct()
                .map(each ->
                        call.caller().decide(new PolicyRequest(List.of(), "iam:" + call.action(), each, call::values)))
                .collect(Collectors.toSet());
        return decisions.contains(Decision.DENY)
                ? Decision.DENY
                : decisions.contains(Decision.ALLOW) ? Decision.ALLOW : Decision.NONE;
    }

    /** Returns the ARN of the resource that a call targets. */
    private static String resource(Call call, IamFiles files) throws IOException {
        String action = call.action();
        if (call.form().has(POLICY)
                && action.contains("Policy")
                && !action.startsWith("Attach")
                && !action.startsWith("Detach")) {
            return call.form().text(POLICY);
        }
        if (call.form().has(Roles.NAME))
            return resource(call, files, RecordKind.ROLES, Roles.NAME, Roles.MAX_NAME_LENGTH);
        if (call.form().has(Groups.NAME))
            return resource(call, files, RecordKind.GROUPS, Groups.NAME, Groups.MAX_NAME_LENGTH);
        if (call.form().has(Users.NAME))
            return resource(call, files, RecordKind.USERS, Users.NAME, Users.MAX_NAME_LENGTH);
        if (call.form().has("OpenIDConnectProviderArn")) return call.form().text("OpenIDConnectProviderArn");
        if (action.equals("CreateOpenIDConnectProvider")) {
            return new Arns(files.account())
                    .of(
                            RecordKind.PROVIDERS,
                            "/",
                            IdentityProvider.nameOf(call.form().text("Url")));
        }
        if (call.form().has("PolicySourceArn")) return call.form().text("PolicySourceArn");
        if (action.equals("CreatePolicy"))
            return resource(call, files, RecordKind.POLICIES, "PolicyName", Groups.MAX_NAME_LENGTH);
        // Authorize account-wide actions against "*". Otherwise a user allowed to manage only itself could read
        // information about all users.
        boolean isAccountWide =
                action.startsWith("List") || action.startsWith("GetAccount") || action.startsWith("Simulate");
        return call.caller().principal().isUser() && !isAccountWide
                ? call.caller().principal().arn()
                : "*";
    }

    private static String resource(Call call, IamFiles files, RecordKind<?> kind, String parameter, int maxNameLength)
            throws IOException {
        String name = call.form().name(parameter, maxNameLength);
        String path = call.action().startsWith("Create") && call.form().has("Path")
                ? call.form().path("Path")
                : files.find(kind, name)
                        .map(record -> record.details().getPath())
                        .orElse("/");
        return new Arns(files.account()).of(kind, path, name);
    }
}
