package dev.kelpfs.console.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities.KeyHolder;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.shell.console.ConsoleSession;
import dev.kelpfs.shell.console.ConsoleSession.Credentials;
import dev.kelpfs.shell.console.ConsoleSession.Origin;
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
 * The sessions of users, which the filer keeps for all consoles. They end after 12 hours, after an hour without use, and as soon as the
 * access key is deleted, replaced or disabled. An identity provider is asked again as often as it wants that. Safe for all threads.
 */
public final class LoginSessions {
    /** Of one user. A new one ends the one that was not used for the longest time. */
    private static final int MOST_OF_USER = 20;
    private static final Logger LOG = LoggerFactory.getLogger(LoginSessions.class);
    private static final Duration BETWEEN_NOTES = Duration.ofMinutes(1);
    private static final int LOCKS = 64;

    private final SessionFiles files;
    private final StoredIdentities identities;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Setting setting;
    /** A provider takes each renewal once, so requests of one session must not ask at the same time. */
    private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();

    /**
     * What differs between consoles.
     *
     * @param port of the console, because cookies of all ports of a host are in one place
     * @param password of the login by the flags, with which its sessions end; empty for none
     */
    public record Setting(int port, String password, LoginRenewal renewal) {
        private String cookie() {
            return "kelp-console-" + port;
        }
    }

    public LoginSessions(FileTree files, StoredIdentities identities, InstantSource clock, RandomGenerator random, Setting setting) {
        this.files = new SessionFiles(files, clock);
        this.identities = identities;
        this.clock = clock;
        this.random = random;
        this.setting = setting;
    }

    /** A session and the header that gives the browser its cookie. */
    public record Begun(LoginSession session, String cookie) {}

    /** The holder of a key, if it is enabled. */
    public Optional<KeyHolder> holder(String accessKeyId) {
        return holder(accessKeyId, "");
    }

    private Optional<KeyHolder> holder(String accessKeyId, String token) {
        try {
            return Optional.of(identities.holderOf(accessKeyId, token));
        } catch (IamException unknown) {
            return Optional.empty();
        }
    }

    /**
     * Begins a session.
     *
     * @param isSecure whether the browser came by HTTPS: over HTTP it would not keep a cookie with {@code Secure}
     */
    public Begun begin(LoginGrant grant, Origin origin, boolean isSecure) {
        SessionCookie cookie = SessionCookie.make(grant.subject(), random);
        Instant now = clock.instant();
        Instant longest = now.plus(ConsoleSession.LONGEST);
        Instant valid = earlier(grant.validUntil(), longest);
        ConsoleSession stored = new ConsoleSession(cookie.id(), grant.user(), grant.way(), now, now,
                grant.renewal().isEmpty() ? valid : longest, origin, credentials(cookie, grant, valid));
        files.add(stored);
        endOldest(SessionCookie.ofUser(stored.id()));
        // Without a path it belongs to the directory of the page, so it also fits below a proxy's path.
        String header = setting.cookie() + "=" + cookie.value() + "; HttpOnly; SameSite=Lax" + (isSecure ? "; Secure" : "");
        return new Begun(session(stored, grant.holder()), header);
    }

    private Credentials credentials(SessionCookie cookie, LoginGrant grant, Instant validUntil) {
        AccessKey key = grant.holder().key();
        return new Credentials(key.id(), grant.token(), cookie.proof(secret(key, grant.way())), cookie.seal(grant.renewal(), random),
                validUntil);
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private String secret(AccessKey key, String way) {
        return key.secret() + (way.equals(LoginGrant.PASSWORD) ? "\n" + setting.password : "");
    }

    private LoginSession session(ConsoleSession stored, KeyHolder holder) {
        return new LoginSession(stored, holder.key(), holder.identity(),
                identities.session(stored.credentials().token()).map(session -> Instant.ofEpochSecond(session.getExpires())));
    }

    private void endOldest(String ofUser) {
        try {
            List<ConsoleSession> all = files.list(ofUser);
            all.sort(Comparator.comparing(ConsoleSession::used).reversed());
            for (ConsoleSession old : all.stream().skip(MOST_OF_USER).toList()) files.delete(old.id());
        } catch (IOException silent) {
            // The next login does it.
            LOG.debug("failed to evict old sessions", silent);
        }
    }

    /**
     * The session of a request; empty if there is none, or it has ended.
     *
     * @throws IOException if an identity provider has to say whether it goes on, and does not answer
     */
    public Optional<LoginSession> of(Request request) throws IOException {
        for (String value : RequestCookies.of(request, setting.cookie())) {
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
        Optional<ConsoleSession> valid = stored.filter(session -> !session.isOver(now));
        if (valid.isPresent() && isDue(valid.get(), now)) valid = renewed(cookie, request, now);
        Optional<LoginSession> found = valid.flatMap(session -> holder(session.credentials().accessKey(), session.credentials().token())
                .filter(holder -> isEqual(cookie.proof(secret(holder.key(), session.way())), session.credentials().proof()))
                .map(holder -> session(session, holder)));
        if (found.isEmpty()) {
            // Else it would go on when the key is switched on again.
            endQuietly(cookie.id());
        } else if (!now.isBefore(found.get().stored().used().plus(BETWEEN_NOTES))) {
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
            Optional<LoginGrant> grant = setting.renewal.renew(old.way(), renewal.get(), request)
                    .filter(again -> cookie.isOf(again.subject()));
            // Another console may have asked with the same renewal.
            if (grant.isEmpty()) return files.find(cookie.id()).filter(session -> !isDue(session, now));
            Credentials next = credentials(cookie, grant.get(), grant.get().validUntil());
            files.change(cookie.id(), session -> session.usedAt(now).with(next));
            return Optional.of(old.usedAt(now).with(next));
        }
    }

    private void endQuietly(String id) {
        try {
            end(id);
        } catch (IOException silent) {
            LOG.debug("failed to delete an invalid session from the filer", silent);
        }
    }

    /** The header that deletes the cookie. */
    public String withoutCookie() {
        return setting.cookie() + "=; HttpOnly; SameSite=Lax; Max-Age=0";
    }

    /** Ends a session at all consoles. @throws IOException if the filer does not answer, so that others still accept it */
    public void end(String id) throws IOException {
        files.delete(id);
    }

    /** Ends those of a browser that logs in anew, because it forgets their cookies. */
    public void endThoseOf(Request request) {
        for (String value : RequestCookies.of(request, setting.cookie())) {
            SessionCookie.read(value).ifPresent(cookie -> endQuietly(cookie.id()));
        }
    }

    /** All sessions, the last used first. */
    public List<ConsoleSession> all() throws IOException {
        return sorted(files.list(""));
    }

    /** Those of the same user. */
    public List<ConsoleSession> ofSameUser(LoginSession session) throws IOException {
        return sorted(files.list(SessionCookie.ofUser(session.id())));
    }

    private static List<ConsoleSession> sorted(List<ConsoleSession> sessions) {
        return sessions.stream().sorted(Comparator.comparing(ConsoleSession::used).reversed()).toList();
    }
}
