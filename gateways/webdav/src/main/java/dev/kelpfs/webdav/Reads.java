package dev.kelpfs.webdav;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.content.ContentHeaders;
import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.Preconditions;
import dev.kelpfs.content.RangeResponses;
import dev.kelpfs.content.ResponseOptions;
import dev.kelpfs.core.XmlText;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.fs.EncryptedContentException;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.FileAccess.Use;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Handles GET and HEAD: serves a file's content or a directory listing page. */
record Reads(DavTree tree, RangeResponses ranges) {
    private static final String OCTET_STREAM = "application/octet-stream";
    private static final int MAX_LISTED = 10_000;

    Response get(DavCall call) throws IOException, InterruptedException {
        EntryPath path = call.path();
        Entry entry = tree.require(call, path);
        if (EntryMode.isDirectory(entry)) return page(call, path);
        tree.requireAllowed(call, Use.READ, path);
        Request request = call.request();
        switch (Preconditions.check(
                request, DavTree.tag(entry), entry.getAttributes().getMtime())) {
            case NOT_MODIFIED -> {
                return Response.of(304).header("ETag", DavTree.tag(entry));
            }
            case FAILED -> throw new HttpException(412, "the file has changed; its ETag is " + DavTree.tag(entry));
            case PROCEED -> {}
        }
        if (EntryContent.needsCustomerKey(entry)) throw new EncryptedContentException(path);
        boolean isRead = !request.method().name().equals("HEAD");
        ContentSource content = isRead
                ? tree.files().content(tree.files().fetch(path, entry))
                : new NoContent(EntryContent.size(entry));
        return ranges.of(request, content, response -> {
            response.header("ETag", DavTree.tag(entry));
            ContentHeaders.lastModified(response, entry.getAttributes().getMtime());
            ContentHeaders.typeAndName(
                    response, path.name(), entry.getAttributes().getMime(), ResponseOptions.NONE);
            // Set an explicit type to prevent content sniffing, which could make a browser render an uploaded file as a
            // web page.
            if (response.header("Content-Type").isEmpty()) response.header("Content-Type", OCTET_STREAM);
        });
    }

    /** Placeholder that supplies only the length, for requests that do not read the content. */
    private record NoContent(long bytes) implements ContentSource {
        @Override
        public void writeTo(BodySink sink, long from, long count) {
            throw new IllegalStateException("HEAD has no body");
        }

        @Override
        public void close() {
            // Nothing to close.
        }
    }

    private Response page(DavCall call, EntryPath directory) throws IOException {
        if (!tree.access().isVisible(call.caller(), directory)) throw DavTree.denied(call, directory);
        List<Entry> entries = new ArrayList<>();
        tree.files().list(directory, NameRange.ALL, entry -> {
            if (tree.access().isVisible(call.caller(), directory.child(entry.getName()))) entries.add(entry);
            return entries.size() < MAX_LISTED;
        });
        String title = XmlText.escape(tree.urls().url(directory, true));
        StringBuilder out = new StringBuilder(
                        "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><title>")
                .append(title)
                .append("</title></head>\n<body><h1>")
                .append(title)
                .append("</h1>\n<ul>\n");
        if (!directory.equals(tree.urls().root())) out.append("<li><a href=\"../\">../</a></li>\n");
        for (Entry entry : entries) {
            boolean isDirectory = EntryMode.isDirectory(entry);
            String url = tree.urls().url(directory.child(entry.getName()), isDirectory);
            out.append("<li><a href=\"")
                    .append(XmlText.escape(url))
                    .append("\">")
                    .append(XmlText.escape(entry.getName()))
                    .append(isDirectory ? "/" : "")
                    .append("</a></li>\n");
        }
        if (entries.size() == MAX_LISTED) out.append("<li>… and more; use a WebDAV client to see all entries</li>\n");
        return Response.of(200)
                .header("Content-Type", "text/html; charset=utf-8")
                .body(out.append("</ul></body></html>\n").toString());
    }
}
