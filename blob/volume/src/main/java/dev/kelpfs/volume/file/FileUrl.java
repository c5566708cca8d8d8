package dev.kelpfs.volume.file;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import java.util.Locale;

/**
 * A parsed file path. The number of slashes determines the form: {@code /vid,key.ext}, {@code /vid/key.ext} or
 * {@code /vid/key/name.ext}. Parsing never fails; invalid ids are reported by {@link #volume()} and {@link #id()},
 * because reads, writes and deletes respond to them differently.
 *
 * <p>Source: docs/protocol/volume-server.md, File URLs; paths on which SeaweedFS closes the connection are treated as
 * ordinary invalid ids.
 *
 * @param volumeText the unvalidated volume id
 * @param keyText the unvalidated key and cookie, including any {@code _delta}
 * @param extension the extension with its dot; empty if none
 * @param name the file name in the URL; empty if none
 */
record FileUrl(String volumeText, String keyText, String extension, String name) {
    /** Parses the decoded path of a read or delete. */
    static FileUrl of(String path) {
        int second = path.indexOf('/', 1);
        if (second < 0) return commaForm(path);
        int third = path.indexOf('/', second + 1);
        if (third < 0) {
            String volume = path.substring(1, second);
            int dot = path.lastIndexOf('.');
            if (dot <= second + 1) return new FileUrl(volume, path.substring(second + 1), "", "");
            return new FileUrl(volume, path.substring(second + 1, dot), path.substring(dot), "");
        }
        if (path.indexOf('/', third + 1) >= 0) return new FileUrl(path.substring(1), "", "", "");
        String name = path.substring(third + 1);
        int dot = name.lastIndexOf('.');
        return new FileUrl(
                path.substring(1, second), path.substring(second + 1, third), dot < 0 ? "" : name.substring(dot), name);
    }

    /**
     * Parses the decoded path of an upload. The volume is parsed as in {@link #of}, but the key and cookie are taken
     * from between the last comma and the last dot after it. Without a comma, the key text is empty and therefore
     * invalid.
     */
    static FileUrl ofUpload(String path) {
        FileUrl read = of(path);
        int comma = path.lastIndexOf(',');
        if (comma < 0) return new FileUrl(read.volumeText, "", read.extension, read.name);
        int dot = path.lastIndexOf('.');
        String key = dot > comma ? path.substring(comma + 1, dot) : path.substring(comma + 1);
        return new FileUrl(read.volumeText, key, read.extension, read.name);
    }

    private static FileUrl commaForm(String path) {
        int comma = path.lastIndexOf(',');
        if (comma < 0) return new FileUrl(path.substring(1), "", "", "");
        int dot = path.lastIndexOf('.');
        if (dot < 0) return new FileUrl(path.substring(1, comma), path.substring(comma + 1), "", "");
        if (dot < comma) return new FileUrl(path.substring(1, comma), "", "", "");
        return new FileUrl(path.substring(1, comma), path.substring(comma + 1, dot), path.substring(dot), "");
    }

    /**
     * Parses the volume id.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    VolumeId volume() {
        return VolumeId.parse(volumeText);
    }

    /**
     * Parses the file id.
     *
     * @throws IllegalArgumentException if either part is invalid
     */
    FileId id() {
        return FileId.of(volume(), keyText);
    }

    /**
     * Returns the file's lower-case extension with its dot, or an empty string if there is none. It comes from the URL,
     * or from the stored name if the URL has neither a name nor an extension.
     */
    String extensionOr(String storedName) {
        if (!extension.isEmpty()) return extension.toLowerCase(Locale.ROOT);
        int dot = storedName.lastIndexOf('.');
        return dot < 0 || !name.isEmpty() ? "" : storedName.substring(dot).toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the file id that a token must contain: the volume id and key exactly as they appear in the URL, without
     * the {@code _delta} suffix.
     */
    String tokenSubject() {
        int underscore = keyText.lastIndexOf('_');
        return volumeText + "," + (underscore > 0 ? keyText.substring(0, underscore) : keyText);
    }

    /** Returns the delta after the key's underscore, or 0 if there is none or {@link #id()} would reject it. */
    long delta() {
        int underscore = keyText.lastIndexOf('_');
        try {
            return underscore > 0 ? Long.parseLong(keyText, underscore + 1, keyText.length(), 10) : 0;
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
