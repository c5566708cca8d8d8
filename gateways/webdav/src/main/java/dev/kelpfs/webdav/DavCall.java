package dev.kelpfs.webdav;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.FileAccess.Caller;
import dev.kelpfs.webdav.Locks.Submitted;
import java.io.IOException;
import java.util.Locale;

/**
 * An authenticated request.
 *
 * @param path the entry that the request targets
 * @param conditions conditions from the {@code If} header, already verified
 */
record DavCall(Request request, EntryPath path, Caller caller, IfHeader conditions) {
    /**
     * Maximum XML body size, large enough for a file's properties, which are limited to 64 KiB. Kept low because
     * parsing small elements inflates memory use about fiftyfold.
     */
    private static final int MAX_DOCUMENT_BYTES = 256 << 10;

    /** Value of the {@code Depth} header: how many levels below a directory a request applies to. */
    enum Depth {
        ZERO,
        ONE,
        INFINITY
    }

    /**
     * Returns the value of the {@code Depth} header.
     *
     * @param defaultDepth value to use if the header is absent
     * @throws HttpException 400 for an unknown value
     */
    Depth depth(Depth defaultDepth) {
        String text = request.header("depth").orElse("");
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "" -> defaultDepth;
            case "0" -> Depth.ZERO;
            case "1" -> Depth.ONE;
            case "infinity" -> Depth.INFINITY;
            default -> throw new HttpException(400, "Depth header must be 0, 1 or infinity, got " + text);
        };
    }

    /** Returns the lock tokens submitted with the request. */
    Submitted submitted() {
        return new Submitted(conditions.tokens(), caller.identity().name());
    }

    /**
     * Reads the XML request body into memory.
     *
     * @throws HttpException 413 if it is too large
     */
    byte[] document() throws IOException {
        try (BodyInputStream body = new BodyInputStream(request.body())) {
            byte[] document = body.readNBytes(MAX_DOCUMENT_BYTES + 1);
            if (document.length <= MAX_DOCUMENT_BYTES) return document;
            throw new HttpException(413, "request document exceeds the limit of " + MAX_DOCUMENT_BYTES + " bytes");
        }
    }
}
