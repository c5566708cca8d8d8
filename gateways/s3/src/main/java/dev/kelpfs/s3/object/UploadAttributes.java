package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.acl.AccessControlList;
import dev.kelpfs.s3.acl.AclRequests;
import dev.kelpfs.s3.acl.AclRules;
import dev.kelpfs.s3.lock.LockHeaders;
import dev.kelpfs.wire.filer.Entry;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/** Builds a new object's attributes from a request: its headers, owner and ACL. */
public final class UploadAttributes {
    private final ObjectTree objects;
    private final AclRequests acls;
    private final InstantSource clock;

    public UploadAttributes(ObjectTree objects, AclRequests acls, InstantSource clock) {
        this.objects = objects;
        this.acls = acls;
        this.clock = clock;
    }

    /**
     * Returns all attributes for a new object.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if a header is invalid
     */
    public Map<String, ByteString> of(HttpHeaders headers, Identity caller, String bucket) throws IOException {
        Map<String, ByteString> attributes = ObjectAttributes.of(headers);
        putOwner(attributes, headers, caller, bucket);
        return attributes;
    }

    /** Adds only the owner, ACL and Object Lock attributes. */
    void putOwner(Map<String, ByteString> attributes, HttpHeaders headers, Identity caller, String bucket)
            throws IOException {
        Entry settings = objects.requireBucket(bucket);
        AclRules rules = ObjectAttributes.rules(settings);
        String owner = rules.ownerOf(caller.account().id(), headers.get("x-amz-acl", ""));
        attributes.put(StoredObject.OWNER, ByteString.copyFromUtf8(owner));
        attributes.putAll(LockHeaders.parse(headers, settings, clock.instant()).attributes());
        Optional<AccessControlList> list =
                acls.ofHeaders(headers, owner, rules.bucketOwner()).map(rules::require);
        list.ifPresent(acl -> attributes.put(AccessControlList.ATTRIBUTE, acl.toAttribute()));
    }
}
