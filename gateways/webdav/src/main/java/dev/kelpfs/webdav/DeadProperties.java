package dev.kelpfs.webdav;

import com.google.protobuf.ByteString;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.wire.filer.Entry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Client-defined properties, which the server stores but does not interpret. Each is an extended attribute of the
 * entry: the key is {@code webdav-}, the namespace in braces, and the local name; the value is the element's XML.
 * Stateless.
 */
final class DeadProperties {
    private static final String PREFIX = "webdav-{";
    private static final int MAX_BYTES = 64 << 10;
    private static final int INSUFFICIENT_STORAGE = 507;

    private DeadProperties() {}

    private static String key(XmlName name) {
        return PREFIX + name.namespace() + "}" + name.local();
    }

    /** Returns all dead properties, in no particular order. */
    static Map<XmlName, String> of(Entry entry) {
        Map<XmlName, String> found = new LinkedHashMap<>();
        entry.getExtendedMap().forEach((key, value) -> {
            int end = key.lastIndexOf('}');
            if (key.startsWith(PREFIX) && end > 0) {
                found.put(
                        new XmlName(key.substring(PREFIX.length(), end), key.substring(end + 1)), value.toStringUtf8());
            }
        });
        return found;
    }

    /** Returns the stored form of an entry's dead properties, and of the extended attributes that were set on a mount. */
    static Map<String, ByteString> withExtendedAttributes(Entry entry) {
        Map<String, ByteString> kept = new HashMap<>(entry.getExtendedMap());
        kept.keySet().removeIf(key -> !key.startsWith(PREFIX) && !key.startsWith("xattr-"));
        return kept;
    }

    static Optional<String> find(Entry entry, XmlName name) {
        return Optional.ofNullable(entry.getExtendedMap().get(key(name))).map(ByteString::toStringUtf8);
    }

    static void set(Entry.Builder entry, XmlName name, String xml) {
        entry.putExtended(key(name), ByteString.copyFromUtf8(xml));
    }

    static void remove(Entry.Builder entry, XmlName name) {
        entry.removeExtended(key(name));
    }

    /**
     * Enforces the size limit on dead properties. The limit is needed because an entry is always read in full.
     *
     * @throws HttpException 507 if the properties are too large
     */
    static void checkSize(Entry.Builder entry) {
        int bytes = entry.getExtendedMap().entrySet().stream()
                .filter(each -> each.getKey().startsWith(PREFIX))
                .mapToInt(each -> each.getKey().length() + each.getValue().size())
                .sum();
        if (bytes <= MAX_BYTES) return;
        throw new HttpException(
                INSUFFICIENT_STORAGE, "file properties must be at most " + MAX_BYTES + " bytes, got " + bytes);
    }
}
