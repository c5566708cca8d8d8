package dev.kelpfs.filer.http;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.token.TokenClaims;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.RequestToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * Verifies request tokens (JWT). A token must allow the request's method and all its paths. If no key is configured,
 * tokens are not required, but secret directories are then accessible only over gRPC.
 *
 * <p>Source: docs/protocol/filer-http.md, Tokens.
 */
final class TokenGuard {
    @SuppressWarnings("StaticAssignmentOfThrowable") // The shared instance has no stack trace or suppressed exceptions.
    private static final HttpException UNAUTHORIZED = new HttpException(401, "wrong jwt");

    private final AccessControl access;
    private final SnapshotPaths.Lookup entries;

    TokenGuard(AccessControl access, SnapshotPaths.Lookup entries) {
        this.entries = entries;
        this.access = access;
    }

    /**
     * Verifies the request's token.
     *
     * @param paths the paths that the request reads or modifies
     * @throws HttpException 401 if there is no valid token
     */
    void require(Request request, List<EntryPath> paths) {
        TokenKey key = request.isRead() ? access.filerReads() : access.filerWrites();
        if (!key.isSet()) return;
        TokenClaims claims = key.claims(RequestToken.of(request)).orElseThrow(() -> UNAUTHORIZED);
        List<String> methods = claims.texts("allowed_methods");
        if (!methods.isEmpty() && !methods.contains(request.method().name())) throw UNAUTHORIZED;
        List<String> prefixes = claims.texts("allowed_prefixes");
        if (prefixes.isEmpty()) return;
        for (EntryPath path : paths) {
            Optional<EntryPath> live = live(path);
            if (!isUnderAny(live.orElse(path), prefixes)
                    || (live.isPresent() && !isUnderAny(live.get(), claims.texts("allowed_snapshots"))))
                throw UNAUTHORIZED;
        }
    }

    private Optional<EntryPath> live(EntryPath path) {
        try {
            return SnapshotPaths.live(path, entries);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Authorizes a single-chunk request, accepting either a filer token or a volume server token for that chunk.
     *
     * @throws HttpException 401 if there is no valid token
     */
    void requireChunk(Request request, FileId chunk) {
        TokenKey key = request.isRead() ? access.volumeReads() : access.volumeWrites();
        if (key.isSet() && key.accepts(RequestToken.of(request), chunk.toString())) return;
        require(request, List.of(EntryPath.ROOT));
    }

    /**
     * Checks that a path may be read.
     *
     * @throws HttpException 403 if it is in a secret directory and reads are unauthenticated
     */
    void requireReadable(EntryPath path) {
        if (SecretDirectories.contains(path)) requireKey(access.filerReads(), "read", "jwt.filer_signing.read.key");
    }

    /**
     * Checks that an entry may be created at a path or modified in place.
     *
     * @throws HttpException 403 if it is in a secret directory and writes are unauthenticated
     */
    void requireEditable(EntryPath path) {
        if (SecretDirectories.contains(path)) requireKey(access.filerWrites(), "changed", "jwt.filer_signing.key");
    }

    /**
     * Checks that a path may be replaced, deleted or moved.
     *
     * @throws HttpException 403 if the path is inside or contains a secret directory and writes are unauthenticated
     */
    void requireReplaceable(EntryPath path) {
        if (SecretDirectories.contains(path) || containsSecretDirectory(path))
            requireKey(access.filerWrites(), "changed", "jwt.filer_signing.key");
    }

    /**
     * Checks that a path may be the source of a move or copy, which could make secrets publicly readable. Throws like
     * {@link #requireReadable}.
     */
    void requireTreeReadable(EntryPath path) {
        if (SecretDirectories.contains(path) || containsSecretDirectory(path))
            requireKey(access.filerReads(), "read", "jwt.filer_signing.read.key");
    }

    /**
     * Returns whether the path contains a secret directory. Returns false for the root, which is never modified itself.
     */
    private static boolean containsSecretDirectory(EntryPath path) {
        return !path.isRoot() && !SecretDirectories.below(path).isEmpty();
    }

    private static void requireKey(TokenKey key, String verb, String setting) {
        if (key.isSet()) return;
        throw new HttpException(
                403,
                "directories containing secrets can only be " + verb
                        + " over gRPC (as weed shell does) or over HTTP with a token; set " + setting
                        + " in security.toml");
    }

    private static boolean isUnderAny(EntryPath path, List<String> prefixes) {
        for (String text : prefixes) {
            try {
                EntryPath prefix = EntryPath.parse(text);
                if (prefix.isRoot() || path.equals(prefix) || path.isBelow(prefix)) return true;
            } catch (EntryPathException e) {
                // An invalid prefix grants nothing.
            }
        }
        return false;
    }
}
