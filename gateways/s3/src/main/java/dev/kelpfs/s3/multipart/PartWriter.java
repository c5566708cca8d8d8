package dev.kelpfs.s3.multipart;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.encryption.ContentEncryption;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.body.ObjectChecksum;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.Numbers;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Writes the parts of multipart uploads. Thread-safe. */
public final class PartWriter {
    private static final int PART_MODE = 0660;

    private final ObjectTree objects;
    private final MultipartUploads uploads;
    private final InstantSource clock;
    private final Encryption encryption;

    public PartWriter(ObjectTree objects, InstantSource clock, Encryption encryption) {
        this.encryption = encryption;
        this.objects = objects;
        this.uploads = new MultipartUploads(objects);
        this.clock = clock;
    }

    /** Returns a request's part number. */
    static int number(S3Call call) {
        long number = Numbers.atLeast(1, "partNumber", call.parameter("partNumber"));
        if (number <= Part.MAX_NUMBER) return (int) number;
        throw S3Error.INVALID_ARGUMENT.failure(
                "Part number must be an integer between 1 and " + Part.MAX_NUMBER + ", inclusive");
    }

    Entry upload(S3Call call) throws IOException {
        return uploads.require(call);
    }

    /**
     * Stores a part.
     *
     * @param checksum supplies the content's checksum; called after the content has been read
     */
    StoredObject write(
            S3Call call,
            int number,
            Entry upload,
            InputStream content,
            long expectedBytes,
            Supplier<Optional<ObjectChecksum>> checksum)
            throws IOException {
        FileTree files = objects.files();
        EntryPath path = uploads.path(call).child(Part.fileName(number));
        WriteSpec spec = WriteSpec.of(upload.getAttributes().getMime(), expectedBytes);
        // Use the object's placement, since the object will take over the data.
        return encryption
                .forPart(call.request().headers(), upload)
                .write(
                        files,
                        objects.path(call.address()),
                        content,
                        spec,
                        stored -> entry(stored, checksum.get()),
                        part -> files.change(List.of(path), changes -> {
                            // Recheck inside the transaction: the upload may have been completed or aborted while the
                            // part was in transit.
                            uploads.require(call);
                            changes.putUnfinished(path, part);
                            return new StoredObject("", part);
                        }));
    }

    private Entry entry(ContentEncryption.Stored stored, Optional<ObjectChecksum> checksum) {
        WrittenContent written = stored.written();
        Map<String, ByteString> attributes = new LinkedHashMap<>(stored.attributes());
        attributes.put(
                StoredObject.ETAG,
                ObjectAttributes.bytes(HexFormat.of().formatHex(written.md5().toByteArray())));
        checksum.ifPresent(sum -> ObjectAttributes.putChecksum(attributes, sum));
        return Entry.newBuilder()
                .setAttributes(StoredObject.times(clock.instant())
                        .setFileMode(PART_MODE)
                        .setFileSize(written.bytes())
                        .setMd5(written.md5()))
                .addAllChunks(written.chunks())
                .putAllExtended(attributes)
                .build();
    }
}
