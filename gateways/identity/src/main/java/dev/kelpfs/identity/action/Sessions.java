package dev.kelpfs.identity.action;

import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.Role;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.IamAccount;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.identity.stored.StoredIdentities.SignedSession;
import dev.kelpfs.wire.iam.UserTag;
import dev.kelpfs.wire.kelp.IamSession;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** STS actions, which issue temporary credentials. */
final class Sessions {
    private static final int MIN_SECONDS = 900;
    private static final int DEFAULT_SECONDS = 3600;
    private static final int MAX_ROLE_SECONDS = 43_200;
    private static final int DEFAULT_USER_SECONDS = 43_200;
    private static final int MAX_USER_SECONDS = 129_600;
    private static final int MAX_POLICY_LENGTH = 2048;
    private static final int MAX_POLICIES = 10;
    private static final int MAX_TOKEN_LENGTH = 6000;
    private static final int MAX_NAME_LENGTH = 64;
    private static final int MAX_FEDERATED_NAME_LENGTH = 32;

    private final StoredIdentities identities;
    private final InstantSource clock;

    Sessions(StoredIdentities identities, InstantSource clock) {
        this.identities = identities;
        this.clock = clock;
    }

    void callerIdentity(Call call, ResponseDocument response) {
        if (call.isAnonymous()) throw unsigned();
        Principal caller = call.caller().principal();
        response.text("UserId", caller.id()).text("Account", caller.account()).text("Arn", caller.arn());
    }

    private static String sessionName(Call call) {
        return call.userName().equals(AccountName.ROOT) ? "root" : call.userName();
    }

    /** Derives a session name from an external user name, replacing characters that are not allowed. */
    static String nameOf(String user) {
        String name = user.replaceAll("[^\\w+=,.@-]", "-").replaceFirst("^\\.", "-");
        return name.substring(0, Math.min(MAX_NAME_LENGTH, name.length()));
    }

    private static RuntimeException unsigned() {
        return IamError.MISSING_AUTHENTICATION_TOKEN.failure("this call must be signed with an access key");
    }

    void assumeRole(Call call, ResponseDocument response) throws IOException {
        CallParameters form = call.form();
        String name = form.optionalName("RoleSessionName", MAX_NAME_LENGTH).orElse(sessionName(call));
        IamSession.Builder session = newSession(call).setName(name).setSourceIdentity(form.text("SourceIdentity"));
        List<UserTag> tags = IamTags.of(form);
        if (IamTags.without(
                                session.getTagsList(),
                                tags.stream().map(UserTag::getKey).toList())
                        .size()
                < session.getTagsCount()) {
            throw IamError.INVALID_INPUT.failure("a transitive session tag cannot be overridden");
        }
        session.addAllTags(tags);
        session.addAllTransitiveTags(form.texts("TransitiveTagKeys"));
        if (form.text("RoleArn").isEmpty()) {
            limit(session, form, IamAccount.of(call.caller()));
            // Without a RoleArn, as sent by MinIO clients, the session gets the caller's own permissions.
            PolicyRequest policyRequest =
                    request(call, call.caller().principal().arn(), "sts:AssumeRole");
            if (call.caller().decide(policyRequest) == Decision.DENY) throw accessDenied(call);
            requireUser(call);
            respond(response, session, seconds(form, Optional.empty()), Optional.empty());
            return;
        }
        Role role = role(form.text("RoleArn"))
                .filter(found -> isTrusted(call, found, session))
                .orElseThrow(() -> accessDenied(call));
        limit(session, form, IamAccount.of(role));
        // As in AWS, a session cannot extend its lifetime through role chaining.
        int maxSeconds = call.caller().principal().isUser() ? role.maxSessionSeconds() : DEFAULT_SECONDS;
        session.setRole(role.name()).setRoleId(role.id());
        respond(
                response,
                session,
                form.number("DurationSeconds", MIN_SECONDS, maxSeconds, DEFAULT_SECONDS),
                Optional.of(role));
    }

