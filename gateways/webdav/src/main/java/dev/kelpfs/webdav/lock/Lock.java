package dev.kelpfs.webdav.lock;

import dev.kelpfs.core.XmlText;
import dev.kelpfs.entry.EntryPath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/**
 * A write lock.
 *
 * @param token a URI that nobody can guess
 * @param isShared whether others may lock the same
 * @param isDeep whether it covers everything below the path too
 * @param expiry in seconds since 1970
 * @param holder name of the identity that made it; only this one can use the token
 * @param owner XML that the client gave to say who it is
 */
public record Lock(String token, EntryPath path, boolean isShared, boolean isDeep, long expiry, String holder, String owner) {
    private static final int LINES = 6;

    /** Whether a change of this path needs the lock. */
    public boolean covers(EntryPath other) {
        return other.equals(path) || (isDeep && other.isBelow(path));
    }

    boolean isAtOrBelow(EntryPath other) {
        return path.equals(other) || path.isBelow(other);
    }

    Lock until(long seconds) {
        return new Lock(token, path, isShared, isDeep, seconds, holder, owner);
    }

    /**
     * The element {@code activelock}.
     *
     * @param address gives the URL path of an entry
     */
    String xml(long nowSeconds, Function<EntryPath, String> address) {
        return "<D:activelock><D:locktype><D:write/></D:locktype><D:lockscope><D:" + (isShared ? "shared" : "exclusive")
                + "/></D:lockscope><D:depth>" + (isDeep ? "infinity" : "0") + "</D:depth>"
                + (owner.isEmpty() ? "" : "<D:owner>" + owner + "</D:owner>")
                + "<D:timeout>Second-" + Math.max(0, expiry - nowSeconds) + "</D:timeout><D:locktoken><D:href>" + XmlText.escape(token)
                + "</D:href></D:locktoken><D:lockroot><D:href>" + XmlText.escape(address.apply(path)) + "</D:href></D:lockroot>"
                + "</D:activelock>";
    }

    /** The stored form: a line each for path, scope, depth, expiry and holder, then the owner. */
    byte[] encode() {
        return String.join("\n", path.toString().replace("%", "%25").replace("\n", "%0A"), isShared ? "shared" : "exclusive",
                isDeep ? "infinity" : "0", Long.toString(expiry), holder, owner).getBytes(StandardCharsets.UTF_8);
    }

    /** @throws IllegalArgumentException if the bytes are no lock */
    static Lock decode(String token, byte[] stored) {
        List<String> lines = List.of(new String(stored, StandardCharsets.UTF_8).split("\n", LINES));
        if (lines.size() != LINES) throw new IllegalArgumentException("lock record must have " + LINES + " lines, got " + lines.size());
        return new Lock(token, EntryPath.parse(lines.get(0).replace("%0A", "\n").replace("%25", "%")), lines.get(1).equals("shared"),
                lines.get(2).equals("infinity"), Long.parseLong(lines.get(3)), lines.get(4), lines.get(5));
    }
}
