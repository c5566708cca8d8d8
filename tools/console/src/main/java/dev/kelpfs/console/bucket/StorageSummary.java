package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What one user has in S3.
 *
 * @param objects the current objects in all of the user's buckets
 */
public record StorageSummary(String endpoint, int buckets, Tally objects) {
    /** Returns the summary, or empty if there is no gateway or the user may not list buckets. */
    public static Optional<StorageSummary> of(
            PageContext context, UserStorage storage, ObjectCounts counts, PublicEndpoint endpoint) {
        try {
            List<String> buckets = storage.bucketNames(context.session());
            Collection<Tally> tallies = counts.recent(
                            context.session(),
                            buckets.stream()
                                    .map(bucket -> new ObjectCounts.Prefix(bucket, ""))
                                    .toList())
                    .values();
            Tally all = tallies.stream().reduce(Tally.EMPTY, Tally::plus);
            boolean hasAll = tallies.size() == buckets.size() && buckets.size() < UserStorage.MAX_BUCKET_NAMES;
            return Optional.of(new StorageSummary(
                    endpoint.of(context).toString(), buckets.size(), hasAll ? all : all.incomplete()));
        } catch (HttpException e) {
            return Optional.empty();
        }
    }

    public String bucketsText() {
        return Amounts.grouped(buckets) + (buckets < UserStorage.MAX_BUCKET_NAMES ? "" : "+");
    }
}
