package dev.kelpfs.s3.listing;

import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One page of a version listing.
 *
 * @param items versions and common prefixes, in order
 * @param isTruncated whether more follow
 */
record VersionPage(List<Item> items, boolean isTruncated) {
    /** An item on a page. */
    sealed interface Item {
        /** Returns the key or common prefix. */
        String name();

        /** Returns the version ID, or an empty string for a common prefix. */
        String version();

        record Found(StoredObject object, boolean isLatest) implements Item {
            @Override
            public String name() {
                return object.key();
            }

            @Override
            public String version() {
                return object.versionId();
            }
        }

        /** Represents all keys with this prefix. */
        record CommonPrefix(String name) implements Item {
            @Override
            public String version() {
                return "";
            }
        }
    }

    /**
     * The parameters of a listing.
     *
     * @param key the key marker: list only keys and common prefixes after it; empty for all
     * @param version the version ID marker: also list the marker key's versions that are older than it; empty for none
     */
    record Query(KeyGroups groups, String key, String version, int maxKeys) {}

    static VersionPage of(ObjectTree objects, String bucket, Query query) throws IOException {
        if (query.maxKeys == 0) return new VersionPage(List.of(), false);
        boolean isVersioned = objects.hasVersions(bucket);
        Collector collector = new Collector(objects, bucket, query);
        while (!collector.isDone) {
            String from = collector.from;
            // A common prefix ends the walk; the next walk starts after all keys with that prefix.
            if (new KeyWalk(objects.files(), isVersioned, collector::sizeHint, collector::take)
                    .visit(objects.bucket(bucket), query.groups().prefix(), from)) break;
        }
        return new VersionPage(collector.items, collector.isTruncated);
    }

    private static final class Collector {
        private final ObjectTree objects;
        private final String bucket;
        private final Query query;
        private final List<Item> items = new ArrayList<>();
        private String from;
        private boolean isDone;
        private boolean isTruncated;

        Collector(ObjectTree objects, String bucket, Query query) {
            this.objects = objects;
            this.bucket = bucket;
            this.query = query;
            this.from = query.groups.first(query.key);
        }

        /** Returns how many keys to fetch, assuming that most have one version. See {@link ListingPage}. */
        int sizeHint() {
            return query.groups.delimiter().isEmpty() ? query.maxKeys - items.size() + 2 : 0;
        }

        boolean take(String key, Optional<Entry> object, Optional<Entry> versions) throws IOException {
            if (key.equals(query.key) && query.version.isEmpty()) return true;
            if (!key.startsWith(query.groups.prefix())) return stop(false);
            String common = query.groups.of(key);
            if (common.isEmpty()) {
                String after = key.equals(query.key) ? query.version : "";
                return objects.versions(
                        new ObjectAddress(bucket, key),
                        object,
                        versions,
                        after,
                        (version, isLatest) -> items.size() == query.maxKeys
                                ? stop(true)
                                : items.add(new Item.Found(version, isLatest)));
            }
            if (items.size() == query.maxKeys) return stop(true);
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
