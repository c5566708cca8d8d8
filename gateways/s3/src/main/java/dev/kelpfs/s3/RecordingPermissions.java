package dev.kelpfs.s3;

import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.operation.Permissions;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.util.function.Consumer;

/** Records which permission was missing and why, for the error response and the log. Scoped to one request. */
final class RecordingPermissions implements Permissions {
    private final Permissions permissions;
    private final Identity caller;
    private final boolean isAnonymous;
    private final Consumer<String> log;
    private String missing = "";

    /**
     * Wraps a request's permissions.
     *
     * @param log receives the reason when a request is denied
     */
    RecordingPermissions(Permissions permissions, Identity caller, boolean isAnonymous, Consumer<String> log) {
        this.log = log;
        this.permissions = permissions;
        this.caller = caller;
        this.isAnonymous = isAnonymous;
    }

    @Override
    public boolean allow(S3Operation operation, String bucket, String key) throws IOException {
        if (permissions.allow(operation, bucket, key)) return true;
        String resource = (bucket.isEmpty() ? "*" : bucket) + (key.isEmpty() ? "" : "/" + key);
        missing = operation.policyAction() + " on resource: \"arn:aws:s3:::" + resource + "\"";
        Reasons reasons = permissions.explain(operation, bucket, key);
        log.accept(missing + reasons.full());
        missing += reasons.forCaller();
        return false;
    }

    /** Reports the denied action to the caller in AWS's wording. Anonymous callers get no details. */
    @Override
    public void require(S3Operation operation, HttpHeaders headers, String bucket, String key) throws IOException {
        try {
            Permissions.super.require(operation, headers, bucket, key);
        } catch (S3Exception e) {
            if (isAnonymous || e.error() != S3Error.ACCESS_DENIED) throw e;
            throw S3Error.ACCESS_DENIED.failure(
                    "User: " + caller.principal().arn() + " is not authorized to perform: " + missing);
        }
    }
}
