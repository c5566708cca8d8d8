package dev.kelpfs.filesystem.kms;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filesystem.kms.KeyManagement.WrappedKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Rewraps stored keys with the latest KMS key versions. The KMS never exposes their plaintext. Not thread-safe. */
public final class KeyRewrapper {
    private final UnaryOperator<WrappedKey> service;
    /** The latest known version, by KMS key name. */
    private final Map<String, Long> latest = new HashMap<>();
    /** Cache of rewrapped keys, since many objects in a bucket can share one data key. */
    private final Cache<String, WrappedKey> rewrapped;

    KeyRewrapper(UnaryOperator<WrappedKey> service, Ticker ticker) {
        this.service = service;
        this.rewrapped = KeyManagement.keyCache(ticker);
    }

    /** Returns the key rewrapped with the latest KMS key version, or empty if it already uses that version. */
    public Optional<WrappedKey> rewrapped(WrappedKey key) {
        if (key.version() >= latest.getOrDefault(key.name(), Long.MAX_VALUE)) return Optional.empty();
        WrappedKey known = rewrapped.getIfPresent(key.ciphertext());
        if (known != null) return Optional.of(known);
        WrappedKey now = service.apply(key);
        latest.put(key.name(), now.version());
        if (now.version() == key.version()) return Optional.empty();
        rewrapped.put(key.ciphertext(), now);
        return Optional.of(now);
    }
}
