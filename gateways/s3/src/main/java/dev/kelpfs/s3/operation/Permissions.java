package dev.kelpfs.s3.operation;

import dev.kelpfs.s3.protocol.HeaderNames;
import dev.kelpfs.s3.protocol.S3Error;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The permissions of one request's caller. */
@FunctionalInterface
public interface Permissions {
    /**
     * Canned ACLs that grant access only to the object and bucket owners. Cross-account uploads often require
     * {@code bucket-owner-full-control}.
     */
    Set<String> OWNER_ONLY_ACLS = Set.of("private", "bucket-owner-full-control");

    /** The default object ownership of a bucket. */
    String DEFAULT_OWNERSHIP = "ObjectWriter";

    /**
     * Returns whether an operation is allowed.
     *
     * @param key empty for an operation on the bucket itself
     */
    boolean allow(S3Operation operation, String bucket, String key) throws IOException;

    /**
     * A human-readable explanation of a denial.
     *
     * @param full the complete explanation, for operators
     * @param forCaller the explanation without details that the caller must not see
     */
    record Reasons(String full, String forCaller) {
        static final Reasons UNKNOWN = new Reasons("", "");
    }

    /** Explains why {@link #allow} returned false for the same arguments. */
    default Reasons explain(S3Operation operation, String bucket, String key) throws IOException {
        return Reasons.UNKNOWN;
    }

    /**
     * Checks all permissions that a request needs, including those implied by its headers. For example, setting tags on
     * upload also requires the tagging permission.
     *
     * @param operation the permission for the request itself
     * @param headers the request headers, or the equivalent form fields
     * @throws dev.kelpfs.s3.protocol.S3Exception AccessDenied
     */
    default void require(S3Operation operation, HttpHeaders headers, String bucket, String key) throws IOException {
        List<S3Operation> needed = new ArrayList<>(List.of(operation));
        switch (operation) {
            case GET_OBJECT_ATTRIBUTES -> needed.add(S3Operation.GET_OBJECT);
            case GET_OBJECT_VERSION_ATTRIBUTES -> needed.add(S3Operation.GET_OBJECT_VERSION);
            case PUT_OBJECT, COPY_OBJECT, CREATE_MULTIPART_UPLOAD, POST_OBJECT -> {
                if (headers.contains("x-amz-object-lock-mode")) needed.add(S3Operation.PUT_OBJECT_RETENTION);
                if (headers.contains("x-amz-object-lock-legal-hold")) needed.add(S3Operation.PUT_OBJECT_LEGAL_HOLD);
                if (headers.contains("x-amz-tagging")) needed.add(S3Operation.UPLOAD_TAGS);
                if (grants(headers, OWNER_ONLY_ACLS)) needed.add(S3Operation.UPLOAD_ACL);
            }
            case CREATE_BUCKET -> {
                if (headers.contains("x-amz-bucket-object-lock-enabled")) needed.add(S3Operation.SET_UP_OBJECT_LOCK);
                // The default value needs no permission, since new buckets get it anyway.
                if (!headers.get("x-amz-object-ownership", DEFAULT_OWNERSHIP).equals(DEFAULT_OWNERSHIP)) {
                    needed.add(S3Operation.SET_UP_OWNERSHIP);
                }
                if (grants(headers, Set.of("private"))) needed.add(S3Operation.SET_UP_ACL);
            }
            default -> {}
        }
        for (S3Operation each : needed) {
            if (allow(each, bucket, key)) continue;
            throw each == operation
                    ? S3Error.ACCESS_DENIED.failure()
                    : S3Error.ACCESS_DENIED.failure(
                            "Access Denied: the request headers also require " + each.policyAction());
        }
    }

    /**
     * Returns whether the headers specify an ACL that grants access beyond the owners.
     *
     * @param ownerOnlyAcls canned ACLs that grant no additional access
     */
    private static boolean grants(HttpHeaders headers, Set<String> ownerOnlyAcls) {
        String canned = headers.get("x-amz-acl", "");
        return (!canned.isEmpty() && !ownerOnlyAcls.contains(canned))
                || HeaderNames.anyStartsWith(headers, "x-amz-grant-");
    }
}
