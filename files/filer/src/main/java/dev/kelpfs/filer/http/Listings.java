package dev.kelpfs.filer.http;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.wire.filer.Entry;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;

/**
 * Lists directories as JSON or HTML. Entries are streamed as they are read, so memory use does not grow with their
 * number.
 *
 * <p>Source: docs/protocol/filer-http.md, Listing a directory.
 */
final class Listings {
    /** Maximum number of rows in an HTML listing; browsers become slow with more. */
    private static final long MAX_ROWS = 1000;

    private final BucketFiles namespace;
    private final Settings settings;

    Listings(BucketFiles namespace, Settings settings) {
        this.namespace = namespace;
        this.settings = settings;
    }

    /** Receives the entries of a directory, followed by whether there are more. */
    interface Output {
        void entry(EntryPath path, Entry entry) throws IOException;

        /**
         * Finishes the listing.
         *
         * @param last the name of the last entry, or the listing's start position if it is empty
         */
        void end(String last, boolean hasMore) throws IOException;
    }

    Response respond(Request request, EntryPath directory) {
        if (!settings.get(HttpSettings.LISTS_DIRECTORIES)) return Response.of(403);
        if (!settings.get(HttpSettings.EXPOSES_METADATA)) throw new HttpException(403, "ui is disabled");
        boolean isHead = !request.method().name().equals("GET");
        if (wantsJson(request)) {
            ListingQuery query = ListingQuery.of(request, settings.get(HttpSettings.LIST_LIMIT));
            boolean pretty = !request.parameter("pretty").orElse("").isEmpty();
            Response response = Response.of(200)
                    .header(HttpHeaderNames.CONTENT_TYPE, Response.JSON_TYPE)
                    .header("X-Content-Type-Options", "nosniff");
            return isHead
                    ? response
                    : response.stream(sink ->
                            list(directory, query, new JsonListing(new TextSink(sink), directory, query, pretty)));
        }
        ListingQuery query = ListingQuery.of(request, Math.min(settings.get(HttpSettings.LIST_LIMIT), MAX_ROWS));
        String pattern = request.parameter("namePattern").orElse("");
        return isHead
                ? PageText.page(200)
                : PageText.page(200).stream(sink -> list(
                        directory,
                        query,
                        new DirectoryPage(
                                        new TextSink(sink),
                                        directory,
                                        query,
                                        pattern,
                                        settings.get(HttpSettings.SHOWS_DELETE_DIRECTORY))
                                .begin()));
    }

    private void list(EntryPath directory, ListingQuery query, Output output) throws IOException {
        String[] last = {query.after()};
        long[] remaining = {query.limit()};
        boolean[] hasMore = new boolean[1];
        if (query.limit() > 0) {
            namespace.list(directory, query.nameRange().expecting(query.limit() + 1), entry -> {
                if (!query.matches(entry.getName())) return true;
                // Read one extra entry to find out whether there are more.
                hasMore[0] = remaining[0]-- == 0;
                if (hasMore[0]) return false;
                output.entry(directory.child(entry.getName()), entry);
                last[0] = entry.getName();
                return true;
            });
        }
        output.end(last[0], hasMore[0]);
    }

    /**
     * Returns whether the {@code Accept} header includes {@code application/json}. Browsers do not request this type
     * for page loads.
     */
    static boolean wantsJson(Request request) {
        return request.headers().getAll(HttpHeaderNames.ACCEPT).stream()
                .flatMap(header -> Arrays.stream(header.split(",")))
                .map(type -> type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT))
                .anyMatch("application/json"::equals);
    }
}
