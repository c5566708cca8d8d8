package dev.kelpfs.s3.encryption;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.s3.kms.WrappedKey;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What is stored about a key, as JSON: in an attribute of the object, and with each chunk. Immutable.
 *
 * <p>Source: docs/protocol/s3.md, Encryption.
 *
 * @param fields names, digests, Base64, and the text that is authenticated with the key
 * @param offset of a chunk in the stream that it was encrypted with; 0 if its own initialization vector begins there
 */
record KeyRecord(Map<String, String> fields, long offset) {
    static final String ALGORITHM = "AES256";
    private static final String OFFSET = "partOffset";
    /** The data key of a key management service, in the form of SeaweedFS. */
    private static final String WRAPPED = "encryptedDataKey";
    private static final String ASSOCIATED = "associatedData";

    KeyRecord {
        fields = Collections.unmodifiableMap(new TreeMap<>(fields));
    }

    /** The key of an object, encrypted by the key of the server. @param associated authenticated with it; may be empty */
    static KeyRecord ofServer(String keyId, byte[] sealed, byte[] nonce, String associated) {
        Map<String, String> fields = new TreeMap<>(
                Map.of("algorithm", ALGORITHM, "keyId", keyId, "encryptedDEK", text(sealed), "nonce", text(nonce)));
        if (!associated.isEmpty()) fields.put(ASSOCIATED, associated);
        return new KeyRecord(fields, 0);
    }

    /** The same, encrypted by a data key of a key management service. */
    static KeyRecord ofService(String keyId, WrappedKey wrapped, byte[] sealed, byte[] nonce, String associated) {
        return new KeyRecord(Map.of("algorithm", Encryption.KMS, "keyId", keyId, WRAPPED, text(wrapped), "encryptedDEK", text(sealed),
                "nonce", text(nonce), ASSOCIATED, associated), 0);
    }

    static KeyRecord ofCustomer(String md5) {
        return new KeyRecord(Map.of("algorithm", ALGORITHM, "keyMD5", md5), 0);
    }

    /** @throws IllegalArgumentException if this is no such record */
    static KeyRecord parse(ByteString json) {
        Struct all = struct(json);
        Map<String, String> fields = all.getFieldsMap().entrySet().stream().filter(field -> field.getValue().hasStringValue())
                .collect(Collectors.toMap(Map.Entry::getKey, field -> field.getValue().getStringValue()));
        return new KeyRecord(fields, (long) all.getFieldsOrDefault(OFFSET, Value.getDefaultInstance()).getNumberValue());
    }

    private static Struct struct(ByteString json) {
        Struct.Builder all = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(json.toStringUtf8(), all);
        } catch (InvalidProtocolBufferException otherText) {
            throw new IllegalArgumentException("invalid key record: " + otherText.getMessage(), otherText);
        }
        return all.build();
    }

    /** The same with the initialization vector of a content, and for the server's keys the commitment to the key. */
    KeyRecord with(byte[] key, byte[] iv) {
        Map<String, String> all = new TreeMap<>(fields);
        all.put("iv", text(iv));
        if (!isOfCustomer()) all.put("keyCommitment", text(Aes.commitment(key, iv, fields.getOrDefault("algorithm", ALGORITHM))));
        return new KeyRecord(all, 0);
    }

    /**
     * The record of a chunk. Other gateways expect the vector of the chunk itself with a key of the server, and that of the
     * whole stream with a key of the customer.
     *
     * @param start of the chunk in the stream
     */
    KeyRecord ofChunk(byte[] key, byte[] iv, long start) {
        // The key stands with the object alone, so that it can be encrypted anew.
        if (isOfService()) return new KeyRecord(Map.of("algorithm", Encryption.KMS, "iv", text(Aes.counter(iv, start))), 0);
        return isOfCustomer() ? new KeyRecord(with(key, iv).fields, start) : with(key, Aes.counter(iv, start));
    }

    /** The name of the key that protects it, as clients see it; empty for that of the server itself. */
    String name() {
        String id = fields.getOrDefault("keyId", "");
        if (isOfService()) return id;
        return id.startsWith(ServerKeys.NAMED) ? id.substring(ServerKeys.NAMED.length()) : "";
    }

    boolean isOfService() {
        return Encryption.KMS.equals(fields.get("algorithm"));
    }

    /** Whether there is a data key of a key management service. */
    boolean isWrapped() {
        return fields.containsKey(WRAPPED);
    }

    /** Whether the content has a key of its own, which the data key encrypts. */
    boolean hasOwnKey() {
        return fields.containsKey("encryptedDEK");
    }

    byte[] associated() {
        return fields.getOrDefault(ASSOCIATED, "").getBytes(StandardCharsets.UTF_8);
    }

    /** The data key of the service. @throws IllegalArgumentException if it is damaged */
    WrappedKey wrapped() {
        Struct envelope = struct(ByteString.copyFrom(bytes(WRAPPED)));
        return new WrappedKey(text(envelope, "key_id"), text(envelope, "ciphertext"));
    }

    private static String text(Struct envelope, String field) {
        String text = envelope.getFieldsOrDefault(field, Value.getDefaultInstance()).getStringValue();
        if (text.isEmpty()) throw new IllegalArgumentException("the data key has no " + field);
        return text;
    }

    private static String text(WrappedKey wrapped) {
        return text(new JsonObject().put("provider", "openbao").put("key_id", wrapped.name()).put("ciphertext", wrapped.ciphertext())
                .put("version", 1).toString().getBytes(StandardCharsets.UTF_8));
    }

    /** The JSON of a record with another data key, and otherwise unchanged, also in what only others know. */
    ByteString replaced(ByteString json, WrappedKey wrapped) {
        return ByteString.copyFromUtf8(json.toStringUtf8().replace(fields.getOrDefault(WRAPPED, ""), text(wrapped)));
    }

    private boolean isOfCustomer() {
        return fields.containsKey("keyMD5");
    }

    /** @return an empty array if the field is missing */
    byte[] bytes(String field) {
        return Base64.getDecoder().decode(fields.getOrDefault(field, ""));
    }

    ByteString toJson() {
        JsonObject json = new JsonObject();
        fields.forEach(json::put);
        // Readers expect an integer, and a text in all other fields.
        if (isOfCustomer()) json.put(OFFSET, offset);
        return ByteString.copyFromUtf8(json.toString());
    }

    private static String text(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
