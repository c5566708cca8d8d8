package dev.kelpfs.s3.signature;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;

/** Caches signing keys, which are derived from secret keys and valid for one day. Thread-safe. */
final class SigningKeys {
    private static final int MAX_KEYS = 10_000;

    private record Source(CredentialScope scope, String secret) {}

    private final Cache<Source, byte[]> cache = Caches.bounded(MAX_KEYS);

    byte[] of(CredentialScope scope, String secret) {
        return cache.get(new Source(scope, secret), _ -> scope.signingKey(secret));
    }
}
