package dev.kelpfs.identity.provider;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the public keys of identity providers. Keys are fetched on demand, and cached keys stay in use while a
 * provider is unreachable. Thread-safe.
 */
final class ProviderKeys {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderKeys.class);
    private static final Duration LIFETIME = Duration.ofHours(1);
    /** Minimum time between key fetches, even if clients send made-up key IDs. */
    private static final Duration MIN_FETCH_INTERVAL = Duration.ofSeconds(10);

    private static final CachedKeys EMPTY = new CachedKeys(List.of(), Instant.EPOCH, Instant.EPOCH);

    private final WebDocuments documents;
    private final InstantSource clock;
    private final Map<IdentityProvider, CachedKeys> cache = new ConcurrentHashMap<>();

    /**
     * The cached keys of one provider.
     *
     * @param lastAttempt the time of the last fetch, successful or not
     */
    private record CachedKeys(List<JWK> keys, Instant fetched, Instant lastAttempt) {}

    ProviderKeys(WebDocuments documents, InstantSource clock) {
        this.documents = documents;
        this.clock = clock;
    }

    /**
     * Returns the keys that may have signed a token.
     *
     * @param keyId the token's key ID; empty if it has none
     * @return the candidate keys
     */
    List<JWK> of(IdentityProvider provider, String keyId) throws TokenException {
        Instant now = clock.instant();
        CachedKeys found = cache.getOrDefault(provider, EMPTY);
        // Other threads that need this provider's keys wait for the same fetch.
        if (needsFetch(found, keyId, now)) {
            found = cache.compute(provider, (_, old) -> {
                CachedKeys latest = old == null ? EMPTY : old;
                return needsFetch(latest, keyId, now) ? fetch(provider, latest, now) : latest;
            });
        }
        if (found.keys.isEmpty()) {
            throw new TokenException(
                    TokenException.Problem.NO_KEYS,
                    "the keys of " + provider.issuer() + " are currently unavailable; see the server log");
        }
        return matching(found, keyId);
    }

    private static boolean needsFetch(CachedKeys found, String keyId, Instant now) {
        boolean isStale = found.fetched.isBefore(now.minus(LIFETIME));
        return (isStale || matching(found, keyId).isEmpty())
                && found.lastAttempt.isBefore(now.minus(MIN_FETCH_INTERVAL));
    }

    private static List<JWK> matching(CachedKeys found, String keyId) {
        return found.keys.stream()
                .filter(key -> keyId.isEmpty() || keyId.equals(key.getKeyID()))
                .toList();
    }

    private CachedKeys fetch(IdentityProvider provider, CachedKeys old, Instant now) {
        try {
            URI keys = provider.keys().isPresent() ? provider.keys().get() : discover(provider);
            return new CachedKeys(JWKSet.parse(documents.get(keys)).getKeys(), now, now);
        } catch (IOException | ParseException | IllegalArgumentException e) {
            LOG.warn(
                    "cannot fetch the keys of identity provider {}{}: {}",
                    provider.issuer(),
                    old.keys.isEmpty() ? "" : " (using cached keys)",
                    e.getMessage());
            return new CachedKeys(old.keys, old.fetched, now);
        }
    }

    private URI discover(IdentityProvider provider) throws IOException, ParseException {
        URI configuration = ProviderEndpoints.configuration(provider.issuer());
        Map<String, Object> json = JSONObjectUtils.parse(documents.get(configuration));
        return ProviderEndpoints.requireSafeUrl(configuration, JSONObjectUtils.getString(json, "jwks_uri"));
    }
}
