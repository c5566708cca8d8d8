package dev.kelpfs.console.bucket;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.http.HttpException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;

/** Deletes objects and all their versions in batches of 1,000. */
final class BulkDeleter {
    private static final int MAX_ATTEMPTS = 5;

    private final UserStorage storage;
    private final LoginSession session;
    private Optional<ObjectIdentifier> first = Optional.empty();
    private int attempts;

    BulkDeleter(UserStorage storage, LoginSession session) {
        this.storage = storage;
        this.session = session;
    }

    /**
     * Deletes all object versions in the bucket.
     *
     * @throws HttpException if an object cannot be deleted, e.g. because it is locked; earlier objects stay deleted
     */
    void empty(String bucket) {
        while (true) {
            ListObjectVersionsResponse page = storage.call(s3 -> s3.listObjectVersions(
                    builder -> builder.bucket(bucket).overrideConfiguration(UserStorage.as(session))));
            List<ObjectIdentifier> found = new ArrayList<>();
            page.versions().forEach(each -> found.add(identifier(each.key(), each.versionId())));
            page.deleteMarkers().forEach(each -> found.add(identifier(each.key(), each.versionId())));
            if (found.isEmpty()) return;
            requireProgress(found.getFirst());
            delete(bucket, found);
        }
    }

    /** Deletes all objects with the given prefix. In a versioned bucket, this creates delete markers. */
    void deletePrefix(String bucket, String prefix) {
        while (true) {
            List<ObjectIdentifier> found = storage
                    .call(s3 -> s3.listObjectsV2(builder ->
                            builder.bucket(bucket).prefix(prefix).overrideConfiguration(UserStorage.as(session))))
                    .contents()
                    .stream()
                    .map(each -> ObjectIdentifier.builder().key(each.key()).build())
                    .toList();
            if (found.isEmpty()) return;
            requireProgress(found.getFirst());
            delete(bucket, found);
        }
    }

    /** Aborts a deletion that would never finish, e.g. because an application keeps rewriting an object. */
    private void requireProgress(ObjectIdentifier object) {
        attempts = first.filter(object::equals).isPresent() ? attempts + 1 : 1;
        first = Optional.of(object);
        if (attempts > MAX_ATTEMPTS)
            throw new HttpException(409, object.key() + " still exists after " + MAX_ATTEMPTS + " delete attempts");
    }

    /**
     * Deletes one batch.
     *
     * @param objects at most 1,000 objects
     */
    void delete(String bucket, List<ObjectIdentifier> objects) {
        DeleteObjectsResponse done = storage.call(s3 -> s3.deleteObjects(builder -> builder.bucket(bucket)
                .overrideConfiguration(UserStorage.as(session))
                .delete(all -> all.objects(objects).quiet(true))));
        if (done.errors().isEmpty()) return;
        var first = done.errors().getFirst();
        throw new HttpException(409, "cannot delete " + first.key() + ": " + first.message());
    }

    private static ObjectIdentifier identifier(String key, String version) {
        return ObjectIdentifier.builder().key(key).versionId(version).build();
    }
}
