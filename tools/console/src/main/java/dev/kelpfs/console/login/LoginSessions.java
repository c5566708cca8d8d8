package dev.kelpfs.console.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.admin.ConsoleSession;
import dev.kelpfs.admin.ConsoleSession.Credentials;
import dev.kelpfs.admin.ConsoleSession.Origin;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities.KeyHolder;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.stored.StoredIdentities;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * User sessions, stored in the filer and shared by all consoles. A session expires after 12 hours, after one hour of
 * inactivity, or as soon as its access key is deleted, rotated or disabled. Federated sessions are renewed as often as
 * the identity provider requires. Thread-safe.
 */
public final class LoginSessions {
    /** Maximum sessions per user. A new session evicts the least recently used one. */
    private static final int MAX_SESSIONS_PER_USER = 20;

    private static final Logger LOG = LoggerFactory.getLogger(LoginSessions.class);
    private static final Duration TOUCH_INTERVAL = Duration.ofMinutes(1);
    private static final int LOCKS = 64;

    private final SessionFiles files;
    private final StoredIdentities identities;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Settings settings;
    /** Refresh tokens are single-use, so requests in the same session must not renew concurrently. */
    private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();

    /**
     * Per-console settings.
     *
     * @param port the console's port; part of the cookie name, because cookies are shared across all ports of a host
     * @param password password of the login configured by flags; changing it invalidates those sessions. Empty for none
     */
    public record Settings(int port, String password, LoginRenewal renewal) {
        private String cookie() {
            return "kelp-console-" + port;
        }
    }

    public LoginSessions(
            FileTree files,
            StoredIdentities identities,
            InstantSource clock,
            RandomGenerator random,
            Settings settings) {
        this.files = new SessionFiles(files, clock);
        this.identities = identities;
        this.clock = clock;
        this.random = random;
        this.settings = settings;
    }

    /** A new session and the header value that sets its cookie. */
    public record NewSession(LoginSession session, String cookie) {}

    /** Returns the holder of an access key, if the key is enabled. */
    public Optional<KeyHolder> holder(String accessKeyId) {
        return holder(accessKeyId, "");
    }

    private Optional<KeyHolder> holder(String accessKeyId, String token) {
        identities.refresh();
        try {
            return Optional.of(identities.holderOf(accessKeyId, token));
        } catch (IamException e) {
            return Optional.empty();
        }
    }

    /**
     * Starts a session.
     *
     * @param isSecure whether the browser connected over HTTPS; over HTTP it would discard a {@code Secure} cookie
     */
    public NewSession begin(LoginGrant grant, Origin origin, boolean isSecure) {
        SessionCookie cookie = SessionCookie.create(grant.subject(), random);
        Instant now = clock.instant();
        Instant maxExpiry = now.plus(ConsoleSession.MAX_LIFETIME);
        Instant valid = earlier(grant.validUntil(), maxExpiry);
        ConsoleSession stored = new ConsoleSession(
                cookie.id(),
                grant.user(),
                grant.loginMethod(),
                now,
                now,
                grant.renewal().isEmpty() ? valid : maxExpiry,
                origin,
                credentials(cookie, grant, valid));
        files.add(stored);
        evictOldest(SessionCookie.userPrefix(stored.id()));
        // Without a Path the cookie is scoped to the page's directory, which also works behind a proxy prefix.
        String header =
                settings.cookie() + "=" + cookie.value() + "; HttpOnly; SameSite=Lax" + (isSecure ? "; Secure" : "");
        return new NewSession(session(stored, grant.holder()), header);
    }

