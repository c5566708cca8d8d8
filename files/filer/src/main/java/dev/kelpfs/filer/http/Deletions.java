package dev.kelpfs.filer.http;

import dev.kelpfs.content.BooleanParameter;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import java.io.IOException;

/**
 * Deletes files and directories.
 *
 * <p>Source: docs/protocol/filer-http.md, Deleting.
 */
final class Deletions {
    private final BucketFiles namespace;
    private final boolean recursiveByDefault;

    Deletions(BucketFiles namespace, boolean recursiveByDefault) {
        this.namespace = namespace;
        this.recursiveByDefault = recursiveByDefault;
    }

    Response delete(Request request) throws IOException {
        EntryPath path = RequestPath.of(request).path();
        if (path.isRoot()) throw new HttpException(400, "cannot delete the root; delete its contents instead");
        DeleteOptions options = DeleteOptions.DEFAULT.onlyIf(RequestConditions.of(request, path));
        if (BooleanParameter.of(request, "recursive").orElse(recursiveByDefault)) options = options.recursively();
        if (BooleanParameter.of(request, "skipChunkDeletion").orElse(false)) options = options.keepingData();
        try {
            namespace.delete(path, options);
            return Response.of(204);
        } catch (NamespaceException e) {
            if (e.reason() != NamespaceException.Reason.NOT_EMPTY) throw FilerErrors.of(e);
            throw new HttpException(500, e.getMessage() + "; use ?recursive=true to delete it with its contents");
        }
    }
}
