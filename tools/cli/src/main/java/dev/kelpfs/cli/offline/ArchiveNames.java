package dev.kelpfs.cli.offline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Sanitizes archive entry names. File names come from clients and must not escape the target directory on extraction,
 * so entry names are never absolute and never contain {@code ..}. Stateless.
 */
final class ArchiveNames {
    /** Extensions for the most common MIME types, used for files whose name has none. */
    private static final Map<String, String> EXTENSIONS = Map.ofEntries(
            Map.entry("image/jpeg", ".jpg"),
            Map.entry("image/png", ".png"),
            Map.entry("image/gif", ".gif"),
            Map.entry("image/webp", ".webp"),
            Map.entry("image/svg+xml", ".svg"),
            Map.entry("image/tiff", ".tiff"),
            Map.entry("image/bmp", ".bmp"),
            Map.entry("video/mp4", ".mp4"),
            Map.entry("video/webm", ".webm"),
            Map.entry("audio/mpeg", ".mp3"),
            Map.entry("audio/ogg", ".ogg"),
            Map.entry("text/plain", ".txt"),
            Map.entry("text/html", ".html"),
            Map.entry("text/css", ".css"),
            Map.entry("text/csv", ".csv"),
            Map.entry("text/javascript", ".js"),
            Map.entry("application/javascript", ".js"),
            Map.entry("application/json", ".json"),
            Map.entry("application/xml", ".xml"),
            Map.entry("text/xml", ".xml"),
            Map.entry("application/pdf", ".pdf"),
            Map.entry("application/zip", ".zip"),
            Map.entry("application/gzip", ".gz"),
            Map.entry("application/x-tar", ".tar"));

    private ArchiveNames() {}

    /** Sanitizes a name by dropping empty path components and replacing {@code ..} and unprintable characters. */
    static String safe(String name) {
        List<String> parts = new ArrayList<>();
        for (String part : name.split("/")) {
            String plain = plain(part);
            if (plain.isEmpty() || plain.equals(".")) continue;
            parts.add(plain.equals("..") ? "__" : plain);
        }
        return parts.isEmpty() ? "_" : String.join("/", parts);
    }

    private static String plain(String part) {
        StringBuilder plain = new StringBuilder();
        part.codePoints().forEach(c -> plain.appendCodePoint(Character.isISOControl(c) || c == '\\' ? '_' : c));
        return plain.toString();
    }

    /** Appends {@code .gz} unless the name already ends with it. */
    static String compressed(String name) {
        return name.endsWith(".gz") ? name : name + ".gz";
    }

    /**
     * Returns the value of the {@code Ext} field: the file extension for the MIME type, or an empty string if the name
     * already has an extension.
     */
    static String extension(String name, String mime) {
        String last = name.substring(name.lastIndexOf('/') + 1);
        if (last.lastIndexOf('.') > 0) return "";
        int parameters = mime.indexOf(';');
        return EXTENSIONS.getOrDefault((parameters < 0 ? mime : mime.substring(0, parameters)).strip(), "");
    }
}
