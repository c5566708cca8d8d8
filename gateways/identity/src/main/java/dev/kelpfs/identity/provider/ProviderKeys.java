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
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private static final Known NOTHING = new Known(List.of(), Instant.EPOCH, Instant.EPOCH);

    private final WebDocuments documents;
    private final InstantSource clock;
    private final Map<IdentityProvider, Known> known = new ConcurrentHashMap<>();

    /**
     * The cached keys of one provider.
     *
     * @param lastAttempt the time of the last fetch, successful or not
     */
    private record Known(List<JWK> keys, Instant fetched, Instant tried) {}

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
        Known found = known.getOrDefault(provider, NOTHING);
        // Other threads that need this provider's keys wait for the same fetch.
        if (isWanting(found, keyId, now)) {
            found = known.compute(provider, (_, old) -> {
                Known latest = old == null ? NOTHING : old;
                return isWanting(latest, keyId, now) ? fetch(provider, latest, now) : latest;
            });
        }
        if (found.keys.isEmpty()) {
            throw new TokenException(TokenProblem.NO_KEYS, "the keys of " + provider.issuer() + " are currently unavailable; see the server log");
        }
        return matching(found, keyId);
    }

    private static boolean isWanting(Known found, String keyId, Instant now) {
        boolean isOld = found.fetched.isBefore(now.minus(LIFETIME));
        return (isOld || matching(found, keyId).isEmpty()) && found.tried.isBefore(now.minus(PAUSE));
    }

    private static List<JWK> matching(Known found, String keyId) {
        return found.keys.stream().filter(key -> keyId.isEmpty() || keyId.equals(key.getKeyID())).toList();
    }

    private Known fetch(IdentityProvider provider, Known old, Instant now) {
        try {
            URI keys = provider.keys().isPresent() ? provider.keys().get() : discover(provider);
            return new Known(JWKSet.parse(documents.get(keys)).getKeys(), now, now);
        } catch (IOException | ParseException | IllegalArgumentException failed) {
            LOG.warn("cannot fetch the keys of identity provider {}{}: {}", provider.issuer(),
                    old.keys.isEmpty() ? "" : " (using cached keys)", failed.getMessage());
            return new Known(old.keys, old.fetched, now);
        }
    }

    private URI discover(IdentityProvider provider) throws IOException, ParseException {
        URI configuration = ProviderSite.configuration(provider.issuer());
        Map<String, Object> said = JSONObjectUtils.parse(documents.get(configuration));
        return ProviderSite.asked(configuration, JSONObjectUtils.getString(said, "jwks_uri"));
    }
}
