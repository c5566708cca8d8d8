package dev.kelpfs.filer.http;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.token.TokenClaims;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.RequestToken;
import java.util.List;

/**
 * Verifies the tokens (JWT) of requests: a token must allow the method and all paths of the request. Without a key, no
 * tokens are required, but directories with secrets are closed: they are used over gRPC.
 *
 * <p>Source: docs/protocol/filer-http.md, Tokens.
 */
final class TokenGuard {
    @SuppressWarnings("StaticAssignmentOfThrowable") // has no stack trace or suppressed exceptions
    private static final HttpException REFUSED = new HttpException(401, "wrong jwt");

    private final AccessControl access;

    TokenGuard(AccessControl access) {
        this.access = access;
    }

    /**
     * @param paths that the request reads or changes
     * @throws HttpException 401 without a valid token
     */
    void require(Request request, List<EntryPath> paths) {
        TokenKey key = request.isRead() ? access.filerReads() : access.filerWrites();
        if (!key.isSet()) return;
        TokenClaims claims = key.claims(RequestToken.of(request)).orElseThrow(() -> REFUSED);
        List<String> methods = claims.texts("allowed_methods");
        if (!methods.isEmpty() && !methods.contains(request.method().name())) throw REFUSED;
        List<String> prefixes = claims.texts("allowed_prefixes");
        if (!prefixes.isEmpty() && !paths.stream().allMatch(path -> isBelowOne(path, prefixes))) throw REFUSED;
    }

    /**
     * Checks a request for a single chunk: accepts tokens of the filer, and tokens of the volume servers for this
     * chunk.
     *
     * @throws HttpException 401 without a valid token
     */
    void requireChunk(Request request, FileId chunk) {
        TokenKey key = request.isRead() ? access.volumeReads() : access.volumeWrites();
        if (key.isSet() && key.admits(RequestToken.of(request), chunk.toString())) return;
        require(request, List.of(EntryPath.ROOT));
    }

    /**
     * Checks that a path may be read.
     *
     * @throws HttpException 403 if it is in a directory with secrets and reads need no token
     */
    void requireReadable(EntryPath path) {
        if (SecretDirectories.hold(path)) requireKey(access.filerReads(), "read", "jwt.filer_signing.read.key");
    }

    /**
     * Checks that something may be made at a path, or changed there without being replaced.
     *
     * @throws HttpException 403 if it is in a directory with secrets and changes need no token
     */
    void requireEditable(EntryPath path) {
        if (SecretDirectories.hold(path)) requireKey(access.filerWrites(), "changed", "jwt.filer_signing.key");
    }

    /**
     * Checks that a path may be replaced, deleted or moved.
     *
     * @throws HttpException 403 if it is in a directory with secrets, or is a parent of one, and changes need no token
     */
    void requireReplaceable(EntryPath path) {
        if (SecretDirectories.hold(path) || holdsSecrets(path)) requireKey(access.filerWrites(), "changed", "jwt.filer_signing.key");
    }

    /** Checks that a path may be moved or copied, after which everybody could read it; throws as {@link #requireReadable}. */
    void requireReadableWithAllBelow(EntryPath path) {
        if (SecretDirectories.hold(path) || holdsSecrets(path)) requireKey(access.filerReads(), "read", "jwt.filer_signing.read.key");
    }

    /** Not for the root, which is never changed itself. */
    private static boolean holdsSecrets(EntryPath path) {
        return !path.isRoot() && !SecretDirectories.below(path).isEmpty();
    }

    private static void requireKey(TokenKey key, String what, String setting) {
        if (key.isSet()) return;
        throw new HttpException(403, "directories containing secrets can only be " + what + " over gRPC (as weed shell does) or over HTTP with a token; set " + setting + " in security.toml");
    }

    private static boolean isBelowOne(EntryPath path, List<String> prefixes) {
        for (String text : prefixes) {
            try {
                EntryPath prefix = EntryPath.parse(text);
                if (prefix.isRoot() || path.equals(prefix) || path.isBelow(prefix)) return true;
            } catch (EntryPathException noPath) {
                // An invalid token allows nothing.
            }
        }
        return false;
    }
}
