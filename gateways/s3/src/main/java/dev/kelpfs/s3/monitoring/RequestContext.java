package dev.kelpfs.s3.monitoring;

import dev.kelpfs.http.Request;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.wire.filer.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Information collected about one request while it is handled. Not thread-safe. */
public final class RequestContext {
    final Request request;
    final String id;
    final List<String> deletions = new ArrayList<>();
    Optional<ObjectAddress> address = Optional.empty();
    Optional<S3Operation> operation = Optional.empty();
    Optional<Identity> requester = Optional.empty();
    /** The action of a non-S3 call, such as {@code iam:CreateUser}. */
    Optional<String> call = Optional.empty();

    String rejectionCode = "";
    /**
     * Why access was denied: the missing permission and the policy statement responsible. Empty if access was not
     * denied.
     */
    String denialReason = "";

    private Optional<Entry> settings = Optional.empty();

    /**
     * Creates a context.
     *
     * @param id the request ID, which is also sent in the response
     */
    public RequestContext(Request request, String id) {
        this.request = request;
        this.id = id;
    }

    public String id() {
        return id;
    }

    public void target(ObjectAddress found) {
        address = Optional.of(found);
    }

    /**
     * Records the operation and the caller.
     *
     * @param caller empty for an anonymous request
     */
    public void operation(S3Operation found, Optional<Identity> caller) {
        operation = Optional.of(found);
        requester = caller;
    }

    /**
     * Records a non-S3 call.
     *
     * @param name the action with its service prefix, such as {@code iam:CreateUser}
     */
    public void call(String name, Optional<Identity> caller) {
        call = Optional.of(name);
        requester = caller;
    }

    /** Records why access was denied, for operators. */
    public void denialReason(String reason) {
        denialReason = reason;
    }

    /** Records the error code for a handler that returns an error response instead of throwing. */
    public void rejected(String errorCode) {
        rejectionCode = errorCode;
    }

    /** Returns the caller's ARN, or empty for an anonymous request. */
    Optional<String> requesterArn() {
        return requester.map(
                caller -> caller.principal().isUser() && !caller.account().isSeparate()
                        ? "arn:aws:iam::000000000000:user/" + caller.name()
                        : caller.principal().arn());
    }

    /**
     * Records the bucket's entry.
     *
     * @param entry the entry as read for authorization; empty if there is none
     */
    public void settings(Optional<Entry> entry) {
        settings = entry;
    }

    /** Returns the bucket's entry as of when the request arrived. */
    public Optional<Entry> settings() {
        return settings;
    }

    public Request request() {
        return request;
    }

    /** Records a key that a batch delete is authorized to delete. */
    public void deletion(String key) {
        deletions.add(key);
    }

    String bucket() {
        return address.map(ObjectAddress::bucket).orElse("");
    }

    /** Returns the client's address, taking trusted proxies into account. */
    String remoteAddress() {
        return BucketHosts.client(request);
    }

    String signatureVersion() {
        String header = request.header("authorization").orElse("");
        if (header.startsWith("AWS4-") || request.rawQuery().contains("X-Amz-Signature=")) return "SigV4";
        if (header.startsWith("AWS ") || request.rawQuery().contains("AWSAccessKeyId=")) return "SigV2";
        if (header.startsWith("Bearer ")) return "OAuth2";
        if (operation.filter(S3Operation.POST_OBJECT::equals).isPresent()) return "PostPolicy";
        return header.isEmpty() ? "Anonymous" : "Unknown";
    }
}
