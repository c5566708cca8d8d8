package dev.kelpfs.s3.operation;

import dev.kelpfs.s3.protocol.HeaderNames;
import dev.kelpfs.s3.protocol.S3Error;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What the sender of one request may do. */
@FunctionalInterface
public interface Permissions {
    /** Access control lists for the owners of the object and its bucket alone. Uploads to buckets of others often need the second. */
    Set<String> OF_OWNERS = Set.of("private", "bucket-owner-full-control");

    /** The ownership of objects in a bucket that does not say another one. */
    String USUAL_OWNERSHIP = "ObjectWriter";

    /** @param key empty for an operation on the bucket itself */
    boolean allow(S3Operation operation, String bucket, String key) throws IOException;

    /**
     * Why something is not allowed, for people.
     *
     * @param whole for those who run the cluster
     * @param forCaller without what the caller may not know
     */
    record Reasons(String whole, String forCaller) {
        static final Reasons UNKNOWN = new Reasons("", "");
    }

    /** Explains a refusal of {@link #allow}; the parameters are the same. */
    default Reasons explain(S3Operation operation, String bucket, String key) throws IOException {
        return Reasons.UNKNOWN;
    }

    /**
     * Checks all permissions that a request needs. Some need several: whoever gives a new object tags by a header needs the same one as for
     * giving tags to an existing object.
     *
     * @param operation the permission for the request itself
     * @param headers of the request, or the fields of a form that stand for them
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
                if (grants(headers, OF_OWNERS)) needed.add(S3Operation.UPLOAD_ACL);
            }
            case CREATE_BUCKET -> {
                if (headers.contains("x-amz-bucket-object-lock-enabled")) needed.add(S3Operation.SET_UP_OBJECT_LOCK);
                // New buckets are so without the header, too.
                if (!headers.get("x-amz-object-ownership", USUAL_OWNERSHIP).equals(USUAL_OWNERSHIP)) {
                    needed.add(S3Operation.SET_UP_OWNERSHIP);
                }
                if (grants(headers, Set.of("private"))) needed.add(S3Operation.SET_UP_ACL);
            }
            default -> { }
        }
        for (S3Operation each : needed) {
            if (allow(each, bucket, key)) continue;
            throw each == operation ? S3Error.ACCESS_DENIED.failure()
                    : S3Error.ACCESS_DENIED.failure("Access Denied: the request headers also require " + each.policyAction());
        }
    }

    /** Whether headers have an access control list. @param harmless names of lists that let in nobody new */
    private static boolean grants(HttpHeaders headers, Set<String> harmless) {
        String canned = headers.get("x-amz-acl", "");
        return (!canned.isEmpty() && !harmless.contains(canned))
                || HeaderNames.anyStartsWith(headers, "x-amz-grant-");
    }
}
