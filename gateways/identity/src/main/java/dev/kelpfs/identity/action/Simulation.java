package dev.kelpfs.identity.action;

import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.Role;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.Policy.Reason;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.identity.policy.PolicySet;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.IamAccount;
import dev.kelpfs.identity.stored.StoredIdentities;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The policy simulator: reports how policies evaluate for given actions, and which statement decides. Only the bucket
 * policy passed in the call ({@code ResourcePolicy}) is considered, not the stored one.
 */
final class Simulation {
    private static final int MAX_PAIRS = 1000;
    private static final String S3_ARN_PREFIX = "arn:aws:s3:::";

    private final StoredIdentities identities;
    private final Function<String, Optional<ActionKind>> kinds;
    private final IamAccount account;

    /**
     * Creates a simulator.
     *
     * @param kinds maps a policy action to the corresponding identity action
     * @param account the account whose users and roles can be simulated
     */
    Simulation(StoredIdentities identities, Function<String, Optional<ActionKind>> kinds, IamAccount account) {
        this.account = account;
        this.identities = identities;
        this.kinds = kinds;
    }

    /** Simulates the permissions of a user or role. */
    void simulatePrincipal(Call call, ResponseDocument response) throws IOException {
        String arn = call.form().required("PolicySourceArn");
        Identities all = identities.latest();
        Optional<Identity> found = arn.contains(":role/") ? all.roleOf(arn).map(Simulation::ofRole) : all.userOf(arn);
        Identity identity = found.filter(
                        known -> IamAccount.of(known).separate().equals(account.separate()))
                .orElseThrow(() -> IamError.NO_SUCH_ENTITY.failure("user or role " + arn + " does not exist"));
        respond(call, response, identity);
    }

    private static Identity ofRole(Role role) {
        return Identity.ofRole(
                role, new Principal(role.arn(), role.id(), List.of(role.arn()), Map.of(), PolicySet.NONE));
    }

    /** Simulates the policies passed in the call, independent of any principal. */
    void simulatePolicies(Call call, ResponseDocument response) {
        if (call.form().texts("PolicyInputList").isEmpty())
            throw IamError.VALIDATION_ERROR.failure("PolicyInputList is missing");
        respond(call, response, Identity.of("nobody", new Identity.Account("nobody", "nobody"), List.of()));
    }

    private void respond(Call call, ResponseDocument response, Identity identity) {
        CallParameters form = call.form();
        List<Policy> policies = new ArrayList<>(identity.policies().all());
        List<String> inputs = form.texts("PolicyInputList");
        for (int i = 0; i < inputs.size(); i++) {
            policies.add(PolicyText.parsed(inputs.get(i), Policy::ofIdentity).named("PolicyInputList." + (i + 1)));
        }
        Optional<Policy> resourcePolicy = Optional.of(form.text("ResourcePolicy"))
                .filter(text -> !text.isEmpty())
                .map(text -> PolicyText.parsed(text, Policy::parse).named("ResourcePolicy"));
        Map<String, List<String>> keys = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (CallParameters entry : form.forms("ContextEntries")) {
            keys.put(entry.required("ContextKeyName"), entry.texts("ContextKeyValues"));
        }
        List<String> actions = form.texts("ActionNames");
        List<String> resources = form.has("ResourceArns.member.1") ? form.texts("ResourceArns") : List.of("*");
        if (actions.isEmpty()) throw IamError.VALIDATION_ERROR.failure("ActionNames is missing");
        if (actions.size() * resources.size() > MAX_PAIRS) {
            throw IamError.VALIDATION_ERROR.failure("at most " + MAX_PAIRS + " action/resource pairs are allowed, got "
                    + actions.size() * resources.size());
        }
        Identity simulated = identity.with(policies);
        List<String[]> pairs = new ArrayList<>();
        for (String action : actions) resources.forEach(resource -> pairs.add(new String[] {action, resource}));
        response.list(
                        "EvaluationResults",
                        pairs,
                        (member, pair) -> write(member, evaluate(simulated, resourcePolicy, keys, pair[0], pair[1])))
                .text("IsTruncated", false);
    }

