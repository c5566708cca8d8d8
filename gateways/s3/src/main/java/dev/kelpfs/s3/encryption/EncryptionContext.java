package dev.kelpfs.s3.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.s3.protocol.S3Error;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Base64;
import java.util.TreeMap;

/**
 * Names and values that a client ties to the key of an object: with others, the key does not open. They are no secret. Immutable.
 *
 * @param header as it was sent; empty if there is none
 */
record EncryptionContext(String header) {
    static final String NAME = "x-amz-server-side-encryption-context";
    static final EncryptionContext NONE = new EncryptionContext("");
    private static final String BUCKET = "aws:s3:arn";

    /** @throws dev.kelpfs.s3.protocol.S3Exception if the header is no JSON of texts, in Base64 */
    static EncryptionContext of(HttpHeaders headers) {
        String header = headers.get(NAME, "");
        if (header.isEmpty()) return NONE;
        EncryptionContext context = new EncryptionContext(header);
        context.pairs();
        return context;
    }

    private TreeMap<String, String> pairs() {
        Struct.Builder document = Struct.newBuilder();
        try {
            if (!header.isEmpty()) JsonFormat.parser().merge(new String(Base64.getDecoder().decode(header), UTF_8), document);
        } catch (IllegalArgumentException | InvalidProtocolBufferException otherText) {
            throw invalid();
        }
        TreeMap<String, String> pairs = new TreeMap<>();
        document.getFieldsMap().forEach((name, value) -> {
            if (value.getKindCase() != Value.KindCase.STRING_VALUE || name.equals(BUCKET)) throw invalid();
            pairs.put(name, value.getStringValue());
        });
        return pairs;
    }

    private static RuntimeException invalid() {
        return S3Error.INVALID_ARGUMENT.failure("The header '" + NAME + "' must be a Base64-encoded JSON object with string values, and must not contain the reserved key " + BUCKET);
    }

    /** The text that is authenticated with the key of an object: always the same for the same bucket and context. */
    String of(String bucket) {
        TreeMap<String, String> pairs = pairs();
        pairs.put(BUCKET, "arn:aws:s3:::" + bucket);
        JsonObject json = new JsonObject();
        pairs.forEach(json::put);
        return json.toString();
    }
}
