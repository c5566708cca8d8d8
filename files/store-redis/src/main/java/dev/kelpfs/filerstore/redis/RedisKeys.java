package dev.kelpfs.filerstore.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Builds the Redis keys for rows and values, using SeaweedFS's layout.
 *
 * <pre>
 * prefix + entry path                the entry's value
 * prefix + directory + NUL           the names in the directory
 * prefix + key                       the key's value
 * </pre>
 * Source: docs/protocol/filer.md, Stored entries.
 */
final class RedisKeys {
    private final byte[] prefix;

    RedisKeys(String prefix) {
        this.prefix = prefix.getBytes(UTF_8);
    }

    byte[] row(String directory, String name) {
        return of((directory.endsWith("/") ? directory + name : directory + "/" + name).getBytes(UTF_8));
    }

    byte[] names(String directory) {
        return of((directory + '\0').getBytes(UTF_8));
    }

    byte[] of(byte[] key) {
        byte[] all = new byte[prefix.length + key.length];
        System.arraycopy(prefix, 0, all, 0, prefix.length);
        System.arraycopy(key, 0, all, prefix.length, key.length);
        return all;
    }
}
