package dev.kelpfs.filesystem.encryption;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.CounterMode;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.filesystem.kms.KeyManagement.WrappedKey;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Key metadata, stored as JSON in an object attribute and with each chunk. Immutable.
 *
 * <p>Source: docs/protocol/s3.md, Encryption.
 *
 * @param fields key names, digests, Base64 values and the key's associated data
 * @param offset the chunk's offset in its cipher stream; 0 if the chunk has its own IV
 */
record KeyRecord(Map<String, String> fields, long offset) {
    static final String ALGORITHM = "AES256";
    private static final String OFFSET = "partOffset";
    /** The field that holds a KMS data key, in SeaweedFS's format. */
    private static final String WRAPPED = "encryptedDataKey";

    private static final String ASSOCIATED = "associatedData";

    KeyRecord {
        fields = Collections.unmodifiableMap(new TreeMap<>(fields));
    }

    /**
     * Creates a record for an object key wrapped by the server key.
     *
     * @param associated the associated data; may be empty
     */
    static KeyRecord ofServer(String keyId, byte[] sealed, byte[] nonce, String associated) {
        Map<String, String> fields = new TreeMap<>(
                Map.of("algorithm", ALGORITHM, "keyId", keyId, "encryptedDEK", text(sealed), "nonce", text(nonce)));
        if (!associated.isEmpty()) fields.put(ASSOCIATED, associated);
        return new KeyRecord(fields, 0);
    }

    /** Like {@link #ofServer}, but for a key wrapped by a KMS data key. */
    static KeyRecord ofKms(String keyId, WrappedKey wrapped, byte[] sealed, byte[] nonce, String associated) {
        return new KeyRecord(
                Map.of(
                        "algorithm",
                        ObjectKeys.KMS,
                        "keyId",
                        keyId,
                        WRAPPED,
                        text(wrapped),
                        "encryptedDEK",
                        text(sealed),
                        "nonce",
                        text(nonce),
                        ASSOCIATED,
                        associated),
                0);
    }

    static KeyRecord ofCustomer(String md5) {
        return new KeyRecord(Map.of("algorithm", ALGORITHM, "keyMD5", md5), 0);
    }

    /**
     * Parses a record.
     *
     * @throws IllegalArgumentException if the JSON is not a key record
     */
    static KeyRecord parse(ByteString json) {
        JsonNode all = JsonTree.object(json.toStringUtf8());
        Map<String, String> fields = new TreeMap<>();
        all.forEachEntry((name, value) -> {
            if (value.isString()) fields.put(name, value.stringValue());
        });
        return new KeyRecord(fields, all.path(OFFSET).longValue(0));
    }

    /** Returns a copy with the content's IV and, for server-managed keys, the key commitment. */
    KeyRecord with(byte[] key, byte[] iv) {
        Map<String, String> all = new TreeMap<>(fields);
        all.put("iv", text(iv));
        if (!isCustomerKey())
            all.put("keyCommitment", text(Aes.commitment(key, iv, fields.getOrDefault("algorithm", ALGORITHM))));
        return new KeyRecord(all, 0);
    }

    /**
     * Returns the key record for a chunk. For compatibility with other gateways, it holds a per-chunk IV for
     * server-managed keys and the whole stream's IV for customer keys.
     *
     * @param start the chunk's offset in the stream
     */
    KeyRecord ofChunk(byte[] key, byte[] iv, long start) {
        // Omit the wrapped key from chunks, so that rewrapping only has to update the object's attribute.
        if (isKms())
            return new KeyRecord(Map.of("algorithm", ObjectKeys.KMS, "iv", text(CounterMode.counter(iv, start))), 0);
        return isCustomerKey() ? new KeyRecord(with(key, iv).fields, start) : with(key, CounterMode.counter(iv, start));
    }

    /** Returns the client-visible name of the wrapping key, or an empty string for the server key. */
    String name() {
        String id = fields.getOrDefault("keyId", "");
        if (isKms()) return id;
        return id.startsWith(ServerKeys.NAMED_PREFIX) ? id.substring(ServerKeys.NAMED_PREFIX.length()) : "";
    }

    boolean isKms() {
        return ObjectKeys.KMS.equals(fields.get("algorithm"));
    }

    /** Returns whether the record contains a KMS data key. */
    boolean isWrapped() {
        return fields.containsKey(WRAPPED);
    }

    /**
     * Returns whether the content is encrypted with a separate object key, rather than directly with the KMS data key.
     */
    boolean hasOwnKey() {
        return fields.containsKey("encryptedDEK");
    }

    byte[] associated() {
        return fields.getOrDefault(ASSOCIATED, "").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the wrapped KMS data key.
     *
     * @throws IllegalArgumentException if it is corrupt
     */
    WrappedKey wrapped() {
        JsonNode envelope = JsonTree.object(new String(bytes(WRAPPED), StandardCharsets.UTF_8));
        return new WrappedKey(text(envelope, "key_id"), text(envelope, "ciphertext"));
    }

    private static String text(JsonNode envelope, String field) {
        String text = envelope.path(field).stringValue("");
        if (text.isEmpty()) throw new IllegalArgumentException("the data key has no " + field);
        return text;
    }

    private static String text(WrappedKey wrapped) {
        return text(new JsonObject()
                .put("provider", "openbao")
                .put("key_id", wrapped.name())
                .put("ciphertext", wrapped.ciphertext())
                .put("version", 1)
                .toString()
                .getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a record's JSON with the data key replaced, preserving everything else, including unknown fields. */
    ByteString replaced(ByteString json, WrappedKey wrapped) {
        return ByteString.copyFromUtf8(json.toStringUtf8().replace(fields.getOrDefault(WRAPPED, ""), text(wrapped)));
    }

    private boolean isCustomerKey() {
        return fields.containsKey("keyMD5");
    }

    /** Decodes a Base64 field; returns an empty array if it is missing. */
    byte[] bytes(String field) {
        return Base64.getDecoder().decode(fields.getOrDefault(field, ""));
    }

    ByteString toJson() {
        JsonObject json = new JsonObject();
        fields.forEach(json::put);
        // Readers expect an integer here and strings in all other fields.
        if (isCustomerKey()) json.put(OFFSET, offset);
        return ByteString.copyFromUtf8(json.toString());
    }

    private static String text(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
