package dev.kelpfs.webdav;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.media.TypesByExtension;
import dev.kelpfs.identity.FileAccess.Use;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Handles PUT. The content is stored first and is committed to the file only when complete, so an upload that is
 * aborted, or rejected by a precondition or a lock, changes nothing.
 */
record PutRequests(DavTree tree, WebDavConfig.Storage storage) {
    private static final int FILE_MODE = 0644;
    private static final int DIRECTORY = 405;
    private static final int CREATED = 201;
    private static final int REPLACED = 204;

    /**
     * Validates the entry being replaced and builds the new one with its modification time. Runs while the path is
     * locked.
     */
    @FunctionalInterface
    interface Replacement {
        Entry.Builder of(Optional<Entry> current) throws IOException;
    }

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
        Entry stored = store(path, new BodyInputStream(request.body()), request.contentLength(), type, current -> {
            requireReplaceable(call, current);
            isNew[0] = current.isEmpty();
            Entry.Builder entry = ContentAttributes.remove(current.orElseGet(Entry::getDefaultInstance).toBuilder());
            entry.getAttributesBuilder().setMime(type);
            Instant time = modified.map(Instant::ofEpochSecond).orElseGet(tree.clock()::instant);
            entry.getAttributesBuilder().setMtime(time.getEpochSecond()).setMtimeNs(time.getNano());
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

    /**
     * Stores content and atomically commits it to a file.
     *
     * @param bytes content length, or -1 if unknown
     */
    Entry store(EntryPath path, InputStream content, long bytes, String type, Replacement replacement)
            throws IOException {
        WriteSpec spec = WriteSpec.of(type, bytes).placed(storage.place()).withChunksOf(storage.chunkBytes());
        return tree.files()
                .write(
                        path,
                        content,
                        spec,
                        written -> written,
                        written -> tree.files().change(List.of(path), changes -> {
                            Optional<Entry> current = changes.find(path);
                            Entry.Builder entry = replacement
                                    .of(current)
                                    .setName(path.name())
                                    .clearChunks()
                                    .clearContent()
                                    .clearRemoteEntry()
                                    .addAllChunks(written.chunks());
                            complete(entry.getAttributesBuilder(), current, written);
                            Entry committed = entry.build();
                            changes.put(path, committed);
                            return committed;
                        }));
    }

    private void complete(FuseAttributes.Builder attributes, Optional<Entry> current, WrittenContent data) {
        Instant now = tree.clock().instant();
        attributes
                .setCtime(now.getEpochSecond())
                .setCtimeNs(now.getNano())
                .setFileSize(data.bytes())
                .setMd5(data.md5());
        if (current.isEmpty() || attributes.getCrtime() == 0) attributes.setCrtime(now.getEpochSecond());
        if (current.isEmpty() || attributes.getFileMode() == 0) attributes.setFileMode(FILE_MODE);
    }

    /** Creates an entry for an empty file. */
    static Entry empty(EntryPath path, Instant now) {
        return Entry.newBuilder()
                .setName(path.name())
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(FILE_MODE)
                        .setMtime(now.getEpochSecond())
                        .setMtimeNs(now.getNano())
                        .setCrtime(now.getEpochSecond())
                        .setCtime(now.getEpochSecond()))
                .build();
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
