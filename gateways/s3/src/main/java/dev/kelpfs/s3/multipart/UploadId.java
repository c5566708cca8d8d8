package dev.kelpfs.s3.multipart;

import dev.kelpfs.core.Hashes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** Upload IDs, which consist of the key's SHA-1 in hex, an underscore and 32 random hex digits. */
final class UploadId {
    private static final Pattern FORMAT = Pattern.compile("[0-9a-f]{40}(_[0-9a-f]{32})?");
    private static final int RANDOM_BYTES = 16;

    private UploadId() {}

    static String next(String key, RandomGenerator random) {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return hash(key) + "_" + HexFormat.of().formatHex(bytes);
    }

    /** Returns whether an ID belongs to an upload of the given key. */
    static boolean belongsTo(String id, String key) {
        return FORMAT.matcher(id).matches() && id.startsWith(hash(key));
    }

    private static String hash(String key) {
        return HexFormat.of().formatHex(Hashes.start("SHA-1").digest(key.getBytes(StandardCharsets.UTF_8)));
    }
}
