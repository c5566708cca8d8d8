package dev.kelpfs.s3.protocol;

import java.nio.charset.StandardCharsets;

/**
 * The target of a request: the service, a bucket or an object.
 *
 * @param bucket empty for service-level requests
 * @param key empty for bucket-level requests; has no leading or repeated slashes
 */
public record ObjectAddress(String bucket, String key) {
    private static final int MAX_KEY_BYTES = 1024;
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_BYTES_PER_CHAR = 3;

    /**
     * Parses {@code /bucket/key}.
     *
     * @throws S3Exception if the key is invalid
     */
    public static ObjectAddress of(String path) {
        int start = path.startsWith("/") ? 1 : 0;
        int slash = path.indexOf('/', start);
        if (slash < 0) return new ObjectAddress(path.substring(start), "");
        return new ObjectAddress(path.substring(start, slash), key(path.substring(slash + 1)));
    }

    /**
     * Normalizes a key. The filer does not allow empty names, so leading slashes are removed and repeated slashes are
     * collapsed.
     *
     * @throws S3Exception if the key is invalid
     */
    public static String key(String sent) {
        String key = sent;
        if (key.startsWith("/") || key.contains("//")) {
            StringBuilder clean = new StringBuilder(key.length());
            for (int i = 0; i < key.length(); i++) {
                char c = key.charAt(i);
                if (c != '/' || (!clean.isEmpty() && clean.charAt(clean.length() - 1) != '/')) clean.append(c);
            }
            key = clean.toString();
        }
        if (key.length() > MAX_KEY_BYTES / MAX_BYTES_PER_CHAR) {
            int bytes = key.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > MAX_KEY_BYTES)
                throw S3Error.KEY_TOO_LONG.failure().with("Size", bytes).with("MaxSizeAllowed", MAX_KEY_BYTES);
        }
        if (key.indexOf('\0') >= 0) throw invalidKey(key);
        for (int from = 0; from < key.length(); ) {
            int slash = key.indexOf('/', from);
            int to = slash < 0 ? key.length() : slash;
            if (key.charAt(from) == '.' && (to - from == 1 || (to - from == 2 && key.charAt(from + 1) == '.')))
                throw invalidKey(key);
            boolean mayBeLong = to - from > MAX_NAME_BYTES / MAX_BYTES_PER_CHAR;
            if (mayBeLong && key.substring(from, to).getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
                throw S3Error.KEY_TOO_LONG.failure(
                        "each slash-separated segment of a key is limited to " + MAX_NAME_BYTES + " bytes");
            }
            from = to + 1;
        }
        return key;
    }

    private static S3Exception invalidKey(String key) {
        return S3Error.INVALID_REQUEST.failure("a key must not contain a NUL character or a . or .. segment: " + key);
    }

    /**
     * Returns the address of another object in the same bucket.
     *
     * @param other the normalized key
     */
    public ObjectAddress with(String other) {
        return new ObjectAddress(bucket, other);
    }

    public boolean hasBucket() {
        return !bucket.isEmpty();
    }

    public boolean hasKey() {
        return !key.isEmpty();
    }
}
