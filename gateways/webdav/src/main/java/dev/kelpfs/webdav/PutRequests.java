package dev.kelpfs.webdav;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.fs.WholeFiles;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.media.TypesByExtension;
import dev.kelpfs.identity.FileAccess.Use;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.util.Optional;

/**
 * Handles PUT. The content is stored first and is committed to the file only when complete, so an upload that is
 * aborted, or rejected by a precondition or a lock, changes nothing.
 */
record PutRequests(DavTree tree, WebDavConfig.Storage storage) {
    static final int FILE_MODE = 0644;
    private static final int DIRECTORY = 405;
    private static final int CREATED = 201;
    private static final int REPLACED = 204;

    Response put(DavCall call) throws IOException {
        Request request = call.request();
        EntryPath path = call.path();
        tree.requireAllowed(call, Use.WRITE, path);
        if (request.headers().contains("content-range")) {
            throw new HttpException(
                    400, "partial uploads are not supported; send the whole file without Content-Range");
        }
        Optional<Long> modified = modified(request);
        String type = type(request, path);
        // Reject early, before the content is uploaded.
        requireReplaceable(call, tree.files().find(path));
        boolean[] isNew = new boolean[1];
        Entry stored = WholeFiles.write(
                tree.files(),
                path,
                new BodyInputStream(request.body()),
                spec(type, request.contentLength()),
                current -> {
                    requireReplaceable(call, current);
                    isNew[0] = current.isEmpty();
                    Entry.Builder entry = NewEntries.of(FILE_MODE, tree.clock().instant());
                    current.filter(EntryMode::isRegular).ifPresent(old -> inherit(old, entry));
                    entry.getAttributesBuilder().setMime(type);
                    modified.ifPresent(seconds ->
                            entry.getAttributesBuilder().setMtime(seconds).setMtimeNs(0));
                    return entry;
                });
        Response response = Response.of(isNew[0] ? CREATED : REPLACED).header("ETag", DavTree.tag(stored));
        return modified.isPresent() ? response.header("X-OC-MTime", "accepted") : response;
    }

    private void requireReplaceable(DavCall call, Optional<Entry> current) throws IOException {
        if (current.filter(EntryMode::isDirectory).isPresent())
            throw new HttpException(DIRECTORY, call.path() + " is a directory");
        tree.requireParent(call.path());
        DavTree.requirePreconditions(call.request(), current);
        var locks = tree.locks().read();
        if (current.isPresent()) locks.requireUnlocked(call.path(), call.submitted());
        else locks.requireNameUnlocked(call.path(), call.submitted());
    }

    /** Keeps what belongs to a file rather than to its content: owner, permissions, other names and properties. */
    private static void inherit(Entry old, Entry.Builder entry) {
        withAccessOf(old, entry)
                .setHardLinkId(old.getHardLinkId())
                .setHardLinkCounter(old.getHardLinkCounter())
                .putAllExtended(DeadProperties.withExtendedAttributes(old));
    }

    /** Gives a new entry the owner and permissions of another. */
    static Entry.Builder withAccessOf(Entry other, Entry.Builder entry) {
        FuseAttributes attributes = other.getAttributes();
        entry.getAttributesBuilder()
                .setUid(attributes.getUid())
                .setGid(attributes.getGid())
                .setUserName(attributes.getUserName())
                .addAllGroupName(attributes.getGroupNameList());
        if (attributes.getFileMode() != 0) entry.getAttributesBuilder().setFileMode(attributes.getFileMode());
        return entry;
    }

    /** Returns how to store content whose length is {@code bytes}, or unknown if that is -1. */
    WriteSpec spec(String type, long bytes) {
        return WriteSpec.of(type, bytes).placed(storage.place()).withChunksOf(storage.chunkBytes());
    }

    /** Returns the modification time that sync clients supply, in seconds since the epoch. */
    private static Optional<Long> modified(Request request) {
        Optional<String> text = request.header("x-oc-mtime");
        try {
            return text.map(seconds -> (long) Double.parseDouble(seconds));
        } catch (NumberFormatException e) {
            throw new HttpException(400, "X-OC-Mtime header must be seconds since the epoch, got " + text.orElse(""));
        }
    }

    private static String type(Request request, EntryPath path) {
        String sent = request.header("content-type").orElse("");
        return sent.isEmpty() || sent.startsWith("application/octet-stream")
                ? TypesByExtension.ofName(path.name()).orElse("")
                : sent;
    }
}
