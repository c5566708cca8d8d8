package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ListBucketsResponse;

/** Pages for listing, creating and deleting buckets. */
public final class BucketPages {
    private static final int CONFLICT = 409;
    private static final int PAGE_SIZE = 200;

    private final UserStorage storage;
    private final BucketStats stats;

    private final BucketPermissions permissions;
    private final ObjectCounts counts;
    private final PublicEndpoint endpoint;
    private final Supplier<List<String>> openInterfaces;

    /**
     * A bucket in the list.
     *
     * @param chargedBytes the bytes that count against the quota
     * @param quotaBytes not positive if there is no quota
     * @param features the names of notable settings that are enabled
     */
    public record Row(
            String name,
            Instant created,
            Optional<Tally> tally,
            OptionalLong bytes,
            long chargedBytes,
            long quotaBytes,
            List<String> features,
            boolean mayDelete) {}

    /** Bucket statistics that are not available through the S3 API. */
    public interface BucketStats {
        /** Returns the bucket's size in bytes, excluding replicas; empty if unknown. */
        OptionalLong bytes(String bucket);

        /** Returns the bucket's quota in bytes; empty if unlimited. */
        OptionalLong quota(String bucket) throws IOException;

        /**
         * Returns the filer entries for one page of buckets, keyed by name, in a single call.
         *
         * @param first the first bucket on the page
         * @param last the last bucket on the page
         */
        Map<String, Entry> entries(String first, String last) throws IOException;
    }

    /**
     * Creates the pages.
     *
     * @param openInterfaces the interfaces that give access to buckets without credentials
     */
    public BucketPages(
            UserStorage storage,
            BucketStats stats,
            BucketPermissions permissions,
            ObjectCounts counts,
            PublicEndpoint endpoint,
            Supplier<List<String>> openInterfaces) {
        this.storage = storage;
        this.stats = stats;
        this.permissions = permissions;
        this.counts = counts;
        this.endpoint = endpoint;
        this.openInterfaces = openInterfaces;
    }

    public List<Page> all() {
        return List.of(
                Page.of("buckets", this::list),
                Page.of("bucket-create", this::create),
                Page.of("bucket-delete", this::delete));
    }

    private Response list(PageContext context) throws IOException {
        String from = context.parameter("from");
        ListBucketsResponse page = storage.call(s3 -> s3.listBuckets(some -> some.maxBuckets(PAGE_SIZE)
                .continuationToken(from.isEmpty() ? null : from)
                .overrideConfiguration(UserStorage.as(context.session()))));
        String next = Optional.ofNullable(page.continuationToken()).orElse("");

        Map<String, Entry> entries = page.buckets().isEmpty()
                ? Map.of()
                : stats.entries(
                        page.buckets().getFirst().name(),
                        page.buckets().getLast().name());
        Map<ObjectCounts.Prefix, Tally> tallies = counts.recent(
                context.session(),
                page.buckets().stream()
                        .map(bucket -> new ObjectCounts.Prefix(bucket.name(), ""))
                        .toList());
        List<Row> rows = page.buckets().stream()
                .map(bucket -> row(
                        context,
                        bucket,
                        entries.getOrDefault(bucket.name(), Entry.getDefaultInstance()),
                        Optional.ofNullable(tallies.get(new ObjectCounts.Prefix(bucket.name(), "")))))
                .toList();
        return context.show(
                "Buckets",
                "s3.bucket.list",
                TEMPLATES.bucketList(
                        rows,
                        next,
                        context.session().mayAnywhere("s3:CreateBucket"),
                        endpoint.of(context).toString(),
                        openInterfaces.get()));
    }

    private Row row(PageContext context, Bucket bucket, Entry entry, Optional<Tally> tally) {
        OptionalLong onVolumes = stats.bytes(bucket.name());
        List<String> features = new ArrayList<>();
        if (Buckets.text(entry, Buckets.VERSIONING).equals("Enabled")) features.add("Versioning");
        if (entry.containsExtended(Buckets.LOCK)) features.add("Object Lock");
        return new Row(
                bucket.name(),
                bucket.creationDate(),
                tally,
                tally.filter(Tally::isComplete)
                        .map(all -> OptionalLong.of(all.bytes()))
                        .orElse(onVolumes),
                onVolumes.orElse(0),
                entry.getQuota(),
                features,
                permissions.may(context, "s3:DeleteBucket", bucket.name(), "", () -> Optional.of(entry)));
    }

    private Response create(PageContext context) throws IOException {
        String name = context.required("name");
        context.audit("bucket " + name + " created");
        storage.call(s3 -> s3.createBucket(
                bucket -> bucket.bucket(name).overrideConfiguration(UserStorage.as(context.session()))));
        if (context.field("versioning").equals("on")) {
            storage.call(s3 -> s3.putBucketVersioning(bucket -> bucket.bucket(name)
                    .overrideConfiguration(UserStorage.as(context.session()))
                    .versioningConfiguration(versions -> versions.status(BucketVersioningStatus.ENABLED))));
        }
        return context.done(
                "Bucket " + name + " created. Drag and drop files or folders here to upload them.",
                PageLinks.to("objects", "bucket", name));
    }

    private boolean hasObjectLock(PageContext context, String bucket) {
        return storage.setting(s3 -> s3.getObjectLockConfiguration(
                        of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(context.session()))))
                .isPresent();
    }

    private Response delete(PageContext context) throws IOException {
        String name = context.required("name");
        if (!context.required("confirmation").equals(name))
            throw new HttpException(
                    400, "the confirmation does not match the bucket name " + name + "; nothing was deleted");
        context.audit("bucket " + name + " deleted");
        try {
            deleteEmpty(context, name);
        } catch (HttpException e) {
            // The gateway checks permissions before it checks for objects, so a user who may not delete the bucket
            // never empties it. With Object Lock, emptying could succeed only partially, so such a bucket is kept as
            // long as it has objects.
            if (e.status() != CONFLICT || hasObjectLock(context, name)) throw e;
            BulkDeleter deleter = new BulkDeleter(storage, context.session());
            try {
                deleter.empty(name);
            } finally {
                context.audit("bucket " + name + " deleted with " + deleter.deleted() + ", counting all versions");
            }
            deleteEmpty(context, name);
        }
        return context.done("Bucket " + name + " deleted.", "buckets");
    }

    private void deleteEmpty(PageContext context, String name) {
        storage.call(s3 -> s3.deleteBucket(
                bucket -> bucket.bucket(name).overrideConfiguration(UserStorage.as(context.session()))));
    }
}
