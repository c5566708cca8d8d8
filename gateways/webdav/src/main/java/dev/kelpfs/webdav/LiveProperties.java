package dev.kelpfs.webdav;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.XmlText;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.HttpDates;
import dev.kelpfs.http.media.TypesByExtension;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Properties that the server computes from the entry. Stateless.
 *
 * <p>Source: RFC 4918, section 15; Windows sets a file's timestamp through a proprietary property.
 */
final class LiveProperties {
    private static final String LOCK_KINDS = Stream.of("exclusive", "shared")
            .map(scope -> "<D:lockentry><D:lockscope><D:" + scope
                    + "/></D:lockscope><D:locktype><D:write/></D:locktype></D:lockentry>")
            .reduce("", String::concat);
    static final List<XmlName> NAMES = Stream.of(
                    "resourcetype",
                    "displayname",
                    "getcontentlength",
                    "getcontenttype",
                    "getetag",
                    "getlastmodified",
                    "creationdate",
                    "supportedlock",
                    "lockdiscovery")
            .map(XmlName::dav)
            .toList();
    private static final XmlName WINDOWS_TIME = new XmlName("urn:schemas-microsoft-com:", "Win32LastModifiedTime");
    /** Property through which ownCloud clients set the modification time, in seconds since the epoch. */
    private static final XmlName SYNC_TIME = XmlName.dav("lastmodified");

    private static final long MAX_EPOCH_SECOND = 253_402_300_799L;

    private LiveProperties() {}

    /**
     * Inputs from which live properties are computed.
     *
     * @param tag the quoted ETag; empty for a directory
     * @param address maps an entry path to its URL path
     */
    record Source(EntryPath path, Entry entry, String tag, Locks locks, Function<EntryPath, String> address) {}

    /** Returns a live property's value as XML, or empty if the entry has no such property. */
    static Optional<String> value(Source source, XmlName name) {
        if (name.equals(WINDOWS_TIME)) return Optional.of(date(source.entry));
        if (!NAMES.contains(name)) return Optional.empty();
        FuseAttributes attributes = source.entry.getAttributes();
        boolean isDirectory = EntryMode.isDirectory(source.entry);
        return switch (name.local()) {
            case "resourcetype" -> Optional.of(isDirectory ? "<D:collection/>" : "");
            case "displayname" -> Optional.of(XmlText.escape(source.path.name()));
            case "getlastmodified" -> Optional.of(date(source.entry));
            case "creationdate" ->
                Optional.of(time(attributes.getCrtime() == 0 ? attributes.getMtime() : attributes.getCrtime())
                        .toString());
            case "supportedlock" -> Optional.of(LOCK_KINDS);
            case "lockdiscovery" -> Optional.of(source.locks.describe(source.path, source.address));
            case "getcontentlength" ->
                isDirectory ? Optional.empty() : Optional.of(Long.toString(EntryContent.size(source.entry)));
            case "getetag" -> isDirectory ? Optional.empty() : Optional.of(XmlText.escape(source.tag));
            case "getcontenttype" ->
                isDirectory
                        ? Optional.empty()
                        : Optional.of(XmlText.escape(
                                attributes.getMime().isEmpty()
                                        ? TypesByExtension.ofName(source.path.name())
                                                .orElse("application/octet-stream")
                                        : attributes.getMime()));
            default -> throw new IllegalStateException("no value defined for live property " + name);
        };
    }

    private static String date(Entry entry) {
        return HttpDates.format(time(entry.getAttributes().getMtime()));
    }

    private static Instant time(long seconds) {
        return Instant.ofEpochSecond(Math.clamp(seconds, 0, MAX_EPOCH_SECOND));
    }

    /**
     * Parses a property that sets the file's modification time. Returns empty for any other property, or for an invalid
     * timestamp.
     */
    static Optional<Instant> newTime(XmlName name, String text) {
        if (name.isDav("getlastmodified") || name.equals(WINDOWS_TIME)) return HttpDates.parse(text.strip());
        if (!name.equals(SYNC_TIME)) return Optional.empty();
        try {
            return Optional.of(Instant.ofEpochSecond(Long.parseLong(text.strip())));
        } catch (NumberFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns whether clients are forbidden to set or remove the property. */
    static boolean isProtected(XmlName name) {
        return name.equals(WINDOWS_TIME)
                || name.equals(SYNC_TIME)
                || (NAMES.contains(name) && !name.isDav("displayname"));
    }
}
