package dev.kelpfs.s3.setting;

import com.google.protobuf.ByteString;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.s3.acl.PublicAccessBlock;
import dev.kelpfs.s3.acl.PublicAccessBlock.Setting;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Handlers for bucket policies. Thread-safe. */
public final class PolicyHandlers {
    /** The extended attribute that holds the policy exactly as the client sent it. */
    public static final String ATTRIBUTE = "s3-bucket-policy";

    private static final int MAX_BYTES = 20 << 10;

    private final BucketSettings settings;

    public PolicyHandlers(BucketSettings settings) {
        this.settings = settings;
    }

    private ByteString stored(S3Call call) throws IOException {
        Entry bucket = settings.bucket(call.bucket());
        if (!bucket.containsExtended(ATTRIBUTE)) throw S3Error.NO_SUCH_BUCKET_POLICY.failure();
        return bucket.getExtendedOrThrow(ATTRIBUTE);
    }

    public Response get(S3Call call) throws IOException {
        return Response.json(200, stored(call).toStringUtf8());
    }

    /**
     * Reports whether the bucket's ACL or policy allows public access. As in S3, a bucket without a policy returns
     * {@code NoSuchBucketPolicy} unless its ACL is public.
     */
    public Response status(S3Call call) throws IOException {
        Entry bucket = settings.bucket(call.bucket());
        boolean isPublic = ObjectAttributes.rules(bucket)
                        .effective(ObjectAttributes.acl(bucket))
                        .isPublic()
                || Policy.stored(stored(call).toStringUtf8(), loggedElsewhere -> {})
                        .isPublic();
        return XmlResponses.of(XmlWriter.document("PolicyStatus").text("IsPublic", isPublic));
    }

    public Response put(S3Call call) throws IOException {
        PublicAccessBlock block =
                PublicAccessBlock.stored(settings.bucket(call.bucket()).getExtendedMap());
        byte[] document = call.document();
        if (document.length > MAX_BYTES)
            throw S3Error.MALFORMED_POLICY.failure("a bucket policy is limited to " + MAX_BYTES + " bytes");
        try {
            Policy policy = Policy.parse(new String(document, StandardCharsets.UTF_8));
            policy.requireScopedTo(PolicyActions.ALL, "arn:aws:s3:::" + call.bucket());
            policy.conditionKeys().forEach(RequestKeys::requireKnown);
            if (block.has(Setting.BLOCK_PUBLIC_POLICY) && policy.isPublic()) {
                throw S3Error.ACCESS_DENIED.failure("the bucket blocks public policies");
            }
        } catch (IllegalArgumentException e) {
            throw S3Error.MALFORMED_POLICY.failure(String.valueOf(e.getMessage()));
        }
        settings.change(call.bucket(), entry -> entry.putExtended(ATTRIBUTE, ByteString.copyFrom(document)));
        return Response.of(204);
    }

    public Response delete(S3Call call) throws IOException {
        settings.change(call.bucket(), entry -> entry.removeExtended(ATTRIBUTE));
        return Response.of(204);
    }
}
