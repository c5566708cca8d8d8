package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ListBucketsResponse;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Pages for listing, creating and deleting buckets. */
public final class BucketPages {
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int PAGE_SIZE = 200;

    private final UserStorage storage;
    private final BucketStats stats;
    private final BucketPermissions permissions;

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

    public BucketPages(UserStorage storage, BucketStats stats, BucketPermissions permissions) {
        this.storage = storage;
        this.stats = stats;
        this.permissions = permissions;
    }

    public List<Page> all() {
        return List.of(
                Page.of("buckets", "Buckets", this::list),
                Page.of("bucket-create", "", this::create),
                Page.of("bucket-delete", "", this::delete));
    }

    private Response list(PageContext context) throws IOException {
        String from = context.parameter("from");
        ListBucketsResponse page = storage.call(s3 -> s3.listBuckets(some -> some.maxBuckets(PAGE_SIZE)
                .continuationToken(from.isEmpty() ? null : from)
                .overrideConfiguration(UserStorage.as(context.session()))));
        String next = Optional.ofNullable(page.continuationToken()).orElse("");
        List<Html> rows = new ArrayList<>();
        Map<String, Entry> entries = page.buckets().isEmpty()
                ? Map.of()
                : stats.entries(
                        page.buckets().getFirst().name(),
                        page.buckets().getLast().name());
        for (Bucket bucket : page.buckets())
            rows.add(row(context, bucket, entries.getOrDefault(bucket.name(), Entry.getDefaultInstance())));
        boolean mayCreate = context.session().mayAnywhere("s3:CreateBucket");
        return context.show(
                "Buckets",
                "s3.bucket.list",
                Html.of(
                        "{}{}{}",
                        Html.of("""
                <form method="post" action="bucket-create" class="line">
                <input name="name" required minlength="3" maxlength="63" pattern="[a-z0-9][a-z0-9.\\-]+[a-z0-9]" placeholder="Bucket name"
                 aria-label="Bucket name" title="3 to 63 lowercase letters, numbers, periods and hyphens" spellcheck="false">
                <label class="check"><input type="checkbox" name="versioning" value="on"> Enable versioning</label>
                <button class="primary">Create bucket</button>
                </form>
                """).when(mayCreate),
                        Table.of(
                                "Buckets",
                                List.of("Name", "#Size", "Quota", "Created", "-Delete"),
                                rows,
                                mayCreate
                                        ? "No buckets yet. Create one above."
                                        : "You do not have access to any buckets."),
                        Table.more(PageLinks.to("buckets", "from", next), "Next page")
                                .when(!next.isEmpty())));
    }

    private Html row(PageContext context, Bucket bucket, Entry entry) {
        OptionalLong bytes = stats.bytes(bucket.name());
        OptionalLong quota = entry.getQuota() > 0 ? OptionalLong.of(entry.getQuota()) : OptionalLong.empty();
        return Html.of(
                """
                <tr><th scope="row"><a href="{}">{}</a><td class="number">{}<td>{}<td>{}<td>{}""",
                PageLinks.to("objects", "bucket", bucket.name()),
                bucket.name(),
                bytes.isPresent() ? Amounts.size(bytes.getAsLong()) : "–",
                quota(bytes, quota),
                Amounts.time(bucket.creationDate()),
                permissions.may(context, "s3:DeleteBucket", bucket.name(), "", () -> Optional.of(entry))
                        ? deleteForm(bucket.name(), bytes)
                        : Html.NONE);
    }

    private static Html deleteForm(String bucket, OptionalLong bytes) {
        return Html.of("""
                <details class="menu danger"><summary>Delete</summary>
                <form method="post" action="bucket-delete" class="stack">
                <input type="hidden" name="name" value="{}">
                <p>Permanently deletes the bucket and all objects in it{}. This action cannot be undone.</p>
                <label>Type the bucket name to confirm <input name="confirmation" required autocomplete="off" spellcheck="false"></label>
                <button class="danger">Delete {}</button></form></details>
                """, bucket, bytes.isPresent() ? " (" + Amounts.bytes(bytes.getAsLong()) + ")" : "", bucket);
    }

    private static Html quota(OptionalLong bytes, OptionalLong quota) {
        if (quota.isEmpty()) return Html.of("<span class=\"muted\">None</span>");
        long used = bytes.orElse(0);
        return Html.of(
                "<meter min=\"0\" max=\"{}\" high=\"{}\" value=\"{}\" aria-label=\"{} of {} used\"></meter> {}",
                quota.getAsLong(),
                quota.getAsLong() / 10 * 9,
                used,
                Amounts.bytes(used),
                Amounts.bytes(quota.getAsLong()),
                Amounts.size(quota.getAsLong()));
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
        return storage.call(s3 -> {
            try {
                return s3.getObjectLockConfiguration(of ->
                                        of.bucket(bucket).overrideConfiguration(UserStorage.as(context.session())))
                                .objectLockConfiguration()
                        != null;
            } catch (S3Exception e) {
                if (e.statusCode() == NOT_FOUND && !(e instanceof NoSuchBucketException)) return false;
                throw e;
            }
        });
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
            new BulkDeleter(storage, context.session()).empty(name);
            deleteEmpty(context, name);
        }
        return context.done("Bucket " + name + " deleted.", "buckets");
    }

    private void deleteEmpty(PageContext context, String name) {
        storage.call(s3 -> s3.deleteBucket(
                bucket -> bucket.bucket(name).overrideConfiguration(UserStorage.as(context.session()))));
    }
}
