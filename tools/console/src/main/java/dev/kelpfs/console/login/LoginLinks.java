package dev.kelpfs.console.login;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** Single-use login links that require no access key. Thread-safe. */
public final class LoginLinks {
    /** How long a link stays valid. */
    public static final Duration VALIDITY = Duration.ofMinutes(10);

    private static final int TOKEN_BYTES = 16;
    private static final int MAX_LINKS = 100;

    private record Link(String accessKeyId, Instant expires) {}

    private final Map<String, Link> links = new ConcurrentHashMap<>();
    private final InstantSource clock;
    private final RandomGenerator random;

    public LoginLinks(InstantSource clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /** Creates a link and returns its token. */
    public String add(String accessKeyId) {
        Iterator<Link> all = links.values().iterator();
        while (all.hasNext())
            if (clock.instant().isAfter(all.next().expires) || links.size() >= MAX_LINKS) all.remove();
        byte[] token = new byte[TOKEN_BYTES];
        random.nextBytes(token);
        String text = HexFormat.of().formatHex(token);
        links.put(text, new Link(accessKeyId, clock.instant().plus(VALIDITY)));
        return text;
    }

    /**
     * Redeems a token.
     *
     * @return the access key id; empty if the token was already used or has expired
     */
    public Optional<String> redeem(String token) {
        return Optional.ofNullable(links.remove(token))
                .filter(link -> !clock.instant().isAfter(link.expires))
                .map(Link::accessKeyId);
    }
}
