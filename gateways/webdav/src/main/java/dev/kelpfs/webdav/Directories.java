package dev.kelpfs.webdav;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.FileAccess.Use;
import dev.kelpfs.webdav.DavCall.Depth;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Handles MKCOL and DELETE. */
record Directories(DavTree tree) {
    static final int MODE = EntryMode.DIRECTORY | 0755;

    Response create(DavCall call) throws IOException {
        EntryPath path = call.path();
        tree.requireAllowed(call, Use.MAKE_DIRECTORY, path);
        if (call.document().length > 0) throw new HttpException(415, "MKCOL with a request body is not supported");
        tree.files().change(List.of(path), changes -> {
            if (path.equals(tree.urls().root()) || changes.find(path).isPresent())
                throw new HttpException(405, path + " already exists");
            tree.requireParent(path);
            tree.locks().read().requireNameUnlocked(path, call.submitted());
            changes.put(path, NewEntries.of(MODE, tree.clock().instant()).build());
            return path;
        });
        return Response.of(201);
    }

    Response delete(DavCall call) throws IOException {
        EntryPath path = call.path();
        if (path.equals(tree.urls().root())) throw new HttpException(403, "the root cannot be deleted");
        if (call.depth(Depth.INFINITY) != Depth.INFINITY)
            throw new HttpException(400, "DELETE requires Depth: infinity");
        tree.require(call, path);
        tree.requireTreeAllowed(call, Use.DELETE, path);
        tree.files().change(List.of(path), changes -> {
            Entry entry = changes.find(path).orElseThrow(() -> new HttpException(404, path + " does not exist"));
            DavTree.requirePreconditions(call.request(), Optional.of(entry));
            tree.locks().read().requireTreeUnlocked(path, call.submitted());
            changes.delete(path);
            return path;
        });
        tree.locks().removeBelow(path);
        return Response.of(204);
    }
}
