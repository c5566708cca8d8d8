package dev.kelpfs.console.bucket;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.http.HttpException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Deletes objects and all their versions in batches of 1,000. */
final class BulkDeleter {
    private static final int MAX_ATTEMPTS = 5;

    private final UserStorage storage;
    private final LoginSession session;
    private Optional<ObjectIdentifier> first = Optional.empty();

    private int attempts;
    private Tally deleted = Tally.EMPTY;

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
            Map<ObjectIdentifier, Tally> found = new LinkedHashMap<>();
            page.versions()
                    .forEach(each ->
                            found.put(identifier(each.key(), each.versionId()), new Tally(1, each.size(), true)));
            page.deleteMarkers().forEach(each -> found.put(identifier(each.key(), each.versionId()), Tally.EMPTY));
            if (found.isEmpty()) return;
            delete(bucket, found);
        }
    }

    /** Deletes all objects with the given prefix. In a versioned bucket, this creates delete markers. */
    void deletePrefix(String bucket, String prefix) {
        while (true) {
            List<S3Object> found = storage.call(s3 -> s3.listObjectsV2(builder ->
                            builder.bucket(bucket).prefix(prefix).overrideConfiguration(UserStorage.as(session))))
                    .contents();
            if (found.isEmpty()) return;
            deleteObjects(bucket, found);
        }
    }

    /** Aborts a deletion that would never finish, e.g. because an application keeps rewriting an object. */
    private void requireProgress(ObjectIdentifier object) {
        attempts = first.filter(object::equals).isPresent() ? attempts + 1 : 1;
        first = Optional.of(object);
        if (attempts > MAX_ATTEMPTS)
            throw new HttpException(409, object.key() + " still exists after " + MAX_ATTEMPTS + " delete attempts");
    }

    /** Deletes up to 1,000 objects. In a versioned bucket, this creates delete markers. */
    void deleteObjects(String bucket, List<S3Object> objects) {
        Map<ObjectIdentifier, Tally> batch = new LinkedHashMap<>();
        objects.forEach(each -> batch.put(identifier(each.key(), null), Tally.of(List.of(each))));
        delete(bucket, batch);
    }

    /** Returns what has been deleted so far, also after a failure. */
    Tally deleted() {
        return deleted;
    }

    private void delete(String bucket, Map<ObjectIdentifier, Tally> batch) {
        if (batch.isEmpty()) return;
        requireProgress(batch.keySet().iterator().next());
        DeleteObjectsResponse done = storage.call(s3 -> s3.deleteObjects(builder -> builder.bucket(bucket)
                .overrideConfiguration(UserStorage.as(session))
                .delete(all -> all.objects(batch.keySet()).quiet(true))));
        done.errors().forEach(error -> batch.remove(identifier(error.key(), error.versionId())));
        deleted = batch.values().stream().reduce(deleted, Tally::plus);
        if (done.errors().isEmpty()) return;
        var error = done.errors().getFirst();
        throw new HttpException(
                409, "cannot delete " + error.key() + ": " + error.message() + "; " + deleted + " deleted so far");
    }

    private static ObjectIdentifier identifier(String key, @Nullable String version) {
        return ObjectIdentifier.builder().key(key).versionId(version).build();
    }
}
