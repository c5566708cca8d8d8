package dev.kelpfs.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests provider key rotation and temporary provider outages. */
class ProviderTokensTest {
    private static final IdentityProvider PROVIDER =
            new IdentityProvider("https://id.example.com", List.of("kelp"), Optional.empty());

    private final List<String> requestedPaths = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Optional<String> keys = Optional.empty();
    private String jwksUri = "https://id.example.com/keys";

    private final ProviderTokens tokens = new ProviderTokens(
            url -> {
                requestedPaths.add(url.getPath());
                if (keys.isEmpty()) throw new IOException("unreachable");
                return url.getPath().equals("/.well-known/openid-configuration")
                        ? "{\"jwks_uri\": \"" + jwksUri + "\"}"
                        : keys.get();
            },
            () -> now);

    private static ECKey key(String id) throws Exception {
        return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
    }

    private String outcome(ECKey key) throws Exception {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
                new JWTClaimsSet.Builder()
                        .issuer(PROVIDER.issuer())
                        .subject("anna")
                        .claim("azp", "kelp")
                        .expirationTime(Date.from(now.plusSeconds(60)))
                        .build());
        token.sign(new ECDSASigner(key));
        try {
            return tokens.check(
                            token.serialize(),
                            issuer -> Optional.of(PROVIDER)
                                    .filter(known -> known.issuer().equals(issuer)))
                    .subject();
        } catch (TokenException e) {
            return e.problem().name();
        }
    }

    /** Such a request could, for example, create or delete volumes on a master that the gateway can reach. */
    @Test
    void rejectsJwksUriWithQueryOnOtherHost() throws Exception {
        ECKey key = key("1");
        keys = Optional.of(new JWKSet(key).toString());
        jwksUri = "http://master.internal:9333/col/delete?collection=photos";
        assertThat(outcome(key)).isEqualTo("NO_KEYS");
        assertThat(requestedPaths).containsExactly("/.well-known/openid-configuration");
        now = now.plusSeconds(11);
        jwksUri = "https://id.example.com/keys?policy=sign-in";
        assertThat(outcome(key)).as("the provider's own host").isEqualTo("anna");
    }

    @Test
    void cachesKeysAndRateLimitsRefresh() throws Exception {
        ECKey first = key("1");
        ECKey second = key("2");
        assertThat(outcome(first)).isEqualTo("NO_KEYS");
        keys = Optional.of(new JWKSet(first).toString());
        assertThat(outcome(first)).as("too soon to fetch again").isEqualTo("NO_KEYS");
        now = now.plusSeconds(11);
        assertThat(outcome(first)).isEqualTo("anna");

        requestedPaths.clear();
        keys = Optional.of(new JWKSet(List.of(first, second)).toString());
        assertThat(List.of(outcome(second), outcome(second), outcome(first)))
                .containsExactly("INVALID", "INVALID", "anna");
        assertThat(requestedPaths).isEmpty();
        now = now.plusSeconds(11);
        assertThat(outcome(second)).isEqualTo("anna");

        keys = Optional.empty();
        now = now.plusSeconds(7200);
        assertThat(List.of(outcome(first), outcome(second)))
                .as("while the provider is down")
                .containsExactly("anna", "anna");
    }
}
