package dev.kelpfs.identity;

/**
 * A key pair for signing requests.
 *
 * @param id public part, sent with requests
 * @param secret secret part, known only to its owner and the servers
 */
public record AccessKey(String id, String secret) {
    public AccessKey {
        if (id.isEmpty() || secret.isEmpty()) {
            throw new IllegalArgumentException("access key id and secret must not be empty");
        }
    }

    /** Without the secret, so that it cannot get into logs. */
    @Override
    public String toString() {
        return id;
    }
}
