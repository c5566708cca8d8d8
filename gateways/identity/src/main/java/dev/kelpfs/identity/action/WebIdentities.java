package dev.kelpfs.identity.action;

import dev.kelpfs.filesystem.MemoryReads;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.Role;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.provider.ProviderTokens;
import dev.kelpfs.identity.provider.ProviderTokens.Claims;
import dev.kelpfs.identity.provider.TokenException;
import dev.kelpfs.identity.stored.IamAccount;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.UserTag;
import dev.kelpfs.wire.kelp.IamProvider;
import dev.kelpfs.wire.kelp.IamSession;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Issues sessions to callers authenticated by an identity provider, such as single sign-on users and Kubernetes
 * workloads.
 */
final class WebIdentities {
    private static final String ACTION = "sts:AssumeRoleWithWebIdentity";
    private static final String TAGS = "https://aws.amazon.com/tags";
    private static final int MAX_NAME_LENGTH = 64;

    private final Sessions sessions;
    private final Providers providers;
    private final ProviderTokens tokens;

    WebIdentities(Sessions sessions, Providers providers, ProviderTokens tokens) {
        this.sessions = sessions;
        this.providers = providers;
        this.tokens = tokens;
    }

    void assumeRole(Call call, ResponseDocument response) throws IOException {
        // May block to fetch the provider's keys.
        MemoryReads.requireBlockingAllowed();
        CallParameters form = call.form();
        Claims claims = claims(form.required("WebIdentityToken"));
        IamSession.Builder session = IamSession.newBuilder()
                .setProvider(providers.arn(claims.provider().name()))
                .setName(form.optionalName("RoleSessionName", MAX_NAME_LENGTH)
                        .orElseGet(() -> Sessions.nameOf(claims.subject())))
                .addAllTags(tags(claims))
                .addAllTransitiveTags(transitive(claims));
        Map<String, List<String>> keys = keys(claims);
        keys.forEach((key, values) -> {
            if (key.endsWith(":sub") || key.endsWith(":aud")) session.putClaims(key, values.getFirst());
        });
        session.getTagsList().forEach(tag -> {
            keys.computeIfAbsent("aws:requesttag/" + tag.getKey().toLowerCase(Locale.ROOT), _ -> new ArrayList<>())
                    .add(tag.getValue());
            keys.computeIfAbsent("aws:tagkeys", _ -> new ArrayList<>()).add(tag.getKey());
        });
        Optional<Role> role = form.text("RoleArn").isEmpty()
                ? Optional.empty()
                : Optional.of(requireTrustingRole(call, claims, keys, session.getTagsCount() > 0));
        sessions.limit(session, form, role.map(IamAccount::of).orElse(IamAccount.DEFAULT));
        if (role.isPresent())
            session.setRole(role.get().name()).setRoleId(role.get().id());
        else session.addAllGrantedPolicyNames(granted(claims));
        sessions.respond(response, session, sessions.seconds(form, role), role);
        response.text("SubjectFromWebIdentityToken", claims.subject())
                .text("Provider", claims.provider().issuer())
                .textIfAny(
                        "Audience",
                        claims.audience().isEmpty() ? "" : claims.audience().getFirst());
    }

