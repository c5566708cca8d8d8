package dev.kelpfs.console;

import dev.kelpfs.console.bucket.BucketPages;
import dev.kelpfs.console.cluster.ClusterWatch;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Provides bucket sizes, taken from each bucket's collection, and bucket quotas, stored in the filer. */
record ClusterBucketStats(ClusterWatch cluster, FileTree files) implements BucketPages.BucketStats {
    /** Bounds the listing, which also includes any files stored alongside the buckets. */
    private static final int MAX_ENTRIES = 1000;

    private static final int PAGE_SIZE = 200;

    @Override
    public OptionalLong bytes(String bucket) {
        return cluster.bytes(bucket);
    }

    @Override
    public OptionalLong quota(String bucket) throws IOException {
        long quota = files.find(files.buckets().child(bucket))
                .map(entry -> entry.getQuota())
                .orElse(0L);
        return quota > 0 ? OptionalLong.of(quota) : OptionalLong.empty();
    }

    @Override
    public Map<String, Entry> entries(String first, String last) throws IOException {
        Map<String, Entry> found = new HashMap<>();
        files.list(files.buckets(), new NameRange(first, true, "").expecting(PAGE_SIZE), entry -> {
            found.put(entry.getName(), entry);
            return !entry.getName().equals(last) && found.size() < MAX_ENTRIES;
        });
        return found;
    }
}
