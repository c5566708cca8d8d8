package dev.kelpfs.s3.operation;

import dev.kelpfs.http.Request;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.body.UploadBody;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.signature.Payload;
import java.io.IOException;

/**
 * A parsed, authenticated and authorized request.
 *
 * @param caller the caller's identity
 * @param isAnonymous whether the request is unsigned and not from a local client with keyless full access
 * @param permissions the caller's permissions; the operation itself has already been authorized
 * @param payload the body's encoding and signing mode
 * @param body the body, for operations that take a document
 * @param early allows the response to start during a long-running operation
 */
public record S3Call(
        Request request,
        ObjectAddress address,
        QueryParameters parameters,
        Identity caller,
        boolean isAnonymous,
        Permissions permissions,
        Payload payload,
        RequestDocument body,
        EarlyResponse early) {

    public String bucket() {
        return address.bucket();
    }

    public String key() {
        return address.key();
    }

    /** Returns a query parameter, or an empty string if it is absent. */
    public String parameter(String name) {
        return parameters.text(name);
    }

    /** Returns the requested version ID, or an empty string for the latest. */
    public String version() {
        String version = parameter("versionId");
        if (!version.isEmpty() || !parameters.has("versionId")) return version;
        throw S3Error.INVALID_ARGUMENT.failure("Version id cannot be the empty string");
    }

    /** Returns whether the caller asks to bypass governance-mode retention and is allowed to for this key. */
    public boolean bypassesRetention(String key) throws IOException {
        return header("x-amz-bypass-governance-retention").equalsIgnoreCase("true")
                && permissions.allow(S3Operation.BYPASS_GOVERNANCE_RETENTION, bucket(), key);
    }

    /** Returns a header, or an empty string if it is absent. */
    public String header(String name) {
        return request.header(name).orElse("");
    }

    /** Returns the body as object content. */
    public UploadBody upload() {
        return UploadBody.open(request, payload);
    }

    /**
     * Returns the body as a document.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception EntityTooLarge
     */
    public byte[] document() throws IOException {
        return body.bytes();
    }
}
