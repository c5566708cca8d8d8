package dev.kelpfs.s3.protocol;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.util.Iterator;
import java.util.Map;

/** Inspects header names without allocating a set, since this is on the hot path of every request. Stateless. */
public final class HeaderNames {
    private HeaderNames() {}

    /**
     * Returns whether any header name starts with a prefix.
     *
     * @param prefix the prefix, matched case-insensitively
     */
    public static boolean anyStartsWith(HttpHeaders headers, String prefix) {
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = headers.iteratorCharSequence(); all.hasNext(); ) {
            if (AsciiString.regionMatches(all.next().getKey(), true, 0, prefix, 0, prefix.length())) return true;
        }
        return false;
    }
}
