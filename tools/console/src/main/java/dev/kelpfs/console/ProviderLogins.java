package dev.kelpfs.console;

import dev.kelpfs.console.login.LoginGrant;
import dev.kelpfs.console.login.LoginSessions.LoginRenewal;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.Role;
import dev.kelpfs.identity.action.Call;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.protocol.Service;
import dev.kelpfs.identity.provider.AuthorizationCodeFlow;
import dev.kelpfs.identity.provider.AuthorizationCodeFlow.Login;
import dev.kelpfs.identity.provider.LoginAttempt;
import dev.kelpfs.identity.provider.ProviderTokens.Claims;
import dev.kelpfs.identity.provider.TokenException;
import dev.kelpfs.identity.stored.StoredIdentities;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges an identity provider's token for the permissions of a role or policies using
 * {@code AssumeRoleWithWebIdentity}, so that there is a single authorization path. Thread-safe.
 */
final class ProviderLogins implements LoginRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderLogins.class);
    private static final String ACTION = "AssumeRoleWithWebIdentity";
    private static final int MAX_SESSION_SECONDS = 43_200;
    private static final Call.Signer ANONYMOUS = new Call.Signer(
            Identity.of("anonymous", new Identity.Account("anonymous", "anonymous"), List.of()), "", "", true);

    private final List<ProviderLogin> all;
    private final AuthorizationCodeFlow flow;
    private final IamApi iam;
    private final StoredIdentities identities;
    private final InstantSource clock;

    ProviderLogins(
            List<ProviderLogin> all,
            AuthorizationCodeFlow flow,
            IamApi iam,
            StoredIdentities identities,
            InstantSource clock) {
        this.all = List.copyOf(all);
        this.flow = flow;
        this.iam = iam;
        this.identities = identities;
        this.clock = clock;
    }

    List<ProviderLogin> all() {
        return all;
    }

    Optional<ProviderLogin> named(String name) {
        return all.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /**
     * Returns the authorization URL to redirect the browser to.
     *
     * @throws IOException if the provider is unreachable
     */
    URI begin(ProviderLogin provider, LoginAttempt attempt) throws IOException {
        return flow.begin(provider.client(), attempt);
    }

    /**
     * Completes a login after the provider's callback.
     *
     * @throws IOException if the provider or the filer is unreachable
     * @throws TokenException if the provider rejects the login or its token is invalid
     * @throws IamException if the user may not assume the role
     */
    LoginGrant finish(ProviderLogin provider, LoginAttempt attempt, String code, Request request)
            throws IOException, TokenException {
        return grant(provider, flow.finish(provider.client(), attempt, code), request);
    }

    @Override
    public Optional<LoginGrant> renew(String loginMethod, String renewal, Request request) throws IOException {
        Optional<ProviderLogin> provider =
                all.stream().filter(each -> each.title().equals(loginMethod)).findFirst();
        if (provider.isEmpty() || renewal.isEmpty()) return Optional.empty();
        try {
            return Optional.of(grant(provider.get(), flow.renew(provider.get().client(), renewal), request));
        } catch (TokenException e) {
            if (e.problem() == TokenException.Problem.NO_KEYS) throw new IOException(e.getMessage(), e);
            LOG.info("ending session because {} rejected its renewal: {}", loginMethod, e.getMessage());
            return Optional.empty();
        } catch (IamException e) {
            LOG.info("ending {} session: {}", loginMethod, e.getMessage());
            return Optional.empty();
        }
    }

    private LoginGrant grant(ProviderLogin provider, Login login, Request request) throws IOException {
        Map<String, String> form = new HashMap<>();
        form.put("WebIdentityToken", login.token());
        Optional<String> name = name(login.claims());
        name.filter(text -> text.matches("[\\w+=,.@-]{2,64}")).ifPresent(text -> form.put("RoleSessionName", text));
        Optional<Role> role = identities.get().roleOf(provider.role());
        if (!provider.role().isEmpty()) form.put("RoleArn", provider.role());
        // Request the maximum duration, because presigned URLs expire with the session.
        int seconds = Math.min(
                MAX_SESSION_SECONDS,
                role.map(Role::maxSessionSeconds).orElse(provider.role().isEmpty() ? MAX_SESSION_SECONDS : 0));
        if (seconds > 0) form.put("DurationSeconds", Integer.toString(seconds));
        ResponseDocument session = callSts(iam, ACTION, form, request, clock.instant());
        String token = session.text("SessionToken");
        Instant expires = Instant.parse(session.text("Expiration"));
        return new LoginGrant(
                identities.holderOf(session.text("AccessKeyId"), token),
                token,
                "provider " + provider.client().issuer() + "\n" + login.claims().subject(),
                name.orElse(login.claims().subject()) + " (" + provider.title() + ")",
                provider.title(),
                login.expires().isBefore(expires) ? login.expires() : expires,
                login.refreshToken());
    }

    /** Makes an unsigned STS call on behalf of a browser. */
    static ResponseDocument callSts(IamApi iam, String action, Map<String, String> form, Request request, Instant now)
            throws IOException {
        return iam.execute(new Call(
                Service.STS,
                action,
                new CallParameters(form),
                ANONYMOUS,
                key -> PageContext.conditionKey(key, PageContext.address(request), now)));
    }

    /** Returns the user's display name. Unverified email addresses are ignored, since anyone could claim them. */
    private static Optional<String> name(Claims claims) {
        boolean isVerified = claims.texts("email_verified").equals(List.of("true"));
        return Stream.of(isVerified ? claims.texts("email") : List.<String>of(), claims.texts("preferred_username"))
                .flatMap(List::stream)
                .filter(text -> !text.isBlank())
                .findFirst();
    }
}