    /**
     * Returns the same error for a missing role as for one that does not trust the caller, to prevent role name
     * enumeration.
     */
    private static RuntimeException accessDenied(Call call) {
        String role = call.form().text("RoleArn");
        return IamError.ACCESS_DENIED.failure(
                "User: " + call.caller().principal().arn() + " is not authorized to perform: sts:" + call.action()
                        + (role.isEmpty() ? "" : " on resource: " + role));
    }

    Optional<Role> role(String arn) {
        return identities.findOrReload(arn, () -> identities.get().roleOf(arn));
    }

    /**
     * Returns whether the role trusts the caller. If the trust policy names only the caller's account, the caller's own
     * policies must also allow assuming the role.
     */
    private static boolean isTrusted(Call call, Role role, IamSession.Builder session) {
        List<String> actions = new ArrayList<>(List.of("sts:AssumeRole"));
        if (session.getTagsCount() > 0) actions.add("sts:TagSession");
        if (!session.getSourceIdentity().isEmpty()) actions.add("sts:SetSourceIdentity");
        return actions.stream().allMatch(action -> isTrusted(call, role, action));
    }

    private static boolean isTrusted(Call call, Role role, String action) {
        Identity caller = call.caller();
        Principal principal = caller.principal();
        PolicyRequest policyRequest = new PolicyRequest(
                List.of(),
                action,
                role.arn(),
                key -> role.tagValue(key).map(List::of).orElseGet(() -> call.values(key)));
        Decision own = caller.decide(policyRequest);
        if (own == Decision.DENY || !caller.isWithinLimits(policyRequest)) return false;
        List<String> direct = new ArrayList<>(principal.ownNames());
        direct.addAll(principal.roleNames());
        // Drop names that referred to a different user when the trust policy was set.
        direct.removeIf(
                name -> !role.trustedIds().getOrDefault(name, principal.id()).equals(principal.id()));
        List<String> account = List.of("arn:aws:iam::" + principal.account() + ":root", principal.account());
        direct.removeAll(account);
        List<String> all = new ArrayList<>(direct);
        all.addAll(account);
        if (role.trust().decide(policyRequest.withPrincipals(all)) != Decision.ALLOW) return false;
        return own == Decision.ALLOW
                || caller.isAdministrator()
                || role.trust().decide(policyRequest.withPrincipals(direct)) == Decision.ALLOW;
    }

    private static PolicyRequest request(Call call, String resource, String action) {
        return new PolicyRequest(List.of(), action, resource, call::values);
    }

    /** Starts building a session that stays valid only while the caller's access key does. */
    private IamSession.Builder newSession(Call call) {
        if (call.isAnonymous()) throw unsigned();
        if (call.accessKeyId().isEmpty()) {
            throw IamError.ACCESS_DENIED.failure(
                    "a session requires an access key; sign the call with the key that the server printed"
                            + " at startup");
        }
        IamSession.Builder session = IamSession.newBuilder();
        Optional<IamSession> parent = identities.session(call.sessionToken());
        // The session's policies would replace the one that limits the key.
        if (parent.isEmpty() && !call.caller().principal().limits().isEmpty())
            throw IamError.ACCESS_DENIED.failure("a service account with a policy cannot request a session");
        if (parent.isEmpty()) return session.setUser(call.caller().name()).setUserKey(call.accessKeyId());
        List<UserTag> inherited = parent.get().getTagsList().stream()
                .filter(tag -> parent.get().getTransitiveTagsList().contains(tag.getKey()))
                .toList();
        return session.setUser(parent.get().getUser())
                .setUserKey(parent.get().getUserKey())
                .addAllTags(inherited)
                .addAllTransitiveTags(parent.get().getTransitiveTagsList());
    }

