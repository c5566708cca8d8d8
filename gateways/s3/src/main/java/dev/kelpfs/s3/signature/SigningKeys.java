package dev.kelpfs.s3.signature;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Caches signing keys, which are derived from secret keys and valid for one day. Thread-safe. */
final class SigningKeys {
    private static final int MAX_KEYS = 10_000;

    private record Source(CredentialScope scope, String secret) {}

    private final Map<Source, byte[]> cache = new ConcurrentHashMap<>();

    byte[] of(CredentialScope scope, String secret) {
        Source source = new Source(scope, secret);
        byte[] key = cache.get(source);
        if (key != null) return key;
        byte[] derived = scope.signingKey(secret);
        if (cache.size() >= MAX_KEYS) cache.clear();
        cache.put(source, derived);
        return derived;
    }
}
