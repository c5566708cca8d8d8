package dev.kelpfs.filer.http;

import dev.kelpfs.content.BooleanParameter;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.RenameOptions;
import dev.kelpfs.namespace.changelog.Origin;
import java.io.IOException;

/**
 * Renames a file or directory: {@code POST /new?mv.from=/old}.
 *
 * <p>Source: docs/protocol/filer-http.md, Moving.
 */
final class MoveHandler {
    static final String FROM = "mv.from";

    private final BucketFiles namespace;
    private final TokenGuard tokens;

    MoveHandler(BucketFiles namespace, TokenGuard tokens) {
        this.namespace = namespace;
        this.tokens = tokens;
    }

    Response move(Request request) throws IOException {
        RequestPath target = RequestPath.of(request);
        EntryPath from = source(request, FROM);
        if (from.isRoot()) throw new HttpException(400, "cannot move the root");
        EntryPath to = target.isDirectory() ? target.child(from.name()) : target.path();
        tokens.requireReplaceable(from);
        tokens.requireReplaceable(to);
        try {
            boolean replaces = BooleanParameter.of(request, "overwrite").orElse(true);
            namespace.rename(
                    from, to, new RenameOptions(replaces, true, RequestConditions.of(request, to), Origin.LOCAL));
            return Response.of(204);
        } catch (NamespaceException e) {
            throw FilerErrors.ofMove(e);
        }
    }

    /** Parses an absolute path from a parameter. */
    static EntryPath source(Request request, String parameter) {
        return RequestPath.pathOf(request.parameter(parameter).orElse(""));
    }
}
