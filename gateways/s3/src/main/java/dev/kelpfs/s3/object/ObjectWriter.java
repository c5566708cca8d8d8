package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.core.Md5;
import dev.kelpfs.filesystem.encryption.ContentEncryption;
import dev.kelpfs.filesystem.object.FolderEntry;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.VersionOrigin;
import dev.kelpfs.s3.body.UploadBody;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.wire.filer.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes objects by uploading the content and then committing the entry. Preconditions are checked in the same
 * transaction as the commit. Thread-safe.
 */
public final class ObjectWriter {
    private final ObjectTree objects;
    private final InstantSource clock;

    public ObjectWriter(ObjectTree objects, InstantSource clock) {
        this.objects = objects;
        this.clock = clock;
    }

    /** Checks the existing object inside the transaction that replaces it. */
    @FunctionalInterface
    public interface Check {
        /**
         * Checks the current object.
         *
         * @throws S3Exception if it must not be replaced
         */
        void check(Optional<StoredObject> current);
    }

    /** Supplies an object's attributes once its content has been stored. */
    @FunctionalInterface
    public interface Attributes {
        Map<String, ByteString> get();
    }

    /**
     * Stores a stream as an object.
     *
     * @param mime the media type
     * @param encryption whether and how to encrypt the content
     * @param attributes called after the end of the stream
     * @throws S3Exception if the object is rejected, including by the stream; nothing is stored in that case
     */
    public StoredObject write(
            ObjectAddress address,
            InputStream content,
            long expectedBytes,
            String mime,
            ContentEncryption encryption,
            Attributes attributes,
            Check check)
            throws IOException {
        return write(
                address,
                content,
                WriteSpec.of(mime, expectedBytes),
                encryption,
                attributes,
                entry -> commit(address, entry, check, Optional.empty()));
    }

    /** Stores the body of a PutObject request, which may be an import. */
    StoredObject write(S3Call call, UploadBody body, String mime, ContentEncryption encryption, Attributes attributes)
            throws IOException {
        Optional<VersionOrigin> origin = ImportHeaders.origin(call, clock.instant());
        Check check = current -> Conditions.requireWritable(call.request(), current);
        return write(
                call.address(),
                body,
                WriteSpec.of(mime, body.expectedBytes()),
                encryption,
                attributes,
                entry -> commit(call.address(), entry, check, origin));
    }

    private StoredObject write(
            ObjectAddress address,
            InputStream content,
            WriteSpec spec,
            ContentEncryption encryption,
            Attributes attributes,
            ContentCommit.Step<Entry, StoredObject, IOException> commit)
            throws IOException {
        objects.requireBucket(address.bucket());
        InputStream rest = content;
        if (address.key().endsWith("/") && encryption == ContentEncryption.NONE) {
            byte[] start = content.readNBytes(FolderEntry.MAX_CONTENT_BYTES + 1);
            if (start.length <= FolderEntry.MAX_CONTENT_BYTES) {
                WrittenContent inline = new WrittenContent(
                        List.of(), ByteString.copyFrom(start), start.length, ByteString.copyFrom(Md5.of(start)));
                return commit.commit(entry(inline, spec.mime(), attributes.get()));
            }
            rest = new SequenceInputStream(new ByteArrayInputStream(start), content);
        }
        return encryption.write(
                objects.files(),
                objects.path(address),
                rest,
                spec,
                stored -> entry(stored.written(), spec.mime(), attributes.get()).toBuilder()
                        .putAllExtended(stored.attributes())
                        .build(),
                commit);
    }

    /**
     * Stores a stream for an object, and lets the caller commit its entry together with other changes.
     *
     * @param commit receives the entry, without any attributes other than the ETag and those for encryption
     */
    <T> T write(
            ObjectAddress address,
            InputStream content,
            WriteSpec spec,
            ContentEncryption encryption,
            ContentCommit.Step<Entry, T, IOException> commit)
            throws IOException {
        return encryption.write(
                objects.files(),
                objects.path(address),
                content,
                spec,
                stored -> entry(stored.written(), spec.mime(), stored.attributes()),
                commit);
    }

    private Entry entry(WrittenContent written, String mime, Map<String, ByteString> attributes) {
        return Entry.newBuilder()
                .setAttributes(StoredObject.times(clock.instant())
                        .setMime(mime)
                        .setFileSize(written.bytes())
                        .setMd5(written.md5()))
                .addAllChunks(written.chunks())
                .setContent(written.inline())
                .putAllExtended(attributes)
                .putExtended(
                        StoredObject.ETAG,
                        ObjectAttributes.bytes(
                                HexFormat.of().formatHex(written.md5().toByteArray())))
                .build();
    }

    /**
     * Replaces the attributes of an unencrypted object without rewriting its content.
     *
     * @param object the object as previously read
     * @return the updated object, or empty if the content must be copied, because it has changed since the read or
     *     would be shared by two versions
     */
    Optional<StoredObject> keepContent(
            String bucket, StoredObject object, String mime, Map<String, ByteString> attributes, Check check)
            throws IOException {
        Entry old = object.entry();
        // Reuse the data only if this entry owns it: hard links share it, and remote storage or a TTL can delete it
        // independently.
        boolean ownsData = old.getHardLinkId().isEmpty()
                && !old.hasRemoteEntry()
                && old.getAttributes().getTtlSec() == 0;
        if (!ownsData) return Optional.empty();
        ObjectAddress address = new ObjectAddress(bucket, object.key());
        return objects.files().change(List.of(objects.path(address)), changes -> {
            Optional<StoredObject> current = objects.find(changes, address);
            boolean isSame = !objects.hasVersions(bucket)
                    && current.isPresent()
                    && current.get().entry().getChunksList().equals(old.getChunksList())
                    && current.get().entry().getContent().equals(old.getContent());
            if (!isSame) return Optional.empty();
            check.check(current);
            Entry changed = old.toBuilder()
                    .setAttributes(StoredObject.times(clock.instant())
                            .setMime(mime)
                            .setFileSize(old.getAttributes().getFileSize())
                            .setMd5(old.getAttributes().getMd5()))
                    .clearExtended()
                    .putAllExtended(attributes)
                    .putAllExtended(ObjectAttributes.contentAttributes(old.getExtendedMap()))
                    .build();
            return Optional.of(objects.put(changes, address, changed));
        });
    }

    private StoredObject commit(ObjectAddress address, Entry entry, Check check, Optional<VersionOrigin> origin)
            throws IOException {
        return objects.files().change(List.of(objects.path(address)), changes -> {
            check.check(objects.find(changes, address));
            return objects.put(changes, address, entry, origin);
        });
    }
}
