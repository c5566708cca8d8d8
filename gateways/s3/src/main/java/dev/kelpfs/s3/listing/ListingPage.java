package dev.kelpfs.s3.listing;

import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.body.ObjectChecksum;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.protocol.ObjectAddress;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One page of a bucket listing.
 *
 * @param items objects and common prefixes, in order
 * @param isTruncated whether more follow
 */
record ListingPage(List<Item> items, boolean isTruncated) {
    /** An item on a page. */
    sealed interface Item {
        /** Returns the key or common prefix. */
        String name();

        /** What a listing shows of an object. Keeping the whole entry of each would take megabytes per page. */
        record Found(
                String name,
                Instant modified,
                String quotedEtag,
                Optional<ObjectChecksum> checksum,
                long bytes,
                String owner,
                String storageClass)
                implements Item {
            static Found of(StoredObject object) {
                return new Found(
                        object.key(),
                        object.modified(),
                        object.quotedEtag(),
                        ObjectAttributes.checksum(object.entry().getExtendedMap()),
                        object.bytes(),
                        object.owner(),
                        object.storageClass());
            }
        }

        /** Represents all keys with this prefix. */
        record CommonPrefix(String name) implements Item {}
    }

    /**
     * The parameters of a listing.
     *
     * @param after list only keys and common prefixes after this one; empty for all
     */
    record Query(KeyGroups groups, String after, int maxKeys) {}

    static ListingPage of(ObjectTree objects, String bucket, Query query) throws IOException {
        if (query.maxKeys == 0) return new ListingPage(List.of(), false);
        boolean isVersioned = objects.hasVersions(bucket);
        Collector collector = new Collector(query);
        while (!collector.isDone) {
            String from = collector.from;
            // A common prefix ends the walk; the next walk starts after all keys with that prefix.
            KeyWalk walk = new KeyWalk(objects.files(), isVersioned, collector::sizeHint, (key, object, versions) -> {
                Optional<StoredObject> latest = objects.latest(new ObjectAddress(bucket, key), object, versions);
                return latest.isEmpty() || collector.take(latest.get());
            });
            if (walk.visit(objects.bucket(bucket), query.groups().prefix(), from)) break;
        }
        return new ListingPage(collector.items, collector.isTruncated);
    }

    private static final class Collector {
        private final Query query;
        private final List<Item> items = new ArrayList<>();
        private String from;
        private boolean isDone;
        private boolean isTruncated;

        Collector(Query query) {
            this.query = query;
            this.from = query.groups.first(query.after);
        }

        /**
         * Returns how many keys to fetch: the rest of the page, plus one for the marker key and one to detect
         * truncation. Returns 0 (no hint) if there is a delimiter, because a common prefix can end the walk at any key.
         */
        int sizeHint() {
            return query.groups.delimiter().isEmpty() ? query.maxKeys - items.size() + 2 : 0;
        }

        boolean take(StoredObject object) {
            String key = object.key();
            if (key.equals(query.after)) return true;
            if (!key.startsWith(query.groups.prefix())) return stop(false);
            if (items.size() == query.maxKeys) return stop(true);
            String common = query.groups.of(key);
            if (common.isEmpty()) return items.add(Item.Found.of(object));
            from = KeyGroups.after(common);
            items.add(new Item.CommonPrefix(common));
            return false;
        }

        private boolean stop(boolean truncated) {
            isDone = true;
            isTruncated = truncated;
            return false;
        }
    }
}
