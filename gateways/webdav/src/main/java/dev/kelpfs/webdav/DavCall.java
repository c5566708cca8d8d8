package dev.kelpfs.webdav;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.files.FileAccess.Caller;
import dev.kelpfs.webdav.lock.IfHeader;
import dev.kelpfs.webdav.lock.Locks.Submitted;
import java.io.IOException;
import java.util.Locale;

/**
 * A request whose sender is known.
 *
 * @param path entry that it is about
 * @param conditions in the header {@code If}, which hold
 */
record DavCall(Request request, EntryPath path, Caller caller, IfHeader conditions) {
    /** For the properties of a file, which have 64 KiB. As objects, small elements take fifty times as much. */
    private static final int MAX_DOCUMENT_BYTES = 256 << 10;

    /** How far below a directory a request reaches. */
    enum Depth { ZERO, ONE, INFINITY }

    /** The header {@code Depth}. @param otherwise without one @throws HttpException 400 for an unknown value */
    Depth depth(Depth otherwise) {
        String text = request.header("depth").orElse("");
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "" -> otherwise;
            case "0" -> Depth.ZERO;
            case "1" -> Depth.ONE;
            case "infinity" -> Depth.INFINITY;
            default -> throw new HttpException(400, "Depth header must be 0, 1 or infinity, got " + text);
        };
    }

    /** The lock tokens that the request brings. */
    Submitted submitted() {
        return new Submitted(conditions.tokens(), caller.identity().name());
    }

    /** The body, if it is a document. @throws HttpException 413 if it is too long */
    byte[] document() throws IOException {
        try (BodyInputStream body = new BodyInputStream(request.body())) {
            byte[] document = body.readNBytes(MAX_DOCUMENT_BYTES + 1);
            if (document.length <= MAX_DOCUMENT_BYTES) return document;
            throw new HttpException(413, "request document exceeds the limit of " + MAX_DOCUMENT_BYTES + " bytes");
        }
    }
}