    private Claims claims(String token) throws IOException {
        try {
            return tokens.check(token, issuer -> {
                try {
                    return providers.find(issuer).map(Providers::trusted);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (TokenException e) {
            throw switch (e.problem()) {
                case INVALID -> IamError.INVALID_IDENTITY_TOKEN.failure(String.valueOf(e.getMessage()));
                case EXPIRED -> IamError.EXPIRED_IDENTITY_TOKEN.failure(String.valueOf(e.getMessage()));
                case NO_KEYS -> IamError.PROVIDER_UNREACHABLE.failure(String.valueOf(e.getMessage()));
            };
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns a token's condition keys by lowercase name, such as {@code id.example.com/path:sub}. */
    private static Map<String, List<String>> keys(Claims claims) {
        Map<String, List<String>> keys = new HashMap<>();
        List<String> clientIds = new ArrayList<>(claims.audience());
        clientIds.addAll(claims.texts("azp"));
        // Expose each claim under the AWS key prefix and under the prefixes used by roles written for SeaweedFS.
        for (String prefix : List.of(claims.provider().name().toLowerCase(Locale.ROOT) + ":", "oidc:", "jwt:")) {
            for (String claim : claims.claims().keySet()) {
                List<String> texts = claims.texts(claim);
                if (!texts.isEmpty()) keys.put(prefix + claim.toLowerCase(Locale.ROOT), texts);
            }
            keys.put(prefix + "app_id", clientIds);
        }
        return keys;
    }

    private static Map<?, ?> tagClaim(Claims claims) {
        return claims.claims().get(TAGS) instanceof Map<?, ?> tags ? tags : Map.of();
    }

    private static List<UserTag> tags(Claims claims) {
        List<UserTag> tags = new ArrayList<>();
        if (tagClaim(claims).get("principal_tags") instanceof Map<?, ?> all) {
            all.forEach((key, value) -> {
                Collection<?> values = value instanceof Collection<?> several ? several : List.of(value);
                values.forEach(each -> tags.add(UserTag.newBuilder()
                        .setKey(String.valueOf(key))
                        .setValue(String.valueOf(each))
                        .build()));
            });
        }
        return IamTags.with(List.of(), tags);
    }

    private static List<String> transitive(Claims claims) {
        return tagClaim(claims).get("transitive_tag_keys") instanceof Collection<?> keys
                ? keys.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Returns the requested role if it trusts the token's subject. */
    private Role requireTrustingRole(Call call, Claims claims, Map<String, List<String>> keys, boolean hasTags) {
        String arn = providers.arn(claims.provider().name());
        List<String> names = List.of(
                arn,
                arn.replace("::" + Principal.DEFAULT_ACCOUNT + ":", ":::"),
                claims.provider().issuer(),
                claims.provider().name());
        List<String> actions = hasTags ? List.of(ACTION, "sts:TagSession") : List.of(ACTION);
        return sessions.role(call.form().text("RoleArn"))
                .filter(role -> actions.stream().allMatch(action -> {
                    PolicyRequest request = new PolicyRequest(
                            names,
                            action,
                            role.arn(),
                            key -> Optional.ofNullable(keys.get(key))
                                    .or(() -> role.tagValue(key).map(List::of))
                                    .orElseGet(() -> call.values(key)));
                    // If the provider has no client IDs, the token could have been issued to any application, so accept
                    // only trust statements with a condition on its claims.
                    Policy trust = claims.provider().clients().isEmpty()
                            ? role.trust().onlyWithConditionOn(keys.keySet())
                            : role.trust();
                    return trust.decide(request) == Decision.ALLOW;
                }))
                .orElseThrow(() -> IamError.ACCESS_DENIED.failure("Not authorized to perform " + ACTION));
    }

    /** Returns the policy names in the token, if the provider was registered with a policy claim. */
    private List<String> granted(Claims claims) throws IOException {
        Optional<StoredRecord<IamProvider>> provider =
                providers.find(claims.provider().issuer());
        Optional<String> claim = provider.flatMap(found -> Providers.tag(found, Providers.POLICY_TAG));
        if (claim.isEmpty()) {
            throw IamError.VALIDATION_ERROR.failure("RoleArn is missing; to omit it, tag the provider with "
                    + Providers.POLICY_TAG + ", set to the name of the claim that lists the policies");
        }
        if (claims.provider().clients().isEmpty()) {
            throw IamError.ACCESS_DENIED.failure(
                    "the provider has no client IDs, so its tokens can only be used to assume roles");
        }
        List<String> names = claims.texts(claim.get()).stream()
                .flatMap(text -> List.of(text.split(",")).stream())
                .map(String::strip)
                .toList();
        if (!names.isEmpty()) return names;
        throw IamError.ACCESS_DENIED.failure("the token has no " + claim.get() + " claim with policy names");
    }
}
