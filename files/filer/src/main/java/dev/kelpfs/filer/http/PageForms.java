package dev.kelpfs.filer.http;

import static dev.kelpfs.filer.http.PageText.address;
import static dev.kelpfs.filer.http.PageText.escaped;

import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Query;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.Namespace;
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

    private final Namespace names;
    private final UploadRequests uploads;
    private final FileWrites writes;
    private final TokenGuard tokens;
    private final int chunkBytes;
    private final boolean deletesDirectories;

    PageForms(Namespace names, UploadRequests uploads, FileWrites writes, TokenGuard tokens, int chunkBytes, boolean deletesDirectories) {
        this.names = names;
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
            boolean isChange = request.header(HttpHeaderNames.CONTENT_TYPE).orElse("").startsWith(FORM);
            if (isChange) return change(request, directory, fields(request));
            uploads.post(request);
            return shown(directory);
        } catch (NamespaceException refused) {
            return failed(directory, Refusals.of(refused));
        } catch (HttpException refused) {
            return failed(directory, refused);
        }
    }

    private Response change(Request request, EntryPath directory, Query fields) throws NamespaceException, IOException {
        EntryPath path = new RequestPath(directory, true).child(fields.first("name").orElse(""));
        switch (fields.first("do").orElse("")) {
            case "folder" -> {
                tokens.requireEditable(path);
                writes.makeDirectory(path, UploadOptions.usual(chunkBytes, Ttl.NONE), Map.of(), Precondition.NONE);
            }
            case "rename" -> {
                String to = fields.first("to").orElse("");
                EntryPath target = RequestPath.pathOf(to.startsWith("/") ? to : directory.isRoot() ? "/" + to : directory + "/" + to);
                tokens.require(request, List.of(path, target));
                tokens.requireReadableWithAllBelow(path);
                tokens.requireReplaceable(path);
                tokens.requireReplaceable(target);
                names.requireNoVersions(path);
                names.requireNoVersions(target);
                // Never overwrite: a user typing a name cannot see that it is already taken.
                names.rename(path, target, new RenameOptions(false, true, Precondition.NONE, Origin.HERE));
            }
            case "delete" -> {
                if (!deletesDirectories && names.find(path).filter(EntryMode::isDirectory).isPresent()) {
                    throw new HttpException(403, "deleting directories from this page is disabled; see the filer's -ui.deleteDir flag");
                }
                tokens.requireReplaceable(path);
                names.requireNoVersions(path);
                boolean recursive = fields.first("recursive").orElse("").equals("true");
                try {
                    names.delete(path, recursive ? DeleteOptions.DEFAULT.recursively() : DeleteOptions.DEFAULT);
                } catch (NamespaceException refused) {
                    if (refused.reason() != Reason.NOT_EMPTY) throw refused;
                    return question(directory, path);
                }
            }
            default -> throw new HttpException(400, "missing or unknown form action");
        }
        return shown(directory);
    }

    private static Response shown(EntryPath directory) {
        return Response.of(303).header(HttpHeaderNames.LOCATION, directory.isRoot() ? "/" : PercentCoding.encodePath(directory + "/"));
    }

    private static Response question(EntryPath directory, EntryPath path) {
        return PageText.page(200).body(PageText.head("Delete " + path.name()) + """
                <main class="message">
                <h1>Delete %1$s and all its contents?</h1>
                <form method="post" action="%2$s">
                <input type="hidden" name="name" value="%1$s"><input type="hidden" name="recursive" value="true">
                <button name="do" value="delete">Delete</button> <a href="%3$s">Cancel</a></form>
                </main>
                """.formatted(escaped(path.name()), action(directory), address(directory)));
    }

    private static Response failed(EntryPath directory, HttpException refused) {
        return PageText.page(refused.status()).body(PageText.head("Operation failed") + """
                <main class="message">
                <h1>Operation failed</h1>
                <p>%s</p>
                <p><a href="%s">Back to folder</a></p>
                </main>
                """.formatted(escaped(refused.reason()), address(directory)));
    }

    private static Query fields(Request request) throws IOException {
        byte[] body = new BodyInputStream(request.body()).readNBytes(MAX_BYTES + 1);
        if (body.length > MAX_BYTES) throw new HttpException(413, "form exceeds " + MAX_BYTES + " bytes");
        return Query.parse(new String(body, StandardCharsets.ISO_8859_1));
    }
}
