package dev.kelpfs.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.console.login.LoginGrant;
import dev.kelpfs.console.login.RequestCookies;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.provider.LoginAttempt;
import dev.kelpfs.identity.provider.TokenException;
import java.io.IOException;
import java.net.URI;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Handles the redirect to an identity provider and its callback. */
final class ProviderPages {
    /** Path that redirects to the provider. */
    static final String AUTHORIZE_PATH = "login-sso";
    /** Callback path that the provider redirects the browser to. */
    static final String CALLBACK_PATH = "login-callback";

    private static final int SECRET_BYTES = 32;
    private static final int MINUTES = 10;
    private static final String HOST = "[A-Za-z0-9.-]+(:[0-9]+)?|\\[[0-9a-fA-F:]+](:[0-9]+)?";

    private final ProviderLogins logins;
    private final RandomGenerator random;
    private final ConsoleLocation location;

    /**
     * The console's location.
     *
     * @param prefix path prefix that a proxy forwards without stripping
     */
    record ConsoleLocation(int port, String prefix) {}

    /** Handles the login outcome; implemented by the login page. */
    interface Outcome {
        Response begin(Request request, LoginGrant grant);

        /** Shows why the login failed. */
        Response reject(int status, String reason);

        boolean isSecure(Request request);
    }

    ProviderPages(ProviderLogins logins, RandomGenerator random, ConsoleLocation location) {
        this.logins = logins;
        this.random = random;
        this.location = location;
    }

    private String cookie() {
        return "kelp-login-" + location.port;
    }

    List<ProviderLogin> all() {
        return logins.all();
    }

    /** Returns the login method if it is a provider's title, and otherwise an empty string. */
    String knownTitle(String loginMethod) {
        return all().stream().anyMatch(each -> each.title().equals(loginMethod)) ? loginMethod : "";
    }

    /** Redirects the browser to a provider. */
    Response authorize(Request request, Outcome outcome) {
        Optional<ProviderLogin> provider =
                logins.named(request.parameter("provider").orElse(""));
        if (provider.isEmpty()) return outcome.reject(404, "Unknown identity provider.");
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        LoginAttempt attempt = new LoginAttempt(
                HexFormat.of().formatHex(secret), callback(request, provider.get(), outcome.isSecure(request)));
        try {
            String value = provider.get().name() + "." + attempt.secret() + "."
                    + Base64.getUrlEncoder()
                            .withoutPadding()
                            .encodeToString(attempt.redirectUri().toString().getBytes(UTF_8));
            return PageContext.redirect(logins.begin(provider.get(), attempt).toString())
                    .header(
                            "Set-Cookie",
                            cookie() + "=" + value + "; HttpOnly; SameSite=Lax; Max-Age=" + 60 * MINUTES
                                    + (outcome.isSecure(request) ? "; Secure" : ""));
        } catch (IOException e) {
            return outcome.reject(502, unreachable(provider.get(), e));
        }
    }

    private static String unreachable(ProviderLogin provider, IOException failure) {
        return provider.title() + " is unavailable: " + failure.getMessage()
                + ". You can log in with an access key instead.";
    }

    /**
     * Returns the callback URL exactly as the browser sees it. It is derived from the login page's URL, since only the
     * browser knows a path prefix that a proxy strips. The provider rejects unregistered URLs.
     */
    private URI callback(Request request, ProviderLogin provider, boolean isSecure) {
        if (provider.console().isPresent()) return provider.console().get().resolve(CALLBACK_PATH);
        String host = request.header("x-forwarded-host")
                .or(() -> request.header("host"))
                .filter(name -> name.matches(HOST))
                .orElse("localhost:" + location.port);
        String page = request.header("referer").orElse("").replaceFirst("[?#].*", "");
        boolean isOwn = page.matches("https?://[^/]+(/[A-Za-z0-9._~-]+)*/login[a-z-]*")
                && page.replaceFirst("https?://", "").startsWith(host + "/");
        return URI.create(isOwn ? page : (isSecure ? "https://" : "http://") + host + location.prefix + "/")
                .resolve(CALLBACK_PATH);
    }

    /** Handles the provider's callback and logs the user in. */
    Response callback(Request request, Outcome outcome) {
        Response response = handleCallback(request, outcome);
        // Login attempts are single-use, so clear the cookie.
        return response.addHeader("Set-Cookie", cookie() + "=; HttpOnly; SameSite=Lax; Max-Age=0");
    }

    private Response handleCallback(Request request, Outcome outcome) {
        String[] cookieParts = RequestCookies.of(request, cookie()).stream()
                .findFirst()
                .orElse("")
                .split("\\.");
        Optional<ProviderLogin> provider = cookieParts.length == 3 ? logins.named(cookieParts[0]) : Optional.empty();
        Optional<LoginAttempt> attempt = provider.flatMap(each -> attempt(cookieParts[1], cookieParts[2]))
                .filter(pending -> MessageDigest.isEqual(
                        pending.state().getBytes(UTF_8),
                        request.parameter("state").orElse("").getBytes(UTF_8)));
        if (attempt.isEmpty()) {
            return outcome.reject(
                    403,
                    "This login request has expired (after " + MINUTES
                            + " minutes), or was started in a different browser or at a different URL. Log in again.");
        }
        String issuer = provider.get().client().issuer();
        if (!request.parameter("iss").orElse(issuer).equals(issuer))
            return outcome.reject(403, "The response came from a different identity provider.");
        String code = request.parameter("code").orElse("");
        if (code.isEmpty()) {
            return outcome.reject(
                    403,
                    provider.get().title() + " denied the login: "
                            + request.parameter("error_description")
                                    .or(() -> request.parameter("error"))
                                    .orElse("no reason given"));
        }
        try {
            return outcome.begin(request, logins.finish(provider.get(), attempt.get(), code, request));
        } catch (TokenException e) {
            return outcome.reject(403, provider.get().title() + ": " + e.getMessage());
        } catch (IamException e) {
            return outcome.reject(
                    403,
                    provider.get().title() + " authenticated you, but you are not authorized to use this console: "
                            + e.reason());
        } catch (IOException e) {
            return outcome.reject(502, unreachable(provider.get(), e));
        }
    }

    private static Optional<LoginAttempt> attempt(String secret, String callback) {
        try {
            return Optional.of(new LoginAttempt(
                    secret, URI.create(new String(Base64.getUrlDecoder().decode(callback), UTF_8))));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
