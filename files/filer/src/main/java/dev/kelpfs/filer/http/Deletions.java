package dev.kelpfs.filer.http;

import dev.kelpfs.content.BooleanParameter;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.Precondition;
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
        RequestPath target = RequestPath.of(request);
        EntryPath path = target.path();
        if (path.isRoot()) throw new HttpException(400, "cannot delete the root; delete its contents instead");
        DeleteOptions options = DeleteOptions.DEFAULT.onlyIf(RequestConditions.of(request, path));
        if (BooleanParameter.of(request, "recursive").orElse(recursiveByDefault)) options = options.recursively();
        if (BooleanParameter.of(request, "skipChunkDeletion").orElse(false)) options = options.keepingData();
        try {
            // Without a trailing slash, the path names the file if there is both a file and a directory.
            boolean isFileDeleted = !target.isDirectory()
                    && namespace.find(path).filter(EntryMode::isDirectory).isPresent()
                    && namespace.deleteObjectAt(path, options);
            if (!isFileDeleted) namespace.delete(path, options);
            else if (options.recursive())
                namespace.delete(
                        path, new DeleteOptions(Precondition.NONE, true, options.deletesData(), options.origin()));
            return Response.of(204);
        } catch (NamespaceException e) {
            if (e.reason() != NamespaceException.Reason.NOT_EMPTY) throw FilerErrors.of(e);
            if (options.recursive()) throw new HttpException(409, String.valueOf(e.getMessage()));
            throw new HttpException(500, e.getMessage() + "; use ?recursive=true to delete it with its contents");
        }
    }
}
