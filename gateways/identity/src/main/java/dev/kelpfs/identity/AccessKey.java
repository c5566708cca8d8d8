package dev.kelpfs.identity;

/**
 * A key pair for signing requests.
 *
 * @param id the public part, sent with requests
 * @param secret the secret part, known only to its owner and the servers
 */
public record AccessKey(String id, String secret) {
    public AccessKey {
        if (id.isEmpty() || secret.isEmpty()) {
            throw new IllegalArgumentException("access key id and secret must not be empty");
        }
    }

    /** Omits the secret to keep it out of logs. */
    @Override
    public String toString() {
        return id;
    }
}
