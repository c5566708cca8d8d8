package dev.kelpfs.s3.setting;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.acl.AccessControlList;
import dev.kelpfs.s3.acl.AclRequests;
import dev.kelpfs.s3.acl.AclRules;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectHeaders;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/** Handlers for bucket and object ACLs. Thread-safe. */
public final class AclHandlers {
    private final BucketSettings settings;
    private final ObjectTree objects;
    private final AclRequests acls;

    public AclHandlers(BucketSettings settings, ObjectTree objects, AclRequests acls) {
        this.settings = settings;
        this.objects = objects;
        this.acls = acls;
    }

    public Response getBucketAcl(S3Call call) throws IOException {
        return XmlResponses.of(acls.document(shown(call.bucket(), settings.bucket(call.bucket()))));
    }

    public Response getObjectAcl(S3Call call) throws IOException {
        StoredObject object = objects.require(call.address(), call.version());
        return ObjectHeaders.describeVersion(
                object, XmlResponses.of(acls.document(shown(call.bucket(), object.entry()))));
    }

    private AccessControlList shown(String bucket, Entry entry) throws IOException {
        return ObjectAttributes.rules(settings.bucket(bucket)).reported(ObjectAttributes.acl(entry));
    }

    public Response putBucketAcl(S3Call call) throws IOException {
        AclRules rules = ObjectAttributes.rules(settings.bucket(call.bucket()));
        ByteString requested = requested(call, rules.bucketOwner(), rules).toAttribute();
        settings.change(call.bucket(), entry -> entry.putExtended(AccessControlList.ATTRIBUTE, requested));
        return Response.of(200);
    }

    public Response putObjectAcl(S3Call call) throws IOException {
        AclRules rules = ObjectAttributes.rules(settings.bucket(call.bucket()));
        Entry object = objects.require(call.address(), call.version()).entry();
        ByteString requested =
                requested(call, ObjectAttributes.owner(object), rules).toAttribute();
        StoredObject changed = objects.edit(
                call.address(),
                call.version(),
                current -> current.toBuilder()
                        .putExtended(AccessControlList.ATTRIBUTE, requested)
                        .build());
        return ObjectHeaders.describeVersion(changed, Response.of(200));
    }

    private AccessControlList requested(S3Call call, String owner, AclRules rules) throws IOException {
        Optional<AccessControlList> inHeaders = acls.ofHeaders(call.request().headers(), owner, rules.bucketOwner());
        if (inHeaders.isPresent() && call.request().contentLength() != 0 && call.document().length > 0) {
            throw S3Error.UNEXPECTED_CONTENT.failure(
                    "specify the ACL in either the headers or the body, not both; nothing was changed");
        }
        return rules.require(inHeaders.isPresent() ? inHeaders.get() : acls.ofDocument(call.document(), owner));
    }
}
