package dev.kelpfs.identity.provider;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Validates identity provider tokens: signature, issuer, audience and validity period. Thread-safe.
 *
 * <p>Source: https://openid.net/specs/openid-connect-core-1_0.html#IDTokenValidation.
 */
public final class ProviderTokens {
    /** Allowed clock skew. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private static final Set<JWSAlgorithm> RSA_ALGORITHMS =
            Set.of(JWSAlgorithm.RS256, JWSAlgorithm.RS384, JWSAlgorithm.RS512);
    private static final Set<JWSAlgorithm> EC_ALGORITHMS =
            Set.of(JWSAlgorithm.ES256, JWSAlgorithm.ES384, JWSAlgorithm.ES512);

    private final ProviderKeys keys;
    private final InstantSource clock;

    public ProviderTokens(WebDocuments documents, InstantSource clock) {
        this.keys = new ProviderKeys(documents, clock);
        this.clock = clock;
    }

    /**
     * The claims of a validated token.
     *
     * @param claims strings, numbers, lists and objects, by claim name
     */
    public record Claims(IdentityProvider provider, String subject, List<String> audience, Map<String, Object> claims) {
        public Claims {
            audience = List.copyOf(audience);
        }

        /** Returns a claim's values as strings, or an empty list if it is missing or has no string form. */
        public List<String> texts(String name) {
            return switch (claims.get(name)) {
                case Collection<?> all ->
                    all.stream()
                            .filter(String.class::isInstance)
                            .map(String.class::cast)
                            .toList();
                case String text -> List.of(text);
                case Number number -> List.of(number.toString());
                case Boolean flag -> List.of(flag.toString());
                case null, default -> List.of();
            };
        }
    }

    /**
     * Validates a token and returns its claims.
     *
     * @param providers looks up the trusted provider for an issuer URL
     */
    public Claims check(String token, Function<String, Optional<IdentityProvider>> providers) throws TokenException {
        try {
            SignedJWT signed = SignedJWT.parse(token);
            // The unverified issuer only selects the key; all other claims are read after the signature is verified.
            String issuer =
                    Optional.ofNullable(signed.getJWTClaimsSet().getIssuer()).orElse("");
            IdentityProvider provider = providers
                    .apply(issuer)
                    .orElseThrow(() -> invalid("issuer " + issuer + " is not a registered provider"));
            if (!isSigned(signed, provider)) throw invalid("the signature does not match any key of " + issuer);
            return checked(signed.getJWTClaimsSet(), provider);
        } catch (ParseException e) {
            throw invalid("malformed JWT: " + e.getMessage());
        }
    }

    private static TokenException invalid(String reason) {
        return new TokenException(TokenException.Problem.INVALID, "invalid token: " + reason);
    }

    private boolean isSigned(SignedJWT signed, IdentityProvider provider) throws TokenException {
        JWSHeader header = signed.getHeader();
        boolean isRsa = RSA_ALGORITHMS.contains(header.getAlgorithm());
        if (!isRsa && !EC_ALGORITHMS.contains(header.getAlgorithm())) {
            throw invalid("unsupported signature algorithm " + header.getAlgorithm()
                    + ", expected RS256 to RS512 or ES256 to ES512");
        }
        for (JWK key : keys.of(provider, Optional.ofNullable(header.getKeyID()).orElse(""))) {
            if (KeyUse.ENCRYPTION.equals(key.getKeyUse())) continue;
            try {
                boolean isVerified = switch (key.getKeyType().getValue()) {
                    case "RSA" -> isRsa && signed.verify(new RSASSAVerifier(key.toRSAKey()));
                    case "EC" -> !isRsa && signed.verify(new ECDSAVerifier(key.toECKey()));
                    default -> false;
                };
                if (isVerified) return true;
            } catch (JOSEException e) {
                // This key cannot have signed the token; for example, it uses a different curve.
            }
        }
        return false;
    }

    private Claims checked(JWTClaimsSet claims, IdentityProvider provider) throws TokenException {
        Instant now = clock.instant();
        Date expires = claims.getExpirationTime();
        if (expires == null) throw invalid("it has no expiration time");
        if (!now.isBefore(expires.toInstant().plus(CLOCK_SKEW))) {
            throw new TokenException(TokenException.Problem.EXPIRED, "the token expired at " + expires.toInstant());
        }
        Date notBefore = claims.getNotBeforeTime();
        if (notBefore != null && now.isBefore(notBefore.toInstant().minus(CLOCK_SKEW)))
            throw invalid("it is not valid before " + notBefore.toInstant());
        String subject = Optional.ofNullable(claims.getSubject()).orElse("");
        if (subject.isEmpty()) throw invalid("it has no subject");
        List<String> clientIds = new ArrayList<>(claims.getAudience());
        if (claims.getClaim("azp") instanceof String clientId) clientIds.add(clientId);
        if (!provider.clients().isEmpty() && clientIds.stream().noneMatch(provider.clients()::contains)) {
            throw invalid(
                    "it was issued for " + clientIds + ", but the provider is registered for " + provider.clients());
        }
        return new Claims(provider, subject, claims.getAudience(), claims.getClaims());
    }
}
