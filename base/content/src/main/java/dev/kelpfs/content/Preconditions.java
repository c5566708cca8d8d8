package dev.kelpfs.content;

import dev.kelpfs.http.HttpDates;
import dev.kelpfs.http.Request;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Evaluates conditional request headers. {@code If-Range} is handled by {@link RangeResponses}. */
public final class Preconditions {
    /** The result of evaluating the preconditions. */
    public enum Outcome {
        /** Handle the request. */
        PROCEED,
        /** Respond with 304: the client already has this version. */
        NOT_MODIFIED,
        /** Respond with 412 and change nothing. */
        FAILED
    }

    private Preconditions() {}

    /**
     * Evaluates {@code If-Match}, {@code If-Unmodified-Since}, {@code If-None-Match} and {@code If-Modified-Since} in
     * the order given by RFC 9110, section 13.2.2. Unparseable dates are ignored.
     *
     * @param tag the file's current entity tag, quoted; empty if the file does not exist
     * @param modifiedEpochSeconds the file's modification time; 0 if unknown
     */
    public static Outcome check(Request request, String tag, long modifiedEpochSeconds) {
        HttpHeaders headers = request.headers();
        String match = list(headers, HttpHeaderNames.IF_MATCH);
        if (match != null) {
            if (!matches(match, tag, false)) return Outcome.FAILED;
        } else if (modifiedEpochSeconds > secondsIn(headers, HttpHeaderNames.IF_UNMODIFIED_SINCE, Long.MAX_VALUE)) {
            return Outcome.FAILED;
        }
        String noneMatch = list(headers, HttpHeaderNames.IF_NONE_MATCH);
        if (noneMatch != null) {
            if (!matches(noneMatch, tag, true)) return Outcome.PROCEED;
            return request.isRead() ? Outcome.NOT_MODIFIED : Outcome.FAILED;
        }
        boolean unchanged = request.isRead()
                && modifiedEpochSeconds != 0
                && modifiedEpochSeconds <= secondsIn(headers, HttpHeaderNames.IF_MODIFIED_SINCE, Long.MIN_VALUE);
        return unchanged ? Outcome.NOT_MODIFIED : Outcome.PROCEED;
    }

    /** Returns whether {@code If-Match} or {@code If-Unmodified-Since} fails, requiring a 412 response. */
    public static boolean isFailed(Request request, String tag, long modifiedEpochSeconds) {
        HttpHeaders headers = request.headers();
        boolean isConditional =
                headers.contains(HttpHeaderNames.IF_MATCH) || headers.contains(HttpHeaderNames.IF_UNMODIFIED_SINCE);
        return isConditional && check(request, tag, modifiedEpochSeconds) == Outcome.FAILED;
    }

    /**
     * Returns whether to respond with 304 under the SeaweedFS volume server's rules: a matching
     * {@code If-Modified-Since} is sufficient even if {@code If-None-Match} does not match, and {@code *} is not a
     * wildcard.
     *
     * <p>Source: docs/protocol/volume-server.md, Reading a file.
     */
    public static boolean isNotModified(Request request, String tag, long modifiedEpochSeconds) {
        HttpHeaders headers = request.headers();
        if (modifiedEpochSeconds != 0
                && modifiedEpochSeconds <= secondsIn(headers, HttpHeaderNames.IF_MODIFIED_SINCE, Long.MIN_VALUE)) {
            return true;
        }
        String noneMatch = headers.get(HttpHeaderNames.IF_NONE_MATCH);
        return noneMatch != null && EntityTags.contains(noneMatch, tag, true);
    }

    private static boolean matches(String list, String tag, boolean weakly) {
        return !tag.isEmpty() && (list.strip().equals("*") || EntityTags.contains(list, tag, weakly));
    }

    /** Returns all values of a header joined by commas, or null if it is absent. */
    private static @Nullable String list(HttpHeaders headers, CharSequence name) {
        return headers.contains(name) ? String.join(",", headers.getAll(name)) : null;
    }

    private static long secondsIn(HttpHeaders headers, CharSequence name, long defaultValue) {
        String text = headers.get(name);
        if (text == null) return defaultValue;
        Optional<Instant> date = HttpDates.parse(text);
        return date.isPresent() ? date.get().getEpochSecond() : defaultValue;
    }
}
