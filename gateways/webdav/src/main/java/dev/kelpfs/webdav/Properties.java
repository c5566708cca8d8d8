package dev.kelpfs.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.core.XmlText;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.FileAccess.Use;
import dev.kelpfs.webdav.DavCall.Depth;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Handles PROPFIND and PROPPATCH. */
record Properties(DavTree tree) {
    private static final int MULTI_STATUS = 207;
    private static final int PAGE = 1000;
    private static final int MAX_DESCENDANTS = 20_000;
    /** Maximum size of a {@code Depth: infinity} response, which is built in memory. */
    private static final int MAX_RESPONSE_CHARACTERS = 64 << 20;

    private static final String BEGIN =
            "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<D:multistatus xmlns:D=\"DAV:\">\n";
    private static final String END = "</D:multistatus>\n";
    private static final String TYPE = "application/xml; charset=utf-8";

    private record Found(EntryPath path, Entry entry) {}

    /** What a request needs to describe each entry. */
    private record Query(DavCall call, PropertyRequest requested, Locks locks) {}

    Response find(DavCall call) throws IOException {
        EntryPath path = call.path();
        Entry entry = tree.require(call, path);
        if (!tree.access().isVisible(call.caller(), path)) throw DavTree.denied(call, path);
        Query query = new Query(
                call, PropertyRequest.parse(call.document()), tree.locks().read());
        Depth depth = EntryMode.isDirectory(entry) ? call.depth(Depth.INFINITY) : Depth.ZERO;
        StringBuilder out = new StringBuilder(BEGIN);
        write(query, path, entry, out);
        switch (depth) {
            case ZERO -> {}
            case ONE -> {
                Listing entries = tree.files().list(path);
                if (writePage(query, path, entries, out))
                    return Response.of(MULTI_STATUS).header("Content-Type", TYPE).stream(
                            sink -> stream(query, path, entries, out, sink));
            }
            case INFINITY -> {
                List<Found> descendants = new ArrayList<>();
                collect(call, path, descendants);
                for (Found found : descendants) {
                    write(query, found.path, found.entry, out);
                    if (out.length() > MAX_RESPONSE_CHARACTERS)
                        throw new HttpException(403, "response is too large; use Depth: 1");
                }
            }
        }
        return Response.of(MULTI_STATUS)
                .header("Content-Type", TYPE)
                .body(out.append(END).toString());
    }

    /** Streams the rest of a large directory as it is listed. */
    private void stream(Query query, EntryPath directory, Listing entries, StringBuilder out, BodySink sink)
            throws IOException, InterruptedException {
        do {
            sink.write(ByteBuffer.wrap(out.toString().getBytes(UTF_8)));
            out.setLength(0);
        } while (writePage(query, directory, entries, out));
        sink.write(ByteBuffer.wrap(out.append(END).toString().getBytes(UTF_8)));
    }

    /** Writes the next entries, and returns whether there are more. */
    private boolean writePage(Query query, EntryPath directory, Listing entries, StringBuilder out) throws IOException {
        for (int i = 0; i < PAGE && entries.hasNext(); i++) {
            Entry entry = entries.next();
            EntryPath path = directory.child(entry.getName());
            if (tree.access().isVisible(query.call.caller(), path)) write(query, path, entry, out);
        }
        return entries.hasNext();
    }

    /**
     * Collects all visible entries below a directory.
     *
     * @throws HttpException 403 if there are too many entries for one response
     */
    private void collect(DavCall call, EntryPath directory, List<Found> descendants) throws IOException {
        for (Listing children = tree.files().list(directory); children.hasNext(); ) {
            Entry entry = children.next();
            Found found = new Found(directory.child(entry.getName()), entry);
            if (!tree.access().isVisible(call.caller(), found.path)) continue;
            descendants.add(found);
            if (descendants.size() > MAX_DESCENDANTS) {
                throw new HttpException(
                        403,
                        "the tree has more than " + MAX_DESCENDANTS + " entries; list each directory with Depth: 1");
            }
            if (EntryMode.isDirectory(found.entry)) collect(call, found.path, descendants);
        }
    }

    private void write(Query query, EntryPath path, Entry entry, StringBuilder out) {
        query.requested.write(
                new LiveProperties.Source(
                        path,
                        entry,
                        DavTree.tag(entry),
                        query.locks,
                        at -> tree.urls().url(at, at.equals(path) && EntryMode.isDirectory(entry))),
                out);
    }

    Response change(DavCall call) throws IOException {
        EntryPath path = call.path();
        tree.requireAllowed(call, Use.WRITE, path);
        PropertyUpdate update = PropertyUpdate.parse(call.document());
        Entry entry = tree.require(call, path);
        if (!update.isRejected()) {
            tree.files().change(List.of(path), changes -> {
                Entry current = changes.find(path).orElseThrow(() -> new HttpException(404, path + " does not exist"));
                tree.locks().read().requireUnlocked(path, call.submitted());
                changes.put(path, update.apply(current));
                return path;
            });
        }
        StringBuilder out = new StringBuilder(BEGIN)
                .append("<D:response><D:href>")
                .append(XmlText.escape(tree.urls().url(path, EntryMode.isDirectory(entry))))
                .append("</D:href>");
        update.write(out);
        return Response.of(MULTI_STATUS)
                .header("Content-Type", TYPE)
                .body(out.append("</D:response>\n").append(END).toString());
    }
}
