package dev.kelpfs.console.bucket;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.HttpException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/**
 * Counts current objects by listing them with the user's key. The masters count chunks instead, and know nothing of
 * objects that are stored inline. The work for one page is bounded. Thread-safe.
 */
public final class ObjectCounts {
    /** Objects that are counted under one prefix. */
    static final int MAX_OBJECTS = 10_000;

    private static final int OBJECTS_PER_REQUEST = 1000;
    private static final int MAX_REQUESTS_PER_PAGE = 30;
    private static final int MAX_CACHED = 20_000;
    private static final int TTL_SECONDS_PER_REQUEST = 5;

    /** A prefix of a bucket; empty for the whole bucket. */
    record Prefix(String bucket, String prefix) {}

    private record Key(String accessKey, Prefix prefix) {}

    /** The result of counting; empty if that failed, usually for lack of permission. */
    private record Counted(Optional<Tally> tally, long nanos) {
        long requests() {
            return 1 + tally.map(Tally::objects).orElse(0L) / OBJECTS_PER_REQUEST;
        }
    }

    private final UserStorage storage;
    private final Ticker ticker;
    private final Map<Key, Counted> cache =
            Caches.<Key, Counted>bounded(MAX_CACHED).asMap();

    public ObjectCounts(UserStorage storage, Ticker ticker) {
        this.storage = storage;
        this.ticker = ticker;
    }

    /** Forgets all counts, so that the page after a change shows its effect. */
    public void invalidate() {
        cache.clear();
    }

    /** Counts now, up to {@link #MAX_OBJECTS}. */
    Tally count(LoginSession session, Prefix where) {
        Tally tally = Tally.EMPTY;
        String next = null;
        for (int listed = 0; listed < MAX_OBJECTS; listed += OBJECTS_PER_REQUEST) {
            String token = next;
            ListObjectsV2Response page = storage.call(s3 -> s3.listObjectsV2(of -> of.bucket(where.bucket)
                    .prefix(where.prefix)
                    .continuationToken(token)
                    .overrideConfiguration(UserStorage.as(session))));
            tally = tally.plus(Tally.of(page.contents()));
            next = page.nextContinuationToken();
            if (next == null) return tally;
        }
        return tally.incomplete();
    }

    /**
     * Returns recent counts, and refreshes the oldest ones. A prefix is absent if the user may not list it, or if it has
     * to wait for a later call.
     */
    Map<Prefix, Tally> recent(LoginSession session, List<Prefix> prefixes) {
        Map<Prefix, Counted> known = new HashMap<>();
        for (Prefix prefix : prefixes) {
            Counted counted = cache.get(new Key(session.key().id(), prefix));
            if (counted != null) known.put(prefix, counted);
        }
        List<Prefix> stale = prefixes.stream()
                .filter(prefix -> isStale(known.get(prefix)))
                .sorted(Comparator.comparing(
                        known::get, Comparator.nullsFirst(Comparator.comparingLong(Counted::nanos))))
                .toList();
        long requests = 0;
        for (Prefix prefix : stale) {
            if (requests >= MAX_REQUESTS_PER_PAGE) break;
            Counted counted = new Counted(tryCount(session, prefix), ticker.nanos());
            cache.put(new Key(session.key().id(), prefix), counted);
            known.put(prefix, counted);
            requests += counted.requests();
        }
        Map<Prefix, Tally> tallies = new HashMap<>();
        known.forEach((prefix, counted) -> counted.tally.ifPresent(tally -> tallies.put(prefix, tally)));
        return tallies;
    }

    private Optional<Tally> tryCount(LoginSession session, Prefix prefix) {
        try {
            return Optional.of(count(session, prefix));
        } catch (HttpException e) {
            return Optional.empty();
        }
    }

    private boolean isStale(@Nullable Counted counted) {
        return counted == null
                || ticker.since(counted.nanos).toSeconds() >= TTL_SECONDS_PER_REQUEST * counted.requests();
    }
}
