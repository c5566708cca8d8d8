package dev.kelpfs.s3.setting;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.object.DefaultRetention;
import dev.kelpfs.filesystem.object.ObjectLock;
import dev.kelpfs.filesystem.object.Retention;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.Versioning;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.lock.LockDocuments;
import dev.kelpfs.s3.lock.LockHeaders;
import dev.kelpfs.s3.object.ObjectHeaders;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;

/** Handlers for Object Lock: the bucket configuration, and the retention and legal hold of versions. Thread-safe. */
public final class LockHandlers {
    private final BucketSettings settings;
    private final ObjectTree objects;
    private final InstantSource clock;

    public LockHandlers(BucketSettings settings, ObjectTree objects, InstantSource clock) {
        this.settings = settings;
        this.objects = objects;
        this.clock = clock;
    }

    /** Handles GetObjectLockConfiguration. */
    public Response getConfiguration(S3Call call) throws IOException {
        Entry bucket = settings.bucket(call.bucket());
        if (!bucket.containsExtended(Versioning.LOCK_ATTRIBUTE)) throw S3Error.NO_OBJECT_LOCK_CONFIGURATION.failure();
        return XmlResponses.of(LockDocuments.document(DefaultRetention.of(bucket)));
    }

    /** Handles PutObjectLockConfiguration. Object Lock cannot be disabled once enabled. */
    public Response putConfiguration(S3Call call) throws IOException {
        settings.bucket(call.bucket());
        Optional<DefaultRetention> requested = LockDocuments.parseDefault(call.document());
        settings.change(call.bucket(), entry -> {
            if (Versioning.of(entry.build()) != Versioning.ENABLED) {
                throw S3Error.INVALID_BUCKET_STATE.failure(
                        "Versioning must be 'Enabled' on the bucket to apply a Object Lock configuration");
            }
            entry.putExtended(Versioning.LOCK_ATTRIBUTE, ByteString.copyFromUtf8(Versioning.ENABLED.status()));
            DefaultRetention.put(entry, requested);
        });
        return Response.of(200);
    }

    /** Handles GetObjectRetention. */
    public Response retention(S3Call call) throws IOException {
        StoredObject version = version(call);
        return ObjectHeaders.describeVersion(
                version,
                XmlResponses.of(LockDocuments.document(
                        ObjectLock.of(version.entry()).retention().orElseThrow(S3Error.NO_SUCH_OBJECT_LOCK::failure))));
    }

    /** Handles PutObjectRetention. */
    public Response putRetention(S3Call call) throws IOException {
        LockHeaders.requireLock(settings.bucket(call.bucket()));
        Optional<Retention> requested = LockDocuments.parseRetention(call.document(), clock.instant());
        boolean mayBypass = call.bypassesRetention(call.key());
        StoredObject changed = objects.edit(call.address(), call.version(), entry -> {
            ObjectLock current = ObjectLock.of(entry);
            current.retention().ifPresent(each -> each.requireChange(requested, clock.instant(), mayBypass));
            return new ObjectLock(requested, current.hold()).putInto(entry);
        });
        return ObjectHeaders.describeVersion(changed, Response.of(200));
    }

    /** Handles GetObjectLegalHold. */
    public Response hold(S3Call call) throws IOException {
        StoredObject version = version(call);
        boolean isOn = ObjectLock.of(version.entry()).hold().orElseThrow(S3Error.NO_SUCH_OBJECT_LOCK::failure);
        return ObjectHeaders.describeVersion(
                version, XmlResponses.of(XmlWriter.document("LegalHold").text("Status", isOn ? "ON" : "OFF")));
    }

    /** Handles PutObjectLegalHold. */
    public Response putHold(S3Call call) throws IOException {
        LockHeaders.requireLock(settings.bucket(call.bucket()));
        String status = XmlElement.parse(call.document(), "LegalHold").text("Status");
        if (!status.equals("ON") && !status.equals("OFF"))
            throw S3Error.MALFORMED_XML.failure("Status must be ON or OFF");
        StoredObject changed = objects.edit(
                call.address(),
                call.version(),
                entry -> new ObjectLock(ObjectLock.of(entry).retention(), Optional.of(status.equals("ON")))
                        .putInto(entry));
        return ObjectHeaders.describeVersion(changed, Response.of(200));
    }

    private StoredObject version(S3Call call) throws IOException {
        LockHeaders.requireLock(settings.bucket(call.bucket()));
        return objects.require(call.address(), call.version());
    }
}
