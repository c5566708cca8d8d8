package dev.kelpfs.filer.http;

import static dev.kelpfs.filer.http.PageText.address;
import static dev.kelpfs.filer.http.PageText.escaped;

import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Query;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.RenameOptions;
import dev.kelpfs.namespace.changelog.Origin;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Handles form submissions from HTML listings, then redirects back to the listing. */
final class PageForms {
    /** The query parameter that marks a form submission. */
    static final String PARAMETER = "page";

    private static final int MAX_BYTES = 64 << 10;
    private static final String FORM = "application/x-www-form-urlencoded";

    private final BucketFiles namespace;
    private final UploadRequests uploads;
    private final FileWrites writes;
    private final TokenGuard tokens;
    private final int chunkBytes;
    private final boolean deletesDirectories;

    PageForms(
            BucketFiles namespace,
            UploadRequests uploads,
            FileWrites writes,
            TokenGuard tokens,
            int chunkBytes,
            boolean deletesDirectories) {
        this.namespace = namespace;
        this.uploads = uploads;
        this.writes = writes;
        this.tokens = tokens;
        this.chunkBytes = chunkBytes;
        this.deletesDirectories = deletesDirectories;
    }

    /** Returns the {@code action} attribute for the forms in a directory listing. */
    static String action(EntryPath directory) {
        return address(directory) + "?" + PARAMETER;
    }

    Response respond(Request request) throws IOException {
        EntryPath directory = RequestPath.of(request).path();
        try {
            boolean isChange =
                    request.header(HttpHeaderNames.CONTENT_TYPE).orElse("").startsWith(FORM);
            if (isChange) return change(request, directory, fields(request));
            uploads.post(request);
            return redirectTo(directory);
        } catch (NamespaceException e) {
            return errorPage(directory, FilerErrors.of(e));
        } catch (HttpException e) {
            return errorPage(directory, e);
        }
    }

    private Response change(Request request, EntryPath directory, Query fields) throws NamespaceException, IOException {
        EntryPath path =
                new RequestPath(directory, true).child(fields.first("name").orElse(""));
        switch (fields.first("do").orElse("")) {
            case "folder" -> {
                tokens.requireEditable(path);
                writes.createDirectory(path, UploadOptions.defaults(chunkBytes, Ttl.NONE), Map.of(), Precondition.NONE);
            }
            case "rename" -> {
                String to = fields.first("to").orElse("");
                EntryPath target = RequestPath.pathOf(
                        to.startsWith("/") ? to : directory.isRoot() ? "/" + to : directory + "/" + to);
                tokens.require(request, List.of(path, target));
                tokens.requireTreeReadable(path);
                tokens.requireReplaceable(path);
                tokens.requireReplaceable(target);
                // Never overwrite: the user cannot tell from the form that the new name is already taken.
                namespace.rename(path, target, new RenameOptions(false, true, Precondition.NONE, Origin.LOCAL));
            }
            case "delete" -> {
                if (!deletesDirectories
                        && namespace.find(path).filter(EntryMode::isDirectory).isPresent()) {
                    throw new HttpException(
                            403, "deleting directories from this page is disabled; see the filer's -ui.deleteDir flag");
                }
                tokens.requireReplaceable(path);
                boolean recursive = fields.first("recursive").orElse("").equals("true");
                try {
                    namespace.delete(path, recursive ? DeleteOptions.DEFAULT.recursively() : DeleteOptions.DEFAULT);
                } catch (NamespaceException e) {
                    if (e.reason() != Reason.NOT_EMPTY) throw e;
                    return confirmDelete(directory, path);
                }
            }
            default -> throw new HttpException(400, "missing or unknown form action");
        }
        return redirectTo(directory);
    }

    private static Response redirectTo(EntryPath directory) {
        return Response.of(303)
                .header(HttpHeaderNames.LOCATION, directory.isRoot() ? "/" : PercentCoding.encodePath(directory + "/"));
    }

    private static Response confirmDelete(EntryPath directory, EntryPath path) {
        return PageText.page(200)
                .body(PageText.head("Delete " + path.name())
                        + """
                <main class="message">
                <h1>Delete %1$s and all its contents?</h1>
                <form method="post" action="%2$s">
                <input type="hidden" name="name" value="%1$s"><input type="hidden" name="recursive" value="true">
                <button name="do" value="delete">Delete</button> <a href="%3$s">Cancel</a></form>
                </main>
                """.formatted(escaped(path.name()), action(directory), address(directory)));
    }

    private static Response errorPage(EntryPath directory, HttpException rejected) {
        return PageText.page(rejected.status())
                .body(PageText.head("Operation failed")
                        + """
                <main class="message">
                <h1>Operation failed</h1>
                <p>%s</p>
                <p><a href="%s">Back to folder</a></p>
                </main>
                """.formatted(escaped(rejected.reason()), address(directory)));
    }

    private static Query fields(Request request) throws IOException {
        byte[] body = new BodyInputStream(request.body()).readNBytes(MAX_BYTES + 1);
        if (body.length > MAX_BYTES) throw new HttpException(413, "form exceeds " + MAX_BYTES + " bytes");
        return Query.parse(new String(body, StandardCharsets.ISO_8859_1));
    }
}
