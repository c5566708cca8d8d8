package dev.kelpfs.content.upload;

import dev.kelpfs.content.HeaderText;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.http.HttpException;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * User-defined file metadata. Request headers prefixed with {@code Seaweed-} are stored with the file as a JSON object
 * of strings, and returned as headers in every response. SeaweedFS calls them pairs.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file; docs/protocol/disk-format.md, Needle record.
 */
public final class UserMetadata {
    /** Case-insensitive prefix of user metadata headers. */
    public static final String PREFIX = "Seaweed-";

    /** Exclusive upper bound on the JSON size in bytes, because the on-disk length field is 16 bits wide. */
    static final int MAX_BYTES = 65_536;

    private UserMetadata() {}

    /** Extracts the metadata from request headers, keyed by name without the prefix. */
    public static Map<String, String> of(HttpHeaders headers) {
        Map<String, String> metadata = Map.of();
        for (var all = headers.iteratorCharSequence(); all.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> header = all.next();
            if (!hasPrefix(header.getKey())) continue;
            if (metadata.isEmpty()) metadata = new LinkedHashMap<>();
            String name = canonicalName(header.getKey().toString()).substring(PREFIX.length());
            metadata.putIfAbsent(name, HeaderText.fromWire(header.getValue().toString()));
        }
        return metadata;
    }

    static boolean hasPrefix(CharSequence headerName) {
        if (headerName.length() < PREFIX.length()) return false;
        for (int i = 0; i < PREFIX.length(); i++) {
            if (Character.toLowerCase(headerName.charAt(i)) != Character.toLowerCase(PREFIX.charAt(i))) return false;
        }
        return true;
    }

    /** Returns Go's canonical form of a header name: capitalized at the start and after each dash. */
    public static String canonicalName(String headerName) {
        StringBuilder name = new StringBuilder(headerName.length());
        boolean capital = true;
        for (int i = 0; i < headerName.length(); i++) {
            char c = headerName.charAt(i);
            name.append(capital ? Character.toUpperCase(c) : Character.toLowerCase(c));
            capital = c == '-';
        }
        return name.toString();
    }

    /**
     * Encodes upload metadata for storage; the result is empty if there is none.
     *
     * @throws HttpException 400 if it is too long (SeaweedFS stores the file without it)
     */
    public static byte[] encodeAll(Map<String, String> metadata) {
        byte[] encoded = encode(metadata);
        if (encoded.length > 0 || metadata.isEmpty()) return encoded;
        throw new HttpException(
                400,
                "the Seaweed- headers encode to " + MAX_BYTES
                        + " bytes of JSON or more (<, > and & take six bytes each); nothing was stored;"
                        + " send fewer or shorter headers");
    }

    /** Returns the JSON to store, with sorted keys, or an empty array if there is no metadata or it is too long. */
    public static byte[] encode(Map<String, String> metadata) {
        if (metadata.isEmpty()) return new byte[0];
        JsonObject json = new JsonObject();
        new TreeMap<>(metadata).forEach(json::put);
        byte[] bytes = json.toString().getBytes(StandardCharsets.UTF_8);
        return bytes.length < MAX_BYTES ? bytes : new byte[0];
    }

    /** Parses stored JSON, preserving key order. Returns an empty map if it is invalid. */
    public static Map<String, String> decode(byte[] stored) {
        if (stored.length == 0) return Map.of();
        Map<String, String> metadata = new LinkedHashMap<>();
        try (JsonParser parser = Json.FACTORY.createParser(ObjectReadContext.empty(), stored)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) return Map.of();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = parser.currentName();
                if (parser.nextToken() == JsonToken.VALUE_STRING && !name.isEmpty())
                    metadata.put(name, parser.getString());
                else parser.skipChildren();
            }
            return metadata;
        } catch (JacksonException e) {
            return Map.of();
        }
    }

    /** Lazy holder for the JSON factory, because most servers never see a file with user metadata. */
    private static final class Json {
        static final JsonFactory FACTORY = new JsonFactory();
    }
}
