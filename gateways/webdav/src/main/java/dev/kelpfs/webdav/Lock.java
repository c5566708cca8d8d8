package dev.kelpfs.webdav;

import dev.kelpfs.core.XmlText;
import dev.kelpfs.entry.EntryPath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/**
 * A write lock.
 *
 * @param token an unguessable URI
 * @param isShared whether other clients may lock the same resource
 * @param isDeep whether the lock also covers everything below the path
 * @param expiry expiration time in seconds since the epoch
 * @param holder name of the identity that created the lock; only that identity can use the token
 * @param owner client-supplied XML that identifies the client
 */
record Lock(String token, EntryPath path, boolean isShared, boolean isDeep, long expiry, String holder, String owner) {
    private static final int LINES = 6;

    /** Returns whether changing the given path requires this lock. */
    boolean covers(EntryPath other) {
        return other.equals(path) || (isDeep && other.isBelow(path));
    }

    boolean isAtOrBelow(EntryPath other) {
        return path.equals(other) || path.isBelow(other);
    }

    Lock until(long seconds) {
        return new Lock(token, path, isShared, isDeep, seconds, holder, owner);
    }

    /**
     * Returns the {@code activelock} element.
     *
     * @param address maps an entry path to its URL path
     */
    String xml(long nowSeconds, Function<EntryPath, String> address) {
        return "<D:activelock><D:locktype><D:write/></D:locktype><D:lockscope><D:" + (isShared ? "shared" : "exclusive")
                + "/></D:lockscope><D:depth>" + (isDeep ? "infinity" : "0") + "</D:depth>"
                + (owner.isEmpty() ? "" : "<D:owner>" + owner + "</D:owner>")
                + "<D:timeout>Second-" + Math.max(0, expiry - nowSeconds) + "</D:timeout><D:locktoken><D:href>"
                + XmlText.escape(token)
                + "</D:href></D:locktoken><D:lockroot><D:href>" + XmlText.escape(address.apply(path))
                + "</D:href></D:lockroot>"
                + "</D:activelock>";
    }

    /** Returns the stored form: one line each for path, scope, depth, expiry and holder, followed by the owner. */
    byte[] encode() {
        return String.join(
                        "\n",
                        path.toString().replace("%", "%25").replace("\n", "%0A"),
                        isShared ? "shared" : "exclusive",
                        isDeep ? "infinity" : "0",
                        Long.toString(expiry),
                        holder,
                        owner)
                .getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Parses the stored form.
     *
     * @throws IllegalArgumentException if the bytes are not a valid lock
     */
    static Lock decode(String token, byte[] stored) {
        List<String> lines = List.of(new String(stored, StandardCharsets.UTF_8).split("\n", LINES));
        if (lines.size() != LINES)
            throw new IllegalArgumentException("lock record must have " + LINES + " lines, got " + lines.size());
        return new Lock(
                token,
                EntryPath.parse(lines.get(0).replace("%0A", "\n").replace("%25", "%")),
                lines.get(1).equals("shared"),
                lines.get(2).equals("infinity"),
                Long.parseLong(lines.get(3)),
                lines.get(4),
                lines.get(5));
    }
}
