package dev.kelpfs.s3.signature;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Caches signing keys, which are derived from secret keys and valid for one day. Thread-safe. */
final class SigningKeys {
    private static final int MAX_KEYS = 10_000;

    private record Source(CredentialScope scope, String secret) {}

    private final Map<Source, byte[]> known = new ConcurrentHashMap<>();

    byte[] of(CredentialScope scope, String secret) {
        Source source = new Source(scope, secret);
        byte[] key = known.get(source);
        if (key != null) return key;
        byte[] made = scope.signingKey(secret);
        if (known.size() >= MAX_KEYS) known.clear();
        known.put(source, made);
        return made;
    }
}
