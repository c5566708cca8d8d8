package dev.kelpfs.s3.setting;

import com.google.protobuf.ByteString;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.acl.AclRules;
import dev.kelpfs.s3.acl.ObjectOwnership;
import dev.kelpfs.s3.acl.PublicAccessBlock;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;

/**
 * Handlers for the bucket settings that restrict ACLs and policies: Block Public Access and Object Ownership.
 * Thread-safe.
 */
public final class PublicAccessHandlers {
    private final BucketSettings settings;

    public PublicAccessHandlers(BucketSettings settings) {
        this.settings = settings;
    }

    public Response block(S3Call call) throws IOException {
        Entry bucket = settings.bucket(call.bucket());
        if (!bucket.containsExtended(PublicAccessBlock.ATTRIBUTE)) throw S3Error.NO_SUCH_PUBLIC_ACCESS_BLOCK.failure();
        return XmlResponses.of(PublicAccessBlock.stored(bucket.getExtendedMap()).document());
    }

    public Response putBlock(S3Call call) throws IOException {
        ByteString parts = PublicAccessBlock.parse(call.document()).toAttribute();
        settings.change(call.bucket(), entry -> entry.putExtended(PublicAccessBlock.ATTRIBUTE, parts));
        return Response.of(200);
    }

    public Response deleteBlock(S3Call call) throws IOException {
        return delete(call, PublicAccessBlock.ATTRIBUTE);
    }

    public Response ownership(S3Call call) throws IOException {
        ObjectOwnership ownership = ObjectOwnership.stored(
                        settings.bucket(call.bucket()).getExtendedMap())
                .orElseThrow(S3Error.NO_OWNERSHIP_CONTROLS::failure);
        return XmlResponses.of(XmlWriter.document("OwnershipControls")
                .open("Rule")
                .text("ObjectOwnership", ownership.text())
                .close());
    }

    public Response putOwnership(S3Call call) throws IOException {
        XmlElement rule = XmlElement.parse(call.document(), "OwnershipControls")
                .child("Rule")
                .orElseThrow(S3Error.MALFORMED_XML::failure);
        ObjectOwnership ownership = ObjectOwnership.of(rule.text("ObjectOwnership"));
        settings.change(call.bucket(), entry -> {
            AclRules.requireOwnership(ownership, ObjectAttributes.acl(entry.build()));
            entry.putExtended(ObjectOwnership.ATTRIBUTE, ByteString.copyFromUtf8(ownership.text()));
        });
        return Response.of(200);
    }

    public Response deleteOwnership(S3Call call) throws IOException {
        return delete(call, ObjectOwnership.ATTRIBUTE);
    }

    private Response delete(S3Call call, String attribute) throws IOException {
        settings.change(call.bucket(), entry -> entry.removeExtended(attribute));
        return Response.of(204);
    }
}
