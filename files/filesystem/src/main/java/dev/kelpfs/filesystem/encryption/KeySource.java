package dev.kelpfs.filesystem.encryption;

import dev.kelpfs.filesystem.kms.KmsSettings;
import java.util.Optional;

/**
 * The source of the key-encryption keys that wrap object keys. If all fields are empty, the server key is stored in the
 * filer.
 *
 * @param key a 32-byte key in hex
 * @param text arbitrary text from which to derive a key
 * @param passphrase unlocks the key stored in the filer
 * @param service the KMS for {@code aws:kms} keys; if empty, they are derived from the server key
 */
public record KeySource(String key, String text, String passphrase, Optional<KmsSettings> service) {
    public static final KeySource FILER = new KeySource("", "", "", Optional.empty());

    public KeySource withService(Optional<KmsSettings> changed) {
        return new KeySource(key, text, passphrase, changed);
    }

    /** Omits the secrets to keep them out of logs. */
    @Override
    public String toString() {
        return "KeySource[" + (key.isEmpty() ? text.isEmpty() ? "filer" : "text" : "key") + ", " + service + "]";
    }
}
