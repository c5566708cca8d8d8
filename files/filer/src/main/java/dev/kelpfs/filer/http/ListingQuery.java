package dev.kelpfs.filer.http;

import dev.kelpfs.entry.NameRange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import java.util.Optional;

/**
 * The parameters of a directory listing.
 *
 * @param limit the maximum number of entries
 * @param after list only names after this one; empty for all
 */
record ListingQuery(long limit, String after, Optional<NamePattern> pattern, Optional<NamePattern> exclude) {
    /**
     * Parses the parameters.
     *
     * @throws HttpException 400 if the limit is negative or not a number
     */
    static ListingQuery of(Request request, long defaultLimit) {
        return new ListingQuery(
                request.parameter("limit")
                        .filter(text -> !text.isEmpty())
                        .map(ListingQuery::limit)
                        .orElse(defaultLimit),
                request.parameter("lastFileName").orElse(""),
                pattern(request, "namePattern"),
                pattern(request, "namePatternExclude"));
    }

    NameRange nameRange() {
        return new NameRange(after, false, pattern.map(NamePattern::prefix).orElse(""));
    }

    boolean matches(String name) {
        return (pattern.isEmpty() || pattern.get().matches(name))
                && (exclude.isEmpty() || !exclude.get().matches(name));
    }

    private static Optional<NamePattern> pattern(Request request, String parameter) {
        return request.parameter(parameter).filter(text -> !text.isEmpty()).map(NamePattern::of);
    }

    private static long limit(String text) {
        try {
            long limit = Long.parseLong(text);
            if (limit >= 0) return limit;
        } catch (NumberFormatException e) {
            // Rejected below.
        }
        throw new HttpException(400, "limit must be a non-negative number of entries, got \"" + text + "\"");
    }
}
