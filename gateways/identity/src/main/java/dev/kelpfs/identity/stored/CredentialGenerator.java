package dev.kelpfs.identity.stored;

import java.util.random.RandomGenerator;

/** Generates random IDs and secrets in the AWS format. Thread-safe if the random generator is. */
public record CredentialGenerator(RandomGenerator random) {
    static final int ID_LENGTH = 20;
    private static final String ID_LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final String SECRET_LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private static final int SECRET_LENGTH = 40;

    /** Returns an ID with a four-letter type prefix, such as {@code AKIA…} for an access key. */
    public String id(String prefix) {
        return prefix + letters(ID_LENGTH - prefix.length());
    }

    /** Returns a new secret access key. */
    public String secret() {
        StringBuilder out = new StringBuilder(SECRET_LENGTH);
        while (out.length() < SECRET_LENGTH) out.append(SECRET_LETTERS.charAt(random.nextInt(SECRET_LETTERS.length())));
        return out.toString();
    }

    String letters(int length) {
        StringBuilder out = new StringBuilder(length);
        // Fetch all random bytes in one call, since the generator takes a lock. The alphabet has 32 characters, so
        // masking is unbiased.
        for (byte each : bytes(length)) out.append(ID_LETTERS.charAt(each & ID_LETTERS.length() - 1));
        return out.toString();
    }

    byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
