package dev.kelpfs.core.token;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The shared key that authenticates gRPC calls within a cluster: each call carries a JWT with the audience
 * {@code grpc}. The key can be rotated while in use. For a few minutes after a rotation, tokens signed with the old key
 * are still sent and accepted, which allows a rolling reload of the servers. Thread-safe.
 *
 * <p>Source: docs/protocol/configuration.md, gRPC tokens.
 */
public final class ClusterKey {
    private static final String AUDIENCE = "grpc";
    /** Token lifetime, far larger than any expected clock skew. */
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(10);

    private static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(5);
    private static final Duration OLD_KEY_SIGN_PERIOD = Duration.ofMinutes(5);
    private static final Duration OLD_KEY_ACCEPT_PERIOD = Duration.ofMinutes(10);
    /** How long a successful token verification is cached. */
    private static final Duration CACHE_TTL = Duration.ofMinutes(1);

    private static final int MAX_CACHED = 1000;

    /**
     * The current and previous keys.
     *
     * @param text the key, or empty if none
     * @param previous the key it replaced; unset if there was no recent rotation
     */
    private record Keys(String text, TokenKey now, TokenKey previous, Instant changed) {}

    private record Signed(Keys keys, String token, Instant renewal) {}

    private final InstantSource clock;
    private final TokenKey emptyKey;
    private volatile Keys keys;
    private volatile @Nullable Signed last;
    /** Cache of verified tokens, with the expiry time of each entry. */
    private final Map<String, Instant> verified = new ConcurrentHashMap<>();

    /**
     * Creates a cluster key.
     *
     * @param text the key, or empty if none
     */
    public ClusterKey(String text, InstantSource clock) {
        this.clock = clock;
        this.emptyKey = new TokenKey("", 0, clock);
        this.keys = new Keys(text, new TokenKey(text, 0, clock), emptyKey, Instant.EPOCH);
    }

    /** Creates a cluster key that uses the system clock, for applications and tools. */
    public ClusterKey(String text) {
        this(text, InstantSource.system());
    }

    /**
     * Selects the cluster key from the JWT keys in {@code security.toml}. Returns the first non-empty argument, or the
     * empty string, so that all processes with the same file choose the same key.
     */
    public static String textOf(String volumeWrites, String filerWrites, String volumeReads, String filerReads) {
        return Stream.of(volumeWrites, filerWrites, volumeReads, filerReads)
                .filter(key -> !key.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Rotates to a new key; the empty string removes the key. */
    public synchronized void rotateTo(String text) {
        if (text.equals(keys.text)) return;
        keys = new Keys(text, new TokenKey(text, 0, clock), keys.now, clock.instant());
        verified.clear();
    }

    /** Rotates to the current key of another instance. */
    public void rotateTo(ClusterKey other) {
        rotateTo(other.keys.text);
    }

    /** Returns whether a key is set; if not, calls need no token. */
    public boolean isSet() {
        return keys.now.isSet();
    }

    /** Returns the token to send with a call, or the empty string if there is no key. */
    public String token() {
        Keys current = keys;
        if (!current.now.isSet() && !current.previous.isSet()) return "";
        Instant now = clock.instant();
        Signed signed = last;
        if (signed != null && signed.keys == current && now.isBefore(signed.renewal)) return signed.token;
        boolean usesOld = current.previous.isSet() && now.isBefore(current.changed.plus(OLD_KEY_SIGN_PERIOD));
        String token = (usesOld ? current.previous : current.now).signAudience(AUDIENCE, TOKEN_LIFETIME);
        Instant renewal = usesOld ? current.changed.plus(OLD_KEY_SIGN_PERIOD) : now.plus(RENEWAL_INTERVAL);
        last = new Signed(current, token, renewal);
        return token;
    }

    /**
     * Returns whether a call with this token is allowed: either no key is set, or the token has the {@code grpc}
     * audience and is currently valid.
     */
    public boolean accepts(String token) {
        Keys current = keys;
        if (!current.now.isSet()) return true;
        if (token.isEmpty()) return false;
        Instant now = clock.instant();
        Instant until = verified.get(token);
        if (until != null && now.isBefore(until)) return true;
        boolean acceptsOld = now.isBefore(current.changed.plus(OLD_KEY_ACCEPT_PERIOD));
        if (!isGrpcToken(current.now, token) && !(acceptsOld && isGrpcToken(current.previous, token))) {
            verified.remove(token);
            return false;
        }
        if (verified.size() >= MAX_CACHED) verified.clear();
        verified.put(token, now.plus(CACHE_TTL));
        return true;
    }

    private static boolean isGrpcToken(TokenKey key, String token) {
        return key.claims(token)
                .filter(claims -> claims.text("aud").equals(AUDIENCE))
                .isPresent();
    }
}
