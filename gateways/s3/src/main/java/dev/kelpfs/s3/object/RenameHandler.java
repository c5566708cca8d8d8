package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Handles RenameObject, which atomically moves an object to another key in the same bucket. It copies data
 * only in a versioned bucket, where the source remains as a version.
 * Thread-safe.
 */
public final class RenameHandler {
    private static final String HEADER = "x-amz-rename-source";

    private final ObjectTree objects;
    private final ObjectWriter writer;
    private final Encryption encryption;

    public RenameHandler(ObjectTree objects, ObjectWriter writer, Encryption encryption) {
        this.writer = writer;
        this.encryption = encryption;
        this.objects = objects;
    }

    public Response handle(S3Call call) throws IOException {
        ObjectTree.requireWritable(call.key());
        requireNoDirectory(call);
        String source = source(call);
        boolean isAllowed = call.permissions().allow(S3Operation.GET_OBJECT, call.bucket(), source)
                && call.permissions().allow(S3Operation.DELETE_OBJECT, call.bucket(), source);
        if (!isAllowed) throw S3Error.ACCESS_DENIED.failure();
        if (source.equals(call.key()))
            throw S3Error.INVALID_REQUEST.failure("the source and destination keys are the same");

        ObjectAddress sourceAddress = call.address().with(source);
        StoredObject found = objects.require(sourceAddress);
        if (source.endsWith("/") || EntryMode.isDirectory(found.entry())) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "renaming an object whose key is also a folder is not supported yet; copy the object instead");
        }
        if (objects.hasVersions(call.bucket())) copyAndDelete(call, sourceAddress, found);
        else move(call, sourceAddress);
        objects.removeEmptyFolders(sourceAddress);
        return Response.of(200);
    }

    private void move(S3Call call, ObjectAddress sourceAddress) throws IOException {
        EntryPath from = objects.path(sourceAddress);
        objects.files().change(List.of(from, objects.path(call.address())), changes -> {
            StoredObject object = objects.find(changes, sourceAddress).orElseThrow(S3Error.NO_SUCH_KEY::failure);
            Conditions.requireSource(call.request(), object, HEADER);
            Conditions.requireWritable(call.request(), objects.find(changes, call.address()));
            if (objects.hasVersions(call.bucket())) throw changed();
            // The new entry takes over the data, so delete only the old entry.
            changes.deleteKeepingData(from);
            objects.put(
                    changes,
                    call.address(),
                    object.entry().toBuilder().clearName().build());
            return object;
        });
    }

    /** Adds a version at the new key and a delete marker at the old one, in one transaction. */
    private void copyAndDelete(S3Call call, ObjectAddress sourceAddress, StoredObject source) throws IOException {
        Conditions.requireSource(call.request(), source, HEADER);
        Entry bucket = objects.requireBucket(call.bucket());
        Map<String, ByteString> attributes =
                ContentAttributes.withoutVersion(source.entry().toBuilder()).getExtendedMap();
        try (InputStream content =
                encryption.readSource(call.request().headers(), source.entry()).open(0, source.bytes())) {
            writer.write(
                    call.address(),
                    content,
                    WriteSpec.of(source.mime(), source.bytes()),
                    encryption.forMove(source.entry(), bucket),
                    copy -> objects.files()
                            .change(List.of(objects.path(sourceAddress), objects.path(call.address())), changes -> {
                                StoredObject latest =
                                        objects.find(changes, sourceAddress).orElseThrow(S3Error.NO_SUCH_KEY::failure);
                                if (!latest.entry().equals(source.entry())) throw changed();
                                Conditions.requireWritable(call.request(), objects.find(changes, call.address()));
                                objects.delete(
                                        changes,
                                        sourceAddress,
                                        call.caller().account().id());
                                return objects.put(
                                        changes,
                                        call.address(),
                                        copy.toBuilder()
                                                .putAllExtended(attributes)
                                                .build());
                            }));
        }
    }

    private static S3Exception changed() {
        return S3Error.SLOW_DOWN.failure("the object or its bucket changed during the rename; try again");
    }

    /**
     * Returns the source key from the header, which is a percent-encoded {@code key}, {@code /bucket/key} or
     * {@code bucket/key}. If the header is ambiguous, picks the interpretation that names an existing object. Plus
     * signs are handled as in a copy source.
     */
    private String source(S3Call call) throws IOException {
        String sent = call.header(HEADER);
        String start = call.bucket() + "/";
        Set<String> keys = new LinkedHashSet<>();
        for (String text : List.of(sent.replace('+', ' '), sent)) {
            String path = CopySource.decoded(HEADER, text);
            if (!path.startsWith("/" + start)) keys.add(ObjectAddress.key(path));
            String inBucket = path.startsWith("/") ? path.substring(1) : path;
            if (inBucket.startsWith(start)) keys.add(ObjectAddress.key(inBucket.substring(start.length())));
        }
        keys.remove("");
        if (keys.isEmpty()) throw S3Error.INVALID_ARGUMENT.failure(HEADER + " must specify the key to rename");
        for (String key : keys) {
            if (objects.find(call.address().with(key)).isPresent()) return key;
        }
        return keys.iterator().next();
    }

    /**
     * Rejects a directory as the target, since the client would expect the object to be moved into it, which is not
     * supported.
     */
    private void requireNoDirectory(S3Call call) throws IOException {
        boolean isDirectory = call.key().endsWith("/")
                || objects.files()
                        .find(objects.path(call.address()))
                        .filter(EntryMode::isDirectory)
                        .isPresent();
        if (isDirectory)
            throw S3Error.INVALID_REQUEST.failure(
                    "the target is a directory; specify the object's full destination key");
    }
}