    private Credentials credentials(SessionCookie cookie, LoginGrant grant, Instant validUntil) {
        AccessKey key = grant.holder().key();
        return new Credentials(
                key.id(),
                grant.token(),
                cookie.proof(secret(key, grant.loginMethod())),
                cookie.seal(grant.renewal(), random),
                validUntil);
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private String secret(AccessKey key, String loginMethod) {
        return key.secret() + (loginMethod.equals(LoginGrant.PASSWORD) ? "\n" + settings.password : "");
    }

    private LoginSession session(ConsoleSession stored, KeyHolder holder) {
        return new LoginSession(
                stored,
                holder.key(),
                holder.identity(),
                identities
                        .session(stored.credentials().token())
                        .map(session -> Instant.ofEpochSecond(session.getExpires())));
    }

    private void evictOldest(String ofUser) {
        try {
            List<ConsoleSession> all = files.list(ofUser);
            all.sort(Comparator.comparing(ConsoleSession::used).reversed());
            for (ConsoleSession old : all.stream().skip(MAX_SESSIONS_PER_USER).toList()) files.delete(old.id());
        } catch (IOException e) {
            // The next login will evict them.
            LOG.debug("failed to evict old sessions", e);
        }
    }

    /**
     * Returns the session of a request, or empty if there is none or it has expired.
     *
     * @throws IOException if the session must be renewed and the identity provider is unreachable
     */
    public Optional<LoginSession> of(Request request) throws IOException {
        for (String value : RequestCookies.of(request, settings.cookie())) {
            Optional<SessionCookie> cookie = SessionCookie.read(value);
            Optional<LoginSession> found = cookie.isEmpty() ? Optional.empty() : find(cookie.get(), request);
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    private Optional<LoginSession> find(SessionCookie cookie, Request request) throws IOException {
        Optional<ConsoleSession> stored = files.find(cookie.id());
        if (stored.isEmpty()) return Optional.empty();
        Instant now = clock.instant();
        Optional<ConsoleSession> valid = stored.filter(session -> !session.isExpired(now));
        if (valid.isPresent() && isDue(valid.get(), now)) valid = renewed(cookie, request, now);
        Optional<LoginSession> found = valid.flatMap(session -> holder(
                        session.credentials().accessKey(), session.credentials().token())
                .filter(holder -> isEqual(
                        cookie.proof(secret(holder.key(), session.loginMethod())),
                        session.credentials().proof()))
                .map(holder -> session(session, holder)));
        if (found.isEmpty()) {
            // Otherwise the session would be revived when the key is re-enabled.
            endQuietly(cookie.id());
        } else if (!now.isBefore(found.get().stored().used().plus(TOUCH_INTERVAL))) {
            files.change(cookie.id(), session -> session.usedAt(now));
        }
        return found;
    }

    private static boolean isDue(ConsoleSession session, Instant now) {
        return !now.isBefore(session.credentials().validUntil());
    }

    private static boolean isEqual(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(UTF_8), other.getBytes(UTF_8));
    }

    private Optional<ConsoleSession> renewed(SessionCookie cookie, Request request, Instant now) throws IOException {
        synchronized (locks.get(Math.floorMod(cookie.hashCode(), LOCKS))) {
            Optional<ConsoleSession> latest = files.find(cookie.id());
            if (latest.isEmpty() || !isDue(latest.get(), now)) return latest;
            ConsoleSession old = latest.get();
            Optional<String> renewal = cookie.open(old.credentials().renewal());
            if (renewal.isEmpty()) return Optional.empty();
            Optional<LoginGrant> grant = settings.renewal
                    .renew(old.loginMethod(), renewal.get(), request)
                    .filter(refreshed -> cookie.belongsTo(refreshed.subject()));
            // Another console may have renewed with the same refresh token.
            if (grant.isEmpty()) return files.find(cookie.id()).filter(session -> !isDue(session, now));
            Credentials next = credentials(cookie, grant.get(), grant.get().validUntil());
            files.change(cookie.id(), session -> session.usedAt(now).with(next));
            return Optional.of(old.usedAt(now).with(next));
        }
    }

    private void endQuietly(String id) {
        try {
            end(id);
        } catch (IOException e) {
            LOG.debug("failed to delete an invalid session from the filer", e);
        }
    }

    /** Returns the header value that clears the cookie. */
    public String clearCookieHeader() {
        return settings.cookie() + "=; HttpOnly; SameSite=Lax; Max-Age=0";
    }

    /**
     * Ends a session on all consoles.
     *
     * @throws IOException if the filer is unreachable, in which case other consoles still accept the session
     */
    public void end(String id) throws IOException {
        files.delete(id);
    }

    /** Ends the previous sessions of a browser that logs in again, since their cookies are about to be replaced. */
    public void endSessionsOf(Request request) {
        for (String value : RequestCookies.of(request, settings.cookie())) {
            SessionCookie.read(value).ifPresent(cookie -> endQuietly(cookie.id()));
        }
    }

    /** Returns all sessions, most recently used first. */
    public List<ConsoleSession> all() throws IOException {
        return sorted(files.list(""));
    }

    /** Returns all sessions of the same user. */
    public List<ConsoleSession> ofSameUser(LoginSession session) throws IOException {
        return sorted(files.list(SessionCookie.userPrefix(session.id())));
    }

    private static List<ConsoleSession> sorted(List<ConsoleSession> sessions) {
        return sessions.stream()
                .sorted(Comparator.comparing(ConsoleSession::used).reversed())
                .toList();
    }

    /** Renews logins with their identity provider. */
    @FunctionalInterface
    public interface LoginRenewal {
        /**
         * Renews a login.
         *
         * @param loginMethod the provider's display name
         * @return a grant with refreshed permissions; empty if the provider or the role denies access
         * @throws IOException if the provider is unreachable
         */
        Optional<LoginGrant> renew(String loginMethod, String renewal, Request request) throws IOException;
    }
}