    /**
     * Restricts a session with the session policies in the request.
     *
     * @param account the account that owns the managed policies
     */
    void limit(IamSession.Builder session, CallParameters form, IamAccount account) {
        if (!form.text("Policy").isEmpty()) {
            String document = PolicyText.of(form, "Policy");
            if (document.length() > MAX_POLICY_LENGTH) {
                throw IamError.PACKED_POLICY_TOO_LARGE.failure(
                        "Policy is limited to " + MAX_POLICY_LENGTH + " characters, got " + document.length());
            }
            session.addPolicies(document);
        }
        List<CallParameters> arns = form.forms("PolicyArns");
        if (arns.size() > MAX_POLICIES)
            throw IamError.VALIDATION_ERROR.failure("PolicyArns is limited to " + MAX_POLICIES + " members");
        for (CallParameters arn : arns) {
            String name = account.stored(new Arns(account).policyName(arn.required("arn")));
            Optional<Policy> policy = identities.findOrReload(
                    "policy/" + name, () -> identities.get().policy(name));
            if (policy.isEmpty())
                throw IamError.NO_SUCH_ENTITY.failure("policy " + arn.required("arn") + " does not exist");
            session.addPolicyNames(name);
        }
    }

    /**
     * Returns the requested session duration in seconds, one hour by default.
     *
     * @param role the role whose maximum duration applies; without one the maximum is 12 hours
     */
    int seconds(CallParameters form, Optional<Role> role) {
        return form.number(
                "DurationSeconds",
                MIN_SECONDS,
                role.map(Role::maxSessionSeconds).orElse(MAX_ROLE_SECONDS),
                DEFAULT_SECONDS);
    }

    void sessionToken(Call call, ResponseDocument response) throws IOException {
        IamSession.Builder session = newSession(call).setName(sessionName(call));
        requireUser(call);
        respond(
                response,
                session,
                call.form().number("DurationSeconds", MIN_SECONDS, MAX_USER_SECONDS, DEFAULT_USER_SECONDS),
                Optional.empty());
    }

    private static void requireUser(Call call) {
        if (call.sessionToken().isEmpty()) return;
        throw IamError.ACCESS_DENIED.failure(
                "Cannot call " + call.action() + " with session credentials; sign with a user's access key");
    }

    void federationToken(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name("Name", MAX_FEDERATED_NAME_LENGTH);
        IamSession.Builder session =
                newSession(call).setName(name).setFederated(true).addAllTags(IamTags.of(call.form()));
        requireUser(call);
        limit(session, call.form(), IamAccount.of(call.caller()));
        respond(
                response,
                session,
                call.form().number("DurationSeconds", MIN_SECONDS, MAX_USER_SECONDS, DEFAULT_USER_SECONDS),
                Optional.empty());
        String account = call.caller().principal().account();
        response.open(
                "FederatedUser",
                user -> user.text("FederatedUserId", account + ":" + name)
                        .text("Arn", "arn:aws:sts::" + account + ":federated-user/" + name));
    }

    void respond(ResponseDocument response, IamSession.Builder session, int seconds, Optional<Role> role)
            throws IOException {
        long now = clock.instant().getEpochSecond();
        SignedSession signed = identities.sign(session.setIssued(now).setExpires(now + seconds));
        int size = signed.token().length();
        if (size > MAX_TOKEN_LENGTH) {
            throw IamError.PACKED_POLICY_TOO_LARGE.failure(
                    "session policies and tags exceed the combined size limit by "
                            + 100 * (size - MAX_TOKEN_LENGTH) / MAX_TOKEN_LENGTH + " percent");
        }
        response.open(
                "Credentials",
                keys -> keys.text("AccessKeyId", signed.key().id())
                        .text("SecretAccessKey", signed.key().secret())
                        .text("SessionToken", signed.token())
                        .time("Expiration", signed.expires()));
        role.ifPresent(assumed -> response.open(
                "AssumedRoleUser",
                user -> user.text("AssumedRoleId", assumed.id() + ":" + session.getName())
                        .text(
                                "Arn",
                                "arn:aws:sts::" + assumed.accountNumber() + ":assumed-role/" + assumed.shortName() + "/"
                                        + session.getName())));
        if (session.getPoliciesCount() + session.getPolicyNamesCount() + session.getTagsCount() > 0) {
            response.text("PackedPolicySize", Math.ceilDiv(100 * size, MAX_TOKEN_LENGTH));
        }
    }
}
