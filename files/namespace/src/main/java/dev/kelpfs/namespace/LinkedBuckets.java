package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;

/**
 * Detects buckets whose collection may hold the data of a file that has a name outside the bucket. SeaweedFS's clients
 * create such hard links with two unrelated requests, and an entry does not record its other names. The collection of
 * such a bucket must not be dropped.
 *
 * <p>The key {@code kelp.unlinked/BUCKET} records that a file lost its name in the bucket and kept another. It
 * outlives the bucket, because SeaweedFS's S3 gateway asks to drop the collection after it has deleted the bucket.
 */
final class LinkedBuckets {
    private static final ByteString MARKED = ByteString.copyFromUtf8("true");

    private LinkedBuckets() {}

    /** Records that a file which has other names was removed from a path. */
    static void unlinked(LockedTransaction change, BucketPaths buckets, EntryPath path) {
        buckets.of(path).ifPresent(bucket -> change.steps().putValue(key(bucket), MARKED));
    }

    /** Clears the record of a new bucket's predecessor. The collection must be empty. */
    static void forget(LockedTransaction change, EntryPath bucket) throws IOException {
        ByteString key = key(bucket.name());
        if (change.entries.value(key).isPresent()) change.steps().putValue(key, ByteString.EMPTY);
    }

    /** Returns whether a file in the bucket has, or had, several names. Reads the whole bucket. */
    static boolean hasLinks(LockedTransaction change, EntryPath bucket) throws NamespaceException, IOException {
        if (change.entries.value(key(bucket.name())).isPresent()) return true;
        class Search implements TreeVisitor {
            boolean isFound;

            @Override
            public boolean enter(EntryPath path, Entry entry) {
                isFound |= entry.getHardLinkCounter() > 1;
                return !isFound;
            }

            @Override
            public void leave(EntryPath path, Entry directory) {}
        }
        Search search = new Search();
        TreeWalk.below(bucket, change.entries, search);
        return search.isFound;
    }

    private static ByteString key(String bucket) {
        return ByteString.copyFromUtf8("kelp.unlinked/" + bucket);
    }
}