    /**
     * The result for one action and resource.
     *
     * @param missing condition keys that the policies reference but the call does not supply
     */
    private record Result(
            String action, String resource, String decision, Optional<Reason> reason, Set<String> missing) {}

    private Result evaluate(
            Identity identity,
            Optional<Policy> resourcePolicy,
            Map<String, List<String>> context,
            String action,
            String resource) {
        Set<String> missing = new TreeSet<>();
        PolicyRequest request = new PolicyRequest(names(identity.principal()), action, resource, key -> {
            List<String> values = Optional.ofNullable(context.get(key))
                    .or(() -> callerValues(identity, key))
                    .orElse(List.of());
            if (values.isEmpty()) missing.add(key);
            return values;
        });
        Optional<Reason> own = identity.explain(request);
        Optional<Reason> bucketReason = resourcePolicy.flatMap(policy -> policy.explain(request));
        Optional<Reason> denial = own.or(() -> bucketReason)
                .filter(reason -> reason.decision() == Decision.DENY)
                .or(() -> bucketReason.filter(reason -> reason.decision() == Decision.DENY));
        Optional<Reason> reason =
                denial.or(() -> own).or(() -> bucketReason).or(() -> byAction(identity, action, resource));
        String decision = reason.isEmpty() ? "implicitDeny" : denial.isPresent() ? "explicitDeny" : "allowed";
        return new Result(action, resource, decision, reason, missing);
    }

    private static List<String> names(Principal principal) {
        List<String> names = new ArrayList<>(List.of(
                principal.arn(), principal.id(), principal.account(), "arn:aws:iam::" + principal.account() + ":root"));
        names.addAll(principal.roleNames());
        return names;
    }

    private static Optional<List<String>> callerValues(Identity identity, String key) {
        return switch (key) {
            case "aws:username" ->
                identity.principal().isUser() ? Optional.of(List.of(identity.name())) : Optional.empty();
            case "aws:userid" -> Optional.of(List.of(identity.principal().id()));
            case "aws:principalarn" -> Optional.of(List.of(identity.principal().arn()));
            case "aws:principalaccount" ->
                Optional.of(List.of(identity.principal().account()));
            default -> Optional.ofNullable(identity.principal().keys().get(key));
        };
    }

    /** Evaluates the identity's action grants, such as {@code Read:pictures}, as opposed to its policies. */
    private Optional<Reason> byAction(Identity identity, String action, String resource) {
        String path = resource.startsWith(S3_ARN_PREFIX) ? resource.substring(S3_ARN_PREFIX.length()) : "";
        int slash = path.indexOf('/');
        String bucket = slash < 0 ? path : path.substring(0, slash);
        Optional<ActionKind> kind = kinds.apply(action.toLowerCase(Locale.ROOT));
        boolean isAllowed = identity.isAdministrator()
                || (kind.isPresent()
                        && identity.isAllowed(kind.get(), bucket, slash < 0 ? "" : path.substring(slash + 1)));
        return isAllowed ? Optional.of(new Reason(Decision.ALLOW, identity.name(), "actions")) : Optional.empty();
    }

    private static void write(ResponseDocument response, Result result) {
        response.text("EvalActionName", result.action)
                .text("EvalResourceName", result.resource)
                .text("EvalDecision", result.decision)
                .list(
                        "MatchedStatements",
                        result.reason.stream().toList(),
                        (member, reason) -> member.text("SourcePolicyId", reason.policy() + ", " + reason.statement())
                                .text("SourcePolicyType", type(reason)))
                .texts("MissingContextValues", result.missing);
    }

    private static String type(Reason reason) {
        if (reason.statement().equals("actions")) return "none";
        return reason.policy().equals("ResourcePolicy")
                ? "resource"
                : reason.policy().startsWith("arn:") ? "aws-managed" : "user-managed";
    }
}
