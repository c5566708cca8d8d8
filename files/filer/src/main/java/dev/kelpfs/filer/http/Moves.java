package dev.kelpfs.filer.http;

import dev.kelpfs.content.BooleanParameter;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.RenameOptions;
import dev.kelpfs.namespace.changelog.Origin;
import java.io.IOException;

/**
 * Renames a file or directory: {@code POST /new?mv.from=/old}.
 *
 * <p>Source: docs/protocol/filer-http.md, Moving.
 */
final class Moves {
    static final String FROM = "mv.from";

    private final Namespace names;
    private final TokenGuard tokens;

    Moves(Namespace names, TokenGuard tokens) {
        this.names = names;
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
            names.requireNoVersions(from);
            names.requireNoVersions(to);
            boolean replaces = BooleanParameter.of(request, "overwrite").orElse(true);
            names.rename(from, to, new RenameOptions(replaces, true, RequestConditions.of(request, to), Origin.HERE));
            return Response.of(204);
        } catch (NamespaceException refused) {
            throw Refusals.ofMove(refused);
        }
    }

    /** Parses an absolute path from a parameter. */
    static EntryPath source(Request request, String parameter) {
        return RequestPath.pathOf(request.parameter(parameter).orElse(""));
    }
}
