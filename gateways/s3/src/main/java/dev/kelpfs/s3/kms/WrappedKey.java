package dev.kelpfs.s3.kms;

/**
 * A data key in its stored form, encrypted by a key that never leaves the KMS.
 *
 * @param name the name of that KMS key
 * @param ciphertext text such as {@code vault:v1:…}, where the number is the version of the KMS key
 */
public record WrappedKey(String name, String ciphertext) {
    /** Returns the KMS key version, or 0 if the ciphertext does not include it. */
    long version() {
        String[] parts = ciphertext.split(":", 3);
        return parts.length == 3 && parts[1].matches("v[0-9]{1,18}") ? Long.parseLong(parts[1].substring(1)) : 0;
    }
}
