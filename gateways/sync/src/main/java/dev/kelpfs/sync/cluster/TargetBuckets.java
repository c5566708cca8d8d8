package dev.kelpfs.sync.cluster;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EntryOrBuilder;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Creates the target buckets that replicated entries need. When only a bucket's contents are replicated, the bucket
 * entry that holds the versioning setting is never copied, so an S3 gateway would not find any versioned objects.
 * Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Versions on the filer.
 */
final class TargetBuckets {
    private static final String VERSIONS = ".versions";
    private static final String LATEST_TIME = "Seaweed-X-Amz-Latest-Version-Mtime";
    private static final String NULL_IS_LATEST = "Seaweed-X-Amz-Null-Version-Is-Latest";
    private static final String VERSIONING = "Seaweed-X-Amz-Versioning";
    private static final String LOCK = "Seaweed-X-Amz-Object-Lock-Enabled";
    private static final Entry DIRECTORY = Entry.newBuilder()
            .setIsDirectory(true)
            .setAttributes(FuseAttributes.newBuilder().setFileMode(EntryMode.DIRECTORY | 0770))
            .build();
    private static final ByteString ENABLED = ByteString.copyFromUtf8("Enabled");

    private static final Duration CACHE_TTL = Duration.ofSeconds(10);
    private static final int MAX_CACHED_BUCKETS = 10_000;

    private final Direction direction;
    private final FilerClient source;
    private final FilerClient target;

    /** Buckets that were seen recently. Entries expire because buckets can be deleted at the target. */
    private final Cache<String, Boolean> known;

    TargetBuckets(Direction direction, FilerClient source, FilerClient target, Ticker ticker) {
        this.known = Caches.expiring(MAX_CACHED_BUCKETS, CACHE_TTL, ticker);
        this.direction = direction;
        this.source = source;
        this.target = target;
    }

    /**
     * Called before an entry is written. Creates the entry's bucket with the source's settings, or enables versioning
     * on an existing bucket.
     */
    void prepare(Change change, Located incoming) throws IOException {
        String path = direction.targetPath(incoming.path());
        Optional<String> bucket = direction.target().bucketOf(path);
        boolean hasVersions = incoming.entry().getIsDirectory() && path.endsWith(VERSIONS);
        if (bucket.isEmpty() || (!hasVersions && known.getIfPresent(bucket.get()) != null)) return;
        Optional<String> origin = direction.scope().bucketOf(incoming.path());
        Optional<Entry> sourceBucket = origin.isPresent() ? source.find(origin.get()) : Optional.empty();
        Optional<Entry> targetBucket = target.find(bucket.get());
        Entry.Builder desired = targetBucket.or(() -> sourceBucket).orElse(DIRECTORY).toBuilder()
                .setName(EntryName.of(bucket.get()).name());
        boolean lacksVersions = hasVersions && !isVersioned(desired);
        if (lacksVersions) settings(sourceBucket).forEach(desired::putExtended);
        if (targetBucket.isEmpty()) create(change, bucket.get(), desired);
        else if (lacksVersions) update(change, bucket.get(), desired);

        known.put(bucket.get(), true);
    }

    private void create(Change change, String bucket, Entry.Builder settings) throws IOException {
        try {
            target.create(EntryName.of(bucket)
                    .creation(settings.build())
                    .setOExcl(true)
                    .setIsFromOtherCluster(true)
                    .addAllSignatures(direction.signatures(change))
                    .build());
        } catch (FilerException e) {
            // Another change may have created the bucket concurrently.
            if (e.reason() != Reason.ALREADY_EXISTS) throw e;
        }
    }

    private void update(Change change, String bucket, Entry.Builder settings) throws IOException {
        target.update(UpdateEntryRequest.newBuilder()
                .setDirectory(EntryName.of(bucket).directory())
                .setEntry(settings)
                .setIsFromOtherCluster(true)
                .addAllSignatures(direction.signatures(change))
                .build());
    }

    /**
     * Returns the timestamp of an object's latest version in epoch seconds, or 0 if the entry is not a versions
     * directory.
     */
    static long latestVersionSeconds(Entry directory) {
        String text =
                directory.getExtendedOrDefault(LATEST_TIME, ByteString.EMPTY).toStringUtf8();
        return text.matches("[0-9]{1,10}") ? Long.parseLong(text) : 0;
    }

    /** Returns whether this is a versions directory that points to the latest version. */
    static boolean pointsToLatestVersion(Entry directory) {
        return directory.containsExtended(LATEST_TIME) || directory.containsExtended(NULL_IS_LATEST);
    }

    private static boolean isVersioned(EntryOrBuilder bucket) {
        return bucket.containsExtended(VERSIONING) || bucket.containsExtended(LOCK);
    }

    /** Returns the extended attributes that give a bucket the same versioning settings as the source bucket. */
    private static Map<String, ByteString> settings(Optional<Entry> other) {
        if (other.filter(TargetBuckets::isVersioned).isEmpty()) return Map.of(VERSIONING, ENABLED);
        Entry bucket = other.get();
        return List.of(VERSIONING, LOCK).stream()
                .filter(bucket::containsExtended)
                .collect(Collectors.toMap(name -> name, bucket::getExtendedOrThrow));
    }
}
