package dev.kelpfs.sync.cluster;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EntryOrBuilder;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The buckets that a target needs for what is copied into them. Where only the contents of a bucket are followed, its own entry never
 * comes, which says that objects have versions; an S3 gateway would find none of them. Safe for all threads.
 *
 * <p>Source: docs/protocol/s3.md, Versions on the filer.
 */
final class TargetBuckets {
    private static final String VERSIONS = ".versions";
    private static final String LATEST_TIME = "Seaweed-X-Amz-Latest-Version-Mtime";
    private static final String NULL_IS_LATEST = "Seaweed-X-Amz-Null-Version-Is-Latest";
    private static final String VERSIONING = "Seaweed-X-Amz-Versioning";
    private static final String LOCK = "Seaweed-X-Amz-Object-Lock-Enabled";
    private static final Entry DIRECTORY = Entry.newBuilder().setIsDirectory(true)
            .setAttributes(FuseAttributes.newBuilder().setFileMode(EntryMode.DIRECTORY | 0770)).build();
    private static final ByteString ENABLED = ByteString.copyFromUtf8("Enabled");

    private static final Duration REMEMBERED = Duration.ofSeconds(10);
    private static final int MOST_KNOWN = 10_000;

    private final Direction direction;
    private final FilerClient source;
    private final FilerClient target;
    private final Ticker ticker;
    /** When buckets were there lately. Somebody can delete them at the target. */
    private final Map<String, Long> known = new ConcurrentHashMap<>();

    TargetBuckets(Direction direction, FilerClient source, FilerClient target, Ticker ticker) {
        this.ticker = ticker;
        this.direction = direction;
        this.source = source;
        this.target = target;
    }

    /** Called before an entry is written. Makes its bucket, with the settings of the source, or lets an existing one keep versions. */
    void prepare(Change change, Located wanted) throws IOException {
        String path = direction.targetPath(wanted.path());
        Optional<String> bucket = direction.target().bucketOf(path);
        boolean hasVersions = wanted.entry().getIsDirectory() && path.endsWith(VERSIONS);
        if (bucket.isEmpty() || (!hasVersions && isKnown(bucket.get()))) return;
        Optional<String> origin = direction.scope().bucketOf(wanted.path());
        Optional<Entry> here = origin.isPresent() ? source.find(origin.get()) : Optional.empty();
        Optional<Entry> there = target.find(bucket.get());
        Entry.Builder wished = there.or(() -> here).orElse(DIRECTORY).toBuilder().setName(EntryName.of(bucket.get()).name());
        boolean lacksVersions = hasVersions && !keepsVersions(wished);
        if (lacksVersions) settings(here).forEach(wished::putExtended);
        if (there.isEmpty()) create(change, bucket.get(), wished);
        else if (lacksVersions) update(change, bucket.get(), wished);
        if (known.size() >= MOST_KNOWN) known.clear();
        known.put(bucket.get(), ticker.nanos());
    }

    private boolean isKnown(String bucket) {
        Long seen = known.get(bucket);
        return seen != null && ticker.since(seen).compareTo(REMEMBERED) < 0;
    }

    private void create(Change change, String bucket, Entry.Builder settings) throws IOException {
        try {
            target.create(CreateEntryRequest.newBuilder().setDirectory(EntryName.of(bucket).directory()).setEntry(settings).setOExcl(true)
                    .setIsFromOtherCluster(true).addAllSignatures(direction.signatures(change)).build());
        } catch (FilerException refused) {
            // Another change has made it at the same time.
            if (refused.reason() != Reason.ALREADY_EXISTS) throw refused;
        }
    }

    private void update(Change change, String bucket, Entry.Builder settings) throws IOException {
        target.update(UpdateEntryRequest.newBuilder().setDirectory(EntryName.of(bucket).directory()).setEntry(settings)
                .setIsFromOtherCluster(true).addAllSignatures(direction.signatures(change)).build());
    }

    /** When the latest version of an object was stored, in seconds since 1970, if this is the directory with its versions; else 0. */
    static long latestVersionSeconds(Entry directory) {
        String text = directory.getExtendedOrDefault(LATEST_TIME, ByteString.EMPTY).toStringUtf8();
        return text.matches("[0-9]{1,10}") ? Long.parseLong(text) : 0;
    }

    /** Whether this is the directory with the versions of an object, which says which one is the latest. */
    static boolean namesLatestVersion(Entry directory) {
        return directory.containsExtended(LATEST_TIME) || directory.containsExtended(NULL_IS_LATEST);
    }

    private static boolean keepsVersions(EntryOrBuilder bucket) {
        return bucket.containsExtended(VERSIONING) || bucket.containsExtended(LOCK);
    }

    /** What makes a bucket keep versions as the other one does. */
    private static Map<String, ByteString> settings(Optional<Entry> other) {
        if (other.filter(TargetBuckets::keepsVersions).isEmpty()) return Map.of(VERSIONING, ENABLED);
        Entry bucket = other.get();
        return List.of(VERSIONING, LOCK).stream().filter(bucket::containsExtended)
                .collect(Collectors.toMap(name -> name, bucket::getExtendedOrThrow));
    }
}
