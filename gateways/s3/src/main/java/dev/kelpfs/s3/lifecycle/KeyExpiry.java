package dev.kelpfs.s3.lifecycle;

import dev.kelpfs.filesystem.object.ObjectLock;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.s3.listing.BucketWalk;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.protocol.ObjectAddress;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies a bucket's lifecycle rules to its keys. Expiring the current version works like a delete, so in versioned
 * buckets it creates a delete marker. Noncurrent versions are deleted permanently unless Object Lock protects them.
 * Remaining versions may transition to another storage class.
 */
final class KeyExpiry {
    private final ObjectTree objects;
    private final String bucket;
    private final List<LifecycleRule> rules;
    private final Instant now;

    KeyExpiry(ObjectTree objects, String bucket, List<LifecycleRule> rules, Instant now) {
        this.objects = objects;
        this.bucket = bucket;
        this.rules = rules;
        this.now = now;
    }

    /** Applies the rules to one key and returns the number of expired versions. */
    long apply(String key, BucketWalk.Versions versions) throws IOException {
        Expired expired = new Expired();
        versions.forEach((version, isLatest) -> {
            expired.add(version, isLatest);
            return true;
        });
        long count = 0;
        for (String id : expired.noncurrent) {
            if (deleteNoncurrent(key, id)) count++;
        }
        StoredObject latest = expired.latest;
        boolean isExpired = latest != null
                && (latest.isDeleteMarker()
                        ? count == expired.older && deleteMarker(latest)
                        : isExpired(latest) && deleteLatest(key));
        if (isExpired) count++;
        for (PendingTransition each : expired.transitions) move(key, each);
        if (count > 0) objects.removeEmptyFolders(at(key));
        return count;
    }

    /**
     * A pending transition: the version, its write time and the target storage class. The write time detects overwrites
     * in unversioned buckets, where the version ID never changes.
     */
    private record PendingTransition(String id, long writtenSeconds, String storageClass) {}

    /** Collects the expired versions of one key. */
    private final class Expired {
        private final List<String> noncurrent = new ArrayList<>();
        private final List<PendingTransition> transitions = new ArrayList<>();
        private @Nullable StoredObject latest;
        private long older;
        private Instant nextWritten = Instant.MAX;

        void add(StoredObject version, boolean isLatest) {
            Instant since =
                    isLatest ? version.arrived() : version.noncurrentSince().orElse(nextWritten);
            boolean isExpired = isLatest
                    ? isExpired(version)
                    : rules.stream().anyMatch(rule -> rule.expires(version, since, older, now));
            if (!isExpired && !version.isDeleteMarker()) {
                rules.stream()
                        .flatMap(
                                rule -> rule.storageClass(version, isLatest, since, isLatest ? 0 : older, now).stream())
                        .filter(target -> Transition.isColder(target, version.storageClass()))
                        .reduce((one, other) -> Transition.isColder(other, one) ? other : one)
                        .ifPresent(coldest -> transitions.add(
                                new PendingTransition(version.versionId(), version.modifiedSeconds(), coldest)));
            }
            if (isLatest) {
                latest = version;
            } else {
                if (isExpired) noncurrent.add(version.versionId());
                older++;
            }
            nextWritten = version.arrived();
        }
    }

    private ObjectAddress at(String key) {
        return new ObjectAddress(bucket, key);
    }

    private boolean isExpired(StoredObject object) {
        return rules.stream().anyMatch(rule -> rule.expires(object, now));
    }

    /**
     * Expires the current version. Rechecks the rules inside the transaction, because the object may have been
     * overwritten.
     */
    private boolean deleteLatest(String key) throws IOException {
        String owner = ObjectAttributes.owner(objects.requireBucket(bucket));
        return change(key, changes -> {
            boolean isStillExpired =
                    objects.find(changes, at(key)).filter(this::isExpired).isPresent();
            if (isStillExpired) objects.delete(changes, at(key), owner);
            return isStillExpired;
        });
    }

    /** Deletes a noncurrent version, unless it is protected or has since become current. */
    private boolean deleteNoncurrent(String key, String id) throws IOException {
        return change(key, changes -> {
            Optional<StoredObject> version = objects.find(changes, at(key), id);
            boolean isLatest = objects.find(changes, at(key), "")
                    .filter(each -> each.versionId().equals(id))
                    .isPresent();
            if (version.isEmpty()
                    || isLatest
                    || ObjectLock.of(version.get().entry()).isProtected(now, false)) return false;
            objects.deleteVersion(changes, bucket, version.get());
            return true;
        });
    }

    /** Changes a version's storage class, unless it has since been overwritten. */
    private void move(String key, PendingTransition target) throws IOException {
        change(key, changes -> {
            Optional<StoredObject> version = objects.find(changes, at(key), target.id);
            boolean isSame = version.filter(each -> each.modifiedSeconds() == target.writtenSeconds
                            && Transition.isColder(target.storageClass, each.storageClass()))
                    .isPresent();
            if (isSame) objects.putStorageClass(changes, bucket, version.get(), target.storageClass);
            return isSame;
        });
    }

    /** Deletes a delete marker if it is the only remaining version. */
    private boolean deleteMarker(StoredObject marker) throws IOException {
        if (rules.stream().noneMatch(rule -> rule.removes(marker, now))) return false;
        return change(marker.key(), changes -> {
            if (!objects.isOnlyVersion(changes, bucket, marker)) return false;
            objects.deleteVersion(changes, bucket, marker);
            return true;
        });
    }

    private interface Step {
        boolean run(Changes changes) throws IOException;
    }

    private boolean change(String key, Step step) throws IOException {
        return objects.files().change(List.of(objects.path(at(key))), step::run);
    }
}
