package dev.kelpfs.s3.multipart;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Incomplete multipart uploads. Each is a directory that contains its parts, and whose attributes hold the headers of
 * the initiating request.
 */
final class MultipartUploads {
    /** The attribute that holds the object key. */
    static final String KEY = "key";

    private static final Comparator<Part> ORDER = Comparator.comparingInt(Part::number)
            .thenComparing(part -> part.content().modified(), Comparator.reverseOrder());

    private final ObjectTree objects;

    MultipartUploads(ObjectTree objects) {
        this.objects = objects;
    }

    EntryPath directory(String bucket) {
        return objects.bucket(bucket).child(KeyLocation.UPLOADS);
    }

    EntryPath path(S3Call call) {
        return directory(call.bucket()).child(id(call));
    }

    /**
     * Returns the request's upload ID.
     *
     * @throws S3Exception NoSuchUpload if it does not belong to this key
     */
    private static String id(S3Call call) {
        String id = call.parameter("uploadId");
        if (!UploadId.belongsTo(id, call.key())) throw missing(id);
        return id;
    }

    /**
     * Returns the entry of the request's upload.
     *
     * @throws S3Exception NoSuchBucket or NoSuchUpload
     */
    Entry require(S3Call call) throws IOException {
        EntryPath path = path(call);
        Optional<Entry> upload = objects.files().find(path).filter(EntryMode::isDirectory);
        if (upload.isPresent() && key(upload.get()).equals(call.key())) return upload.get();
        objects.requireBucket(call.bucket());
        throw missing(id(call));
    }

    private static S3Exception missing(String id) {
        return S3Error.NO_SUCH_UPLOAD.failure().with("UploadId", id);
    }

    static String key(Entry upload) {
        return upload.getExtendedOrDefault(KEY, ByteString.EMPTY).toStringUtf8();
    }

    /** Returns all parts sorted by number, and newest first for duplicates. */
    List<Part> parts(EntryPath upload) throws IOException {
        List<Part> parts = new ArrayList<>();
        objects.files().list(upload, NameRange.ALL, entry -> {
            Part.of(entry).ifPresent(parts::add);
            return true;
        });
        parts.sort(ORDER);
        return parts;
    }
}
