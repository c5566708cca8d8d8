package dev.kelpfs.webdav;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.content.Preconditions;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.FileAccess;
import dev.kelpfs.identity.FileAccess.Use;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/** The file tree, plus checks shared by several method handlers. */
record DavTree(FileTree files, UrlPaths urls, FileAccess access, StoredLocks locks, InstantSource clock) {
    private static final int CONFLICT = 409;

    /**
     * Returns the entry at a path.
     *
     * @throws HttpException 404 if it does not exist, or 403 instead if the path is not visible to the caller
     */
    Entry require(DavCall call, EntryPath path) throws IOException {
        Optional<Entry> found = files.find(path);
        if (found.isEmpty() && !access.isVisible(call.caller(), path)) throw denied(call, path);
        return found.orElseThrow(() -> new HttpException(404, path + " does not exist"));
    }

    /**
     * Checks that the caller may perform an operation on a path.
     *
     * @throws HttpException 403 if access is denied
     */
    void requireAllowed(DavCall call, Use use, EntryPath path) {
        if (!access.allows(call.caller(), use, path)) throw denied(call, path);
    }

    /** Like {@link #requireAllowed}, but for a directory and everything in it. */
    void requireTreeAllowed(DavCall call, Use use, EntryPath path) throws IOException {
        if (!access.allowsTree(call.caller(), use, path)) throw denied(call, path);
        if (access.needsPerFileCheck(call.caller(), path))
            visitFilesBelow(path, file -> requireAllowed(call, use, file));
    }

    /**
     * Checks that the caller may write every destination path of a directory move.
     *
     * @throws HttpException 403 if access is denied
     */
    void requireNewPathsAllowed(DavCall call, EntryPath from, EntryPath to) throws IOException {
        if (!access.allowsTree(call.caller(), Use.WRITE, to)) throw denied(call, to);
        if (access.needsPerFileCheck(call.caller(), to))
            visitFilesBelow(from, file -> requireAllowed(call, Use.WRITE, file.moved(from, to)));
    }

    private void visitFilesBelow(EntryPath path, Consumer<EntryPath> visitor) throws IOException {
        if (files.find(path).filter(EntryMode::isDirectory).isEmpty()) return;
        for (Listing children = files.list(path); children.hasNext(); ) {
            Entry child = children.next();
            EntryPath at = path.child(child.getName());
            if (EntryMode.isDirectory(child)) visitFilesBelow(at, visitor);
            else visitor.accept(at);
        }
    }

    static HttpException denied(DavCall call, EntryPath path) {
        return new HttpException(
                403,
                call.caller().identity().name() + " is not allowed to "
                        + call.request().method() + " " + path);
    }

    /**
     * Checks that the parent directory exists.
     *
     * @throws HttpException 409 if it is missing: clients must create each directory explicitly (RFC 4918, 9.3.1)
     */
    void requireParent(EntryPath path) throws IOException {
        boolean exists = path.isRoot()
                || files.find(path.parent()).filter(EntryMode::isDirectory).isPresent();
        if (!exists)
            throw new HttpException(CONFLICT, "directory " + path.parent() + " does not exist; create it first");
    }

    /** Returns the quoted ETag, or an empty string for a directory. */
    static String tag(Entry entry) {
        if (EntryMode.isDirectory(entry)) return "";
        return "\""
                + EntryContent.etag(entry)
                        .orElseGet(() ->
                                Long.toHexString(entry.getAttributes().getMtime()) + "-" + EntryContent.size(entry))
                + "\"";
    }

    /**
     * Evaluates the request's HTTP preconditions.
     *
     * @throws HttpException 412 if {@code If-Match}, {@code If-None-Match} or a date condition forbids changing this
     *     entry
     */
    static void requirePreconditions(Request request, Optional<Entry> current) {
        String tag = current.map(entry -> EntryMode.isDirectory(entry) ? "\"\"" : tag(entry))
                .orElse("");
        long modified = current.map(entry -> entry.getAttributes().getMtime()).orElse(0L);
        if (Preconditions.check(request, tag, modified) == Preconditions.Outcome.PROCEED) return;
        throw new HttpException(
                412, current.isPresent() ? "the file has changed; its ETag is " + tag : "the file does not exist");
    }
}
