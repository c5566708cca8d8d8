package dev.kelpfs.volume.file;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.serving.RequestToken;
import java.time.Duration;

/**
 * Verifies request tokens (JWT). If no key is configured, all requests are allowed. Thread-safe.
 *
 * <p>Source: docs/protocol/configuration.md, Tokens.
 */
record TokenVerifier(TokenKey key) {
    private static final Duration TOKEN_TTL = Duration.ofSeconds(60);
    private static final String TOKEN_HINT =
            "a master returns a token in the Authorization header of /dir/assign and, for existing files,"
                    + " /dir/lookup?fileId=... (add &read=yes for reads); send that header with this request";
    private static final String MISSING = "missing jwt, which this server requires; " + TOKEN_HINT;
    private static final String INVALID =
            "wrong jwt: expired, issued for another file, or signed with a different key; " + TOKEN_HINT;

    /**
     * Verifies the token of an HTTP request.
     *
     * @throws HttpException 401 if tokens are required and the request has no valid token for this file
     */
    void require(Request request, FileUrl url) {
        if (key.isSet()) require(RequestToken.of(request), url);
    }

    /** Verifies a token that did not arrive in an HTTP request. */
    void require(String token, FileUrl url) {
        if (key.accepts(token, url.tokenSubject(), url.delta())) return;
        throw new HttpException(401, token.isEmpty() ? MISSING : INVALID);
    }

    /** Returns the request's token for forwarding to another server, or an empty string if none is required. */
    String tokenToForward(Request request) {
        return key.isSet() ? RequestToken.of(request) : "";
    }

    /** Issues a token for another file, for use in requests to other servers. */
    String issue(FileId id) {
        return key.sign(id.toString(), TOKEN_TTL);
    }
}
