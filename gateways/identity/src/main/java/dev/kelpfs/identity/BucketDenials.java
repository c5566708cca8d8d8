package dev.kelpfs.identity;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.Caches;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.PolicySet;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up bucket owners and the Deny statements of bucket policies. Results are cached until a bucket changes, because they are needed
 * for every file in a listing. Thread-safe.
 */
final class BucketDenials {
    private static final Logger LOG = LoggerFactory.getLogger(BucketDenials.class);
    private static final String ATTRIBUTE = "s3-bucket-policy";
    private static final String OWNER = "Seaweed-X-Amz-Owner";
    /** A safety net for callers that do not refresh the caches of a remote filer. */
    private static final Duration CACHE_TTL = Duration.ofSeconds(2);

    private static final int MAX_CACHE_SIZE = 1000;

    /**
     * A cache entry.
     *
     * @param owner the owner's account ID; empty if there is none
     */
    private record CacheEntry(PolicySet denials, String owner, Instant expiresAt) {}

    private final FileTree files;
    private final InstantSource clock;
    /** Replaced instead of cleared when a bucket changes, so that a read in flight cannot restore a stale entry. */
    private volatile Cache<EntryPath, CacheEntry> cache = Caches.bounded(MAX_CACHE_SIZE);

    BucketDenials(FileTree files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
        files.addBucketCache(() -> cache = Caches.bounded(MAX_CACHE_SIZE));
    }

    /**
     * Returns the Deny statements of a bucket's policy.
     *
     * @throws UncheckedIOException if the filer does not respond
     */
    PolicySet of(EntryPath bucket) {
        return cached(bucket).denials;
    }

    /**
     * Returns the ID of the account that owns a bucket, or an empty string if there is none.
     *
     * @throws UncheckedIOException if the filer does not respond
     */
    String owner(EntryPath bucket) {
        return cached(bucket).owner;
    }

    private CacheEntry cached(EntryPath bucket) {
        Instant now = clock.instant();
        Cache<EntryPath, CacheEntry> cached = cache;
        CacheEntry found = cached.getIfPresent(bucket);
        if (found != null && now.isBefore(found.expiresAt)) return found;
        CacheEntry read = read(bucket, now.plus(CACHE_TTL));
        cached.put(bucket, read);
        return read;
    }

    private CacheEntry read(EntryPath path, Instant expiresAt) {
        try {
            Entry bucket = files.find(path).orElse(Entry.getDefaultInstance());
            ByteString text = bucket.getExtendedOrDefault(ATTRIBUTE, ByteString.EMPTY);
            String owner = bucket.getExtendedOrDefault(OWNER, ByteString.EMPTY).toStringUtf8();
            if (text.isEmpty()) return new CacheEntry(PolicySet.NONE, owner, expiresAt);
            Policy denials = Policy.stored(
                            text.toStringUtf8(),
                            problem -> LOG.debug("cannot parse the bucket policy of {}: {}", path, problem))
                    .onlyDenials();
            return new CacheEntry(
                    denials.isEmpty() ? PolicySet.NONE : new PolicySet(List.of(denials)), owner, expiresAt);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
