package dev.kelpfs.webdav;

import dev.kelpfs.core.XmlText;
import dev.kelpfs.http.HttpException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The properties requested by a PROPFIND. Has no side effects.
 *
 * @param named the requested properties; empty for all of an entry's properties
 * @param onlyNames whether values are omitted
 */
record PropertyRequest(Optional<List<XmlName>> named, boolean onlyNames) {
    private static final int MAX_NAME_CHARACTERS = 8 << 10;

    /**
     * Parses a PROPFIND body.
     *
     * @param document the body; empty requests all properties
     * @throws HttpException 400 if it is not a {@code propfind}
     */
    static PropertyRequest parse(byte[] document) {
        if (document.length == 0) return new PropertyRequest(Optional.empty(), false);
        DavElement root = DavElement.parse(document);
        if (!root.name().isDav("propfind"))
            throw new HttpException(400, "PROPFIND body must be a DAV:propfind, got " + root.name());
        Optional<DavElement> prop = root.child("prop");
        if (prop.isPresent()) return new PropertyRequest(Optional.of(names(prop.get())), false);
        if (root.child("propname").isPresent()) return new PropertyRequest(Optional.empty(), true);
        if (root.child("allprop").isPresent()) return new PropertyRequest(Optional.empty(), false);
        throw new HttpException(400, "DAV:propfind must contain prop, propname or allprop");
    }

    /** Returns the requested names. Their total length is limited because the response repeats them for each entry. */
    private static List<XmlName> names(DavElement prop) {
        List<XmlName> names = prop.children().stream().map(DavElement::name).toList();
        int characters = names.stream()
                .mapToInt(name -> name.namespace().length() + name.local().length())
                .sum();
        if (characters <= MAX_NAME_CHARACTERS) return names;
        throw new HttpException(
                400,
                "property names in a DAV:propfind must total at most " + MAX_NAME_CHARACTERS
                        + " characters including namespaces, got " + characters
                        + "; request fewer properties or use allprop");
    }

    /** Writes the {@code response} element for one entry. */
    void write(LiveProperties.Source source, StringBuilder out) {
        StringBuilder found = new StringBuilder();
        StringBuilder missing = new StringBuilder();
        Set<XmlName> names = new LinkedHashSet<>(named.orElse(LiveProperties.NAMES));
        if (named.isEmpty()) names.addAll(DeadProperties.of(source.entry()).keySet());
        for (XmlName name : names) {
            Optional<String> element = DeadProperties.find(source.entry(), name)
                    .or(() -> LiveProperties.value(source, name).map(name::element));
            if (element.isPresent()) found.append(onlyNames ? name.element("") : element.get());
            else if (named.isPresent()) missing.append(name.element(""));
        }
        out.append("<D:response><D:href>")
                .append(XmlText.escape(source.address().apply(source.path())))
                .append("</D:href>");
        if (!found.isEmpty() || missing.isEmpty()) status(out, found, "200 OK");
        if (!missing.isEmpty()) status(out, missing, "404 Not Found");
        out.append("</D:response>\n");
    }

    static void status(StringBuilder out, CharSequence properties, String status) {
        out.append("<D:propstat><D:prop>")
                .append(properties)
                .append("</D:prop><D:status>HTTP/1.1 ")
                .append(status)
                .append("</D:status></D:propstat>");
    }
}
