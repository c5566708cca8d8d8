package dev.kelpfs.s3.setting;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.s3.BucketMetadata;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Reads and modifies the settings stored in a bucket's entry. Thread-safe. */
public final class BucketSettings {
    private final ObjectTree objects;

    public BucketSettings(ObjectTree objects) {
        this.objects = objects;
    }

    /**
     * Returns a bucket's entry.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception NoSuchBucket
     */
    public Entry bucket(String bucket) throws IOException {
        return objects.requireBucket(bucket);
    }

    /** Returns the tags and CORS rules, which are stored as the entry's content. */
    static BucketMetadata metadata(Entry bucket) {
        try {
            return BucketMetadata.parseFrom(bucket.getContent());
        } catch (InvalidProtocolBufferException e) {
            return BucketMetadata.getDefaultInstance();
        }
    }

    /** Modifies a bucket's entry atomically. */
    public void change(String bucket, Consumer<Entry.Builder> change) throws IOException {
        objects.requireBucket(bucket);
        EntryPath path = objects.bucket(bucket);
        objects.files().change(List.of(path), changes -> {
            Entry.Builder entry = changes.find(path).orElseThrow(S3Error.NO_SUCH_BUCKET::failure).toBuilder();
            change.accept(entry);
            changes.put(path, entry.build());
            return path;
        });
    }

    void changeMetadata(String bucket, Consumer<BucketMetadata.Builder> change) throws IOException {
        change(bucket, entry -> {
            BucketMetadata.Builder metadata = metadata(entry.build()).toBuilder();
            change.accept(metadata);
            entry.setContent(metadata.build().toByteString());
        });
    }
}
