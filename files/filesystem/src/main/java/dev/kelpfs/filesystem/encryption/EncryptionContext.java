package dev.kelpfs.filesystem.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.filesystem.object.ObjectError;
import dev.kelpfs.filesystem.object.ObjectException;
import java.util.Base64;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Non-secret key-value pairs that a client binds to an object's key; the key cannot be unwrapped with a different
 * context. Immutable.
 *
 * @param header the header value as sent; empty if absent
 */
public record EncryptionContext(String header) {
    public static final String NAME = "x-amz-server-side-encryption-context";
    public static final EncryptionContext NONE = new EncryptionContext("");
    private static final String BUCKET = "aws:s3:arn";

    /**
     * Parses the value of the header, which may be empty.
     *
     * @throws ObjectException if the header is not a Base64-encoded JSON object of strings
     */
    public static EncryptionContext parse(String header) {
        if (header.isEmpty()) return NONE;
        EncryptionContext context = new EncryptionContext(header);
        context.pairs();
        return context;
    }

    private TreeMap<String, String> pairs() {
        if (header.isEmpty()) return new TreeMap<>();
        JsonNode document;
        try {
            document = JsonTree.object(new String(Base64.getDecoder().decode(header), UTF_8));
        } catch (IllegalArgumentException e) {
            throw invalid();
        }
        TreeMap<String, String> pairs = new TreeMap<>();
        document.forEachEntry((name, value) -> {
            if (!value.isString() || name.equals(BUCKET)) throw invalid();
            pairs.put(name, value.stringValue(""));
        });
        return pairs;
    }

    private static RuntimeException invalid() {
        return ObjectError.INVALID_ARGUMENT.failure("The header '" + NAME
                + "' must be a Base64-encoded JSON object with string values, and must not contain the reserved key "
                + BUCKET);
    }

    /** Returns the associated data for an object's key, which is deterministic for a given bucket and context. */
    String of(String bucket) {
        TreeMap<String, String> pairs = pairs();
        pairs.put(BUCKET, "arn:aws:s3:::" + bucket);
        JsonObject json = new JsonObject();
        pairs.forEach(json::put);
        return json.toString();
    }
}
