package dev.kelpfs.filer.http;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;

/**
 * Streams a listing as a single JSON object.
 *
 * <p>Source: docs/protocol/filer-http.md, Listing a directory.
 */
final class JsonListing implements Listings.Output {
    private final TextSink out;
    private final EntryPath directory;
    private final ListingQuery query;
    private final boolean pretty;
    private boolean isEmpty = true;

    JsonListing(TextSink out, EntryPath directory, ListingQuery query, boolean pretty) {
        this.out = out;
        this.directory = directory;
        this.query = query;
        this.pretty = pretty;
    }

    @Override
    public void entry(EntryPath path, Entry entry) throws IOException {
        if (isEmpty) begin().write("[");
        else out.write(",");
        isEmpty = false;
        String json = EntryJson.of(path, entry).toString();
        // JSON strings contain no raw line breaks, so every line can be indented.
        out.write(pretty ? "\n    " + JsonText.indented(json).replace("\n", "\n    ") : json);
    }

    @Override
    public void end(String last, boolean hasMore) throws IOException {
        if (isEmpty) begin().write("[]");
        else out.write(pretty ? "\n  ]" : "]");
        JsonObject rest = new JsonObject()
                .put("Limit", query.limit())
                .put("LastFileName", last)
                .put("ShouldDisplayLoadMore", hasMore)
                .put("EmptyFolder", isEmpty);
        String text = pretty ? JsonText.indented(rest.toString()) : rest.toString();
        out.write(",").write(text.substring(1)).flush();
    }

    private TextSink begin() throws IOException {
        JsonObject first = new JsonObject()
                .put("Version", KelpVersion.full())
                .put("Path", directory.isRoot() ? "" : directory.toString())
                .raw("Entries", "");
        String text = pretty ? JsonText.indented(first.toString()) : first.toString();
        // The closing brace is written at the end of the listing.
        return out.write(pretty ? text.substring(0, text.length() - 2) : text.substring(0, text.length() - 1));
    }
}
