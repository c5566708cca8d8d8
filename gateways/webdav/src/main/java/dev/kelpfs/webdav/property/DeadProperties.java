package dev.kelpfs.webdav.property;

import com.google.protobuf.ByteString;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.webdav.xml.XmlName;
import dev.kelpfs.wire.filer.Entry;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Properties that clients set and the server only keeps. They are extended attributes of the entry: the name is {@code webdav-} and the
 * namespace in braces before the local name, the value is the XML of the element. Pure.
 */
final class DeadProperties {
    private static final String PREFIX = "webdav-{";
    private static final int MOST_BYTES = 64 << 10;
    private static final int NO_ROOM = 507;

    private DeadProperties() {}

    private static String key(XmlName name) {
        return PREFIX + name.namespace() + "}" + name.local();
    }

    /** All of them, in no order. */
    static Map<XmlName, String> of(Entry entry) {
        Map<XmlName, String> found = new LinkedHashMap<>();
        entry.getExtendedMap().forEach((key, value) -> {
            int end = key.lastIndexOf('}');
            if (key.startsWith(PREFIX) && end > 0) {
                found.put(new XmlName(key.substring(PREFIX.length(), end), key.substring(end + 1)), value.toStringUtf8());
            }
        });
        return found;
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

    /** @throws HttpException 507 if they are too large for an entry, which is read as a whole each time */
    static void requireRoom(Entry.Builder entry) {
        int bytes = entry.getExtendedMap().entrySet().stream().filter(each -> each.getKey().startsWith(PREFIX))
                .mapToInt(each -> each.getKey().length() + each.getValue().size()).sum();
        if (bytes <= MOST_BYTES) return;
        throw new HttpException(NO_ROOM, "file properties must be at most " + MOST_BYTES + " bytes, got " + bytes);
    }
}
