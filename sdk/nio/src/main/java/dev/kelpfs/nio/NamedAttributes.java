package dev.kelpfs.nio;

import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Accesses attributes by name, such as {@code size}, {@code posix:permissions} or {@code basic:*}. */
final class NamedAttributes {
    private static final Map<String, Function<KelpFileAttributes, Object>> BASIC = Map.of(
            "lastModifiedTime", KelpFileAttributes::lastModifiedTime,
            "lastAccessTime", KelpFileAttributes::lastAccessTime,
            "creationTime", KelpFileAttributes::creationTime,
            "size", KelpFileAttributes::size,
            "isRegularFile", KelpFileAttributes::isRegularFile,
            "isDirectory", KelpFileAttributes::isDirectory,
            "isSymbolicLink", KelpFileAttributes::isSymbolicLink,
            "isOther", KelpFileAttributes::isOther);
    private static final Map<String, Function<KelpFileAttributes, Object>> POSIX = Map.of(
            "permissions",
            KelpFileAttributes::permissions,
            "owner",
            KelpFileAttributes::owner,
            "group",
            KelpFileAttributes::group);

    private NamedAttributes() {}

    /**
     * Reads the named attributes.
     *
     * @throws IllegalArgumentException if an attribute is unknown
     */
    static Map<String, Object> read(KelpFileAttributes attributes, String requested) {
        Map<String, Function<KelpFileAttributes, Object>> known = new LinkedHashMap<>();
        String view = view(requested);
        if (!view.equals("owner")) known.putAll(BASIC);
        if (!view.equals("owner")) known.put("fileKey", KelpFileAttributes::fileKey);
        if (view.equals("posix")) known.putAll(POSIX);
        if (view.equals("owner")) known.put("owner", KelpFileAttributes::owner);
        List<String> names =
                List.of(requested.substring(requested.indexOf(':') + 1).split(","));
        Map<String, Object> values = new LinkedHashMap<>();
        for (String name : names.contains("*") ? known.keySet() : names) {
            Function<KelpFileAttributes, Object> attribute = known.get(name);
            if (attribute == null)
                throw new IllegalArgumentException("expected one of " + known.keySet() + ", got " + name);
            values.put(name, attribute.apply(attributes));
        }
        return values;
    }

    @SuppressWarnings("unchecked")
    static void set(AttributeView view, String attribute, Object value) throws IOException {
        view(attribute);
        String name = attribute.substring(attribute.indexOf(':') + 1);
        switch (name) {
            case "lastModifiedTime" -> view.setTimes((FileTime) value, null, null);
            case "lastAccessTime" -> view.setTimes(null, (FileTime) value, null);
            case "creationTime" -> view.setTimes(null, null, (FileTime) value);
            case "permissions" -> view.setPermissions((Set<PosixFilePermission>) value);
            case "owner" -> view.setOwner((UserPrincipal) value);
            case "group" -> view.setGroup((GroupPrincipal) value);
            default -> throw new IllegalArgumentException(name + " cannot be set");
        }
    }

    private static String view(String attribute) {
        String view = attribute.contains(":") ? attribute.substring(0, attribute.indexOf(':')) : "basic";
        if (Set.of("basic", "owner", "posix").contains(view)) return view;
        throw new UnsupportedByFilersException("only the basic, owner and posix views are supported, got " + view);
    }
}
