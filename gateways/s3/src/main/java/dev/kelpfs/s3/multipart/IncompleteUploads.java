package dev.kelpfs.s3.multipart;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** Deletes incomplete multipart uploads. Thread-safe. */
public final class IncompleteUploads {
    private final ObjectTree objects;

    public IncompleteUploads(ObjectTree objects) {
        this.objects = objects;
    }

    /**
     * Deletes a bucket's expired uploads.
     *
     * @param isExpired tests the object key and the time the upload was initiated
     * @return the number of uploads deleted
     */
    public int deleteIf(String bucket, BiPredicate<String, Instant> isExpired) throws IOException {
        EntryPath directory = new MultipartUploads(objects).directory(bucket);
        List<EntryPath> old = new ArrayList<>();
        objects.files().list(directory, NameRange.ALL, upload -> {
            if (isExpired.test(MultipartUploads.key(upload), initiated(upload)))
                old.add(directory.child(upload.getName()));
            return true;
        });
        for (EntryPath upload : old) {
            objects.files().change(List.of(upload), changes -> {
                changes.delete(upload);
                return upload;
            });
        }
        return old.size();
    }

    private static Instant initiated(Entry upload) {
        return Instant.ofEpochSecond(upload.getAttributes().getCrtime());
    }
}
