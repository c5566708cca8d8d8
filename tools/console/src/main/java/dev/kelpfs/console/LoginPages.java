package dev.kelpfs.console;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.admin.ConsoleSession.Origin;
import dev.kelpfs.console.login.BrowserName;
import dev.kelpfs.console.login.LoginGrant;
import dev.kelpfs.console.login.LoginLinks;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSessions;
import dev.kelpfs.console.login.LoginSessions.NewSession;
import dev.kelpfs.console.login.LoginThrottle;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLayout;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Query;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities.KeyHolder;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles login with an access key, an LDAP password or a login link, and logout. */
final class LoginPages implements ProviderPages.Outcome {
    static final String PATH = "login";
    private static final Logger LOG = LoggerFactory.getLogger(LoginPages.class);
    private static final int MAX_FORM_BYTES = 16 << 10;
    private static final String INVALID_CREDENTIALS = "Invalid access key or secret key.";

    private final LoginSessions sessions;
    private final ProviderPages providers;
    private final Optional<LdapLogins> ldap;
    private final LoginLinks links;
    private final LoginThrottle failedLogins;
    private final Administrator administrator;
    private final boolean hasTls;
    private final Consumer<LoginSession> onLogin;

    /** The administrator login configured by flags, and the access key that the console uses on its behalf. */
    record Administrator(Optional<ConsoleConfig.Login> login, Supplier<Optional<AccessKey>> key) {
        private boolean isNamed(String user) {
            return login.filter(known -> known.user().equals(user)).isPresent();
        }
    }

    /**
     * Creates the login pages.
     *
     * @param hasTls whether the port itself serves TLS
     * @param onLogin called for each new session
     */
    LoginPages(
            LoginSessions sessions,
            ProviderPages providers,
            Optional<LdapLogins> ldap,
            LoginLinks links,
            LoginThrottle failedLogins,
            Administrator administrator,
            boolean hasTls,
            Consumer<LoginSession> onLogin) {
        this.sessions = sessions;
        this.providers = providers;
        this.ldap = ldap;
        this.links = links;
        this.failedLogins = failedLogins;
        this.administrator = administrator;
        this.hasTls = hasTls;
        this.onLogin = onLogin;
    }

    /** Returns whether the path is one of the login pages, which require no session. */
    static boolean has(String path) {
        return path.equals(PATH)
                || path.equals(ProviderPages.AUTHORIZE_PATH)
                || path.equals(ProviderPages.CALLBACK_PATH);
    }

    Response respond(String path, Request request) throws IOException {
        if (path.equals(PATH)) return login(request);
        // A HEAD request, e.g. from a link scanner, must not consume the authorization code.
        if (!request.method().name().equals("GET"))
            throw new HttpException(405, "method not allowed: expected GET, got " + request.method());
        return path.equals(ProviderPages.AUTHORIZE_PATH)
                ? providers.authorize(request, this)
                : providers.callback(request, this);
    }

    private Response login(Request request) throws IOException {
        String link = request.parameter("link").orElse("");
        if (request.isRead())
            return link.isEmpty()
                    ? form(
                            200,
                            "",
                            providers.knownTitle(request.parameter("logout").orElse("")))
                    : linkForm(link);
        byte[] body = new BodyInputStream(request.body()).readNBytes(MAX_FORM_BYTES);
        Query form = Query.parse(new String(body, UTF_8));
        String token = form.first("link").orElse("");
        if (!token.isEmpty()) {
            return links.redeem(token)
                    .flatMap(sessions::holder)
                    .map(holder -> begin(request, LoginGrant.ofLink(holder)))
                    .orElseGet(() -> reject(
                            403,
                            "This login link has already been used or has expired (links are valid for 10"
                                    + " minutes). Restart the server to get a new one."));
        }
        return withKey(
                request,
                form.first("key").orElse("").strip(),
                form.first("secret").orElse(""));
    }

    private Response withKey(Request request, String key, String secret) {
        List<String> throttleKeys =
                List.of("address " + PageContext.address(request), "key " + key.toLowerCase(Locale.ROOT));
        if (failedLogins.isThrottled(throttleKeys))
            return reject(429, "Too many failed login attempts. Try again in a minute.");
        // Take the same time for an unknown key as for a wrong secret.
        boolean isByFlag = administrator.isNamed(key);
        Optional<KeyHolder> holder = isByFlag
                ? administrator.key.get().map(AccessKey::id).flatMap(sessions::holder)
                : key.isEmpty() ? Optional.empty() : sessions.holder(key);
        String expected = isByFlag
                ? administrator.login.get().password()
                : holder.map(known -> known.key().secret()).orElse("unknown");
        boolean matches =
                MessageDigest.isEqual(expected.getBytes(UTF_8), secret.strip().getBytes(UTF_8));
        if (matches && holder.isPresent()) {
            return begin(request, isByFlag ? LoginGrant.ofPassword(holder.get()) : LoginGrant.ofKey(holder.get()));
        }
        if (ldap.isPresent() && holder.isEmpty() && !isByFlag) {
            try {
                Optional<LoginGrant> grant = ldap.get().authenticate(key, secret, request);
                if (grant.isPresent()) return begin(request, grant.get());
            } catch (IOException e) {
                LOG.warn("LDAP login failed: {}", e.getMessage());
                failedLogins.add(throttleKeys);
                return reject(502, "The LDAP directory is unavailable. You can log in with an access key instead.");
            }
        }
        failedLogins.add(throttleKeys);
        return reject(
                403,
                ldap.isPresent() ? "Invalid credentials, or no policy is granted to this user." : INVALID_CREDENTIALS);
    }

    @Override
    public Response begin(Request request, LoginGrant grant) {
        Origin origin = new Origin(
                PageContext.address(request),
                BrowserName.of(request.header("user-agent").orElse("")));
        sessions.endSessionsOf(request);
        NewSession started = sessions.begin(grant, origin, isSecure(request));
        onLogin.accept(started.session());
        return PageContext.redirect("./").header("Set-Cookie", started.cookie());
    }

    Response logout(LoginSession session) {
        Response response;
        try {
            sessions.end(session.id());
            response = PageContext.redirect(PageLinks.to(
                    PATH, "logout", session.isFederated() ? session.stored().loginMethod() : ""));
        } catch (IOException e) {
            response = reject(
                    503,
                    "You are logged out in this browser, but the filer is unreachable, so the session may remain"
                            + " valid for up to an hour.");
        }
        return response.header("Set-Cookie", sessions.clearCookieHeader());
    }

    /** Returns whether the browser connected over HTTPS. Headers from untrusted proxies have already been stripped. */
    @Override
    public boolean isSecure(Request request) {
        return request.header("x-forwarded-proto")
                .map("https"::equalsIgnoreCase)
                .orElse(hasTls);
    }

    @Override
    public Response reject(int status, String reason) {
        return form(status, reason, "");
    }

    private Response form(int status, String problem, String loggedOutOf) {
        return PageLayout.small(
                status, "Log in", TEMPLATES.loginForm(problem, providers.all(), loggedOutOf, ldap.isPresent()));
    }

    /**
     * Redeems the link through a form, so that link previews and prefetches do not consume it. The script submits it
     * immediately.
     */
    private static Response linkForm(String token) {
        return PageLayout.small(200, "Welcome", TEMPLATES.loginLink(token));
    }
}
