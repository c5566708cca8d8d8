package dev.kelpfs.s3.multipart;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.body.UploadBody;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.encryption.EncryptionHeaders;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.object.UploadAttributes;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Creates and aborts multipart uploads, and receives their parts. Thread-safe. */
public final class MultipartHandlers {
    private static final int DIRECTORY_MODE = EntryMode.DIRECTORY | 0770;

    private final ObjectTree objects;
    private final MultipartUploads uploads;
    private final PartWriter parts;
    private final UploadAttributes uploadAttributes;
    private final Encryption encryption;
    private final InstantSource clock;
    private final RandomGenerator random;

    public MultipartHandlers(
            ObjectTree objects,
            PartWriter parts,
            UploadAttributes uploadAttributes,
            Encryption encryption,
            InstantSource clock,
            RandomGenerator random) {
        this.encryption = encryption;
        this.objects = objects;
        this.uploads = new MultipartUploads(objects);
        this.parts = parts;
        this.uploadAttributes = uploadAttributes;
        this.clock = clock;
        this.random = random;
    }

    /** Handles CreateMultipartUpload. */
    public Response create(S3Call call) throws IOException {
        ObjectTree.requireWritable(call.key());
        Entry bucket = objects.requireBucket(call.bucket());
        Map<String, ByteString> attributes =
                uploadAttributes.of(call.request().headers(), call.caller(), call.bucket());
        attributes.put(MultipartUploads.KEY, ByteString.copyFromUtf8(call.key()));
        attributes.putAll(encryption.forObject(call.request().headers(), bucket).uploadAttributes());
        Optional<DeclaredChecksum> checksum = DeclaredChecksum.of(call.request());
        checksum.ifPresent(declared -> declared.putInto(attributes));
        String type = call.header("content-type");
        Entry upload = Entry.newBuilder()
                .setIsDirectory(true)
                .setAttributes(StoredObject.times(clock.instant())
                        .setFileMode(DIRECTORY_MODE)
                        .setMime(type.isEmpty() ? ObjectAttributes.DEFAULT_TYPE : type))
                .putAllExtended(attributes)
                .build();
        String id = UploadId.next(call.key(), random);
        EntryPath path = uploads.directory(call.bucket()).child(id);
        objects.files().change(List.of(path), changes -> {
            objects.requireBucket(call.bucket());
            changes.put(path, upload);
            return path;
        });
        Response response = XmlResponses.of(XmlWriter.document("InitiateMultipartUploadResult")
                .text("Bucket", call.bucket())
                .text("Key", call.key())
                .text("UploadId", id));
        EncryptionHeaders.describeNew(response, attributes);
        checksum.ifPresent(declared -> response.header(
                        "x-amz-checksum-algorithm", declared.algorithm().name())
                .header("x-amz-checksum-type", declared.type()));
        return response;
    }

    /** Handles UploadPart. */
    public Response uploadPart(S3Call call) throws IOException {
        int number = PartWriter.number(call);
        Entry upload = uploads.require(call);
        UploadBody body = UploadBody.open(
                call.request(), call.payload(), DeclaredChecksum.of(upload).map(DeclaredChecksum::algorithm));
        StoredObject part = parts.write(call, number, upload, body, body.expectedBytes(), body::checksum);
        Response response = Response.of(200).header("ETag", part.quotedEtag());
        EncryptionHeaders.describe(response, part.entry().getExtendedMap());
        body.checksum()
                .ifPresent(sum -> response.header(sum.algorithm().header().toLowerCase(Locale.ROOT), sum.value()));
        return response;
    }

    /** Handles AbortMultipartUpload. */
    public Response abort(S3Call call) throws IOException {
        EntryPath path = uploads.path(call);
        objects.files().change(List.of(path), changes -> {
            uploads.require(call);
            changes.delete(path);
            return path;
        });
        return Response.of(204);
    }
}
