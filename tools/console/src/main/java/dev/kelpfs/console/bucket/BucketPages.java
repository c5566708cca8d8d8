package dev.kelpfs.console.bucket;

import dev.kelpfs.console.html.Amounts;
import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.html.Table;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Visit;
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
    private static final int PAGE = 200;

    private final UserStorage storage;
    private final BucketFigures figures;
    private final BucketRights rights;

    /** Bucket statistics that are not available through the S3 API. */
    public interface BucketFigures {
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

    public BucketPages(UserStorage storage, BucketFigures figures, BucketRights rights) {
        this.storage = storage;
        this.figures = figures;
        this.rights = rights;
    }

    public List<Page> all() {
        return List.of(Page.of("buckets", "Buckets", this::list), Page.of("bucket-create", "", this::create),
                Page.of("bucket-delete", "", this::delete));
    }

    private Response list(Visit visit) throws IOException {
        String from = visit.parameter("from");
        ListBucketsResponse page = storage.ask(s3 -> s3.listBuckets(some -> some.maxBuckets(PAGE)
                .continuationToken(from.isEmpty() ? null : from).overrideConfiguration(UserStorage.as(visit.session()))));
        String next = Optional.ofNullable(page.continuationToken()).orElse("");
        List<Html> rows = new ArrayList<>();
        Map<String, Entry> entries = page.buckets().isEmpty() ? Map.of()
                : figures.entries(page.buckets().getFirst().name(), page.buckets().getLast().name());
        for (Bucket bucket : page.buckets()) rows.add(row(visit, bucket, entries.getOrDefault(bucket.name(), Entry.getDefaultInstance())));
        boolean mayCreate = visit.session().mayAnywhere("s3:CreateBucket");
        return visit.show("Buckets", "s3.bucket.list", Html.of("{}{}{}", Html.of("""
                <form method="post" action="bucket-create" class="line">
                <input name="name" required minlength="3" maxlength="63" pattern="[a-z0-9][a-z0-9.\\-]+[a-z0-9]" placeholder="Bucket name"
                 aria-label="Bucket name" title="3 to 63 lowercase letters, numbers, periods and hyphens" spellcheck="false">
                <label class="check"><input type="checkbox" name="versions" value="on"> Enable versioning</label>
                <button class="main">Create bucket</button>
                </form>
                """).when(mayCreate), Table.of("Buckets", List.of("Name", "#Size", "Quota", "Created", "-Delete"), rows,
                        mayCreate ? "No buckets yet. Create one above." : "You do not have access to any buckets."),
                Table.more(PageLinks.to("buckets", "from", next), "Next page").when(!next.isEmpty())));
    }

    private Html row(Visit visit, Bucket bucket, Entry entry) {
        OptionalLong bytes = figures.bytes(bucket.name());
        OptionalLong quota = entry.getQuota() > 0 ? OptionalLong.of(entry.getQuota()) : OptionalLong.empty();
        return Html.of("""
                <tr><th scope="row"><a href="{}">{}</a><td class="number">{}<td>{}<td>{}<td>{}""",
                PageLinks.to("objects", "bucket", bucket.name()), bucket.name(),
                bytes.isPresent() ? Amounts.size(bytes.getAsLong()) : "–", quota(bytes, quota), Amounts.time(bucket.creationDate()),
                rights.may(visit, "s3:DeleteBucket", bucket.name(), "", () -> Optional.of(entry))
                        ? deletion(bucket.name(), bytes) : Html.NONE);
    }

    private static Html deletion(String bucket, OptionalLong bytes) {
        return Html.of("""
                <details class="menu danger"><summary>Delete</summary>
                <form method="post" action="bucket-delete" class="stack">
                <input type="hidden" name="name" value="{}">
                <p>Permanently deletes the bucket and its contents ({}). This action cannot be undone.</p>
                <label>Type the bucket name to confirm <input name="typed" required autocomplete="off" spellcheck="false"></label>
                <button class="danger">Delete {}</button></form></details>
                """, bucket, bytes.isPresent() ? Amounts.bytes(bytes.getAsLong()) : "all objects", bucket);
    }

    private static Html quota(OptionalLong bytes, OptionalLong quota) {
        if (quota.isEmpty()) return Html.of("<span class=\"quiet\">None</span>");
        long used = bytes.orElse(0);
        return Html.of("<meter min=\"0\" max=\"{}\" high=\"{}\" value=\"{}\" aria-label=\"{} of {} used\"></meter> {}", quota.getAsLong(),
                quota.getAsLong() / 10 * 9, used, Amounts.bytes(used), Amounts.bytes(quota.getAsLong()), Amounts.size(quota.getAsLong()));
    }

    private Response create(Visit visit) throws IOException {
        String name = visit.required("name");
        visit.changes("bucket " + name + " created");
        storage.ask(s3 -> s3.createBucket(bucket -> bucket.bucket(name).overrideConfiguration(UserStorage.as(visit.session()))));
        if (visit.field("versions").equals("on")) {
            storage.ask(s3 -> s3.putBucketVersioning(bucket -> bucket.bucket(name).overrideConfiguration(UserStorage.as(visit.session()))
                    .versioningConfiguration(versions -> versions.status(BucketVersioningStatus.ENABLED))));
        }
        return visit.done("Bucket " + name + " created. Drag and drop files or folders here to upload them.",
                PageLinks.to("objects", "bucket", name));
    }

    private boolean hasLocks(Visit visit, String bucket) {
        return storage.ask(s3 -> {
            try {
                return s3.getObjectLockConfiguration(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(visit.session())))
                        .objectLockConfiguration() != null;
            } catch (S3Exception none) {
                if (none.statusCode() == NOT_FOUND && !(none instanceof NoSuchBucketException)) return false;
                throw none;
            }
        });
    }

    private Response delete(Visit visit) throws IOException {
        String name = visit.required("name");
        if (!visit.required("typed").equals(name)) throw new HttpException(400, "the confirmation does not match the bucket name " + name + "; nothing was deleted");
        visit.changes("bucket " + name + " deleted");
        try {
            deleteEmpty(visit, name);
        } catch (HttpException refused) {
            // The gateway checks permissions before it checks for objects, so a user who may not delete the bucket
            // never empties it. With Object Lock, emptying could succeed only partially, so such a bucket is kept as
            // long as it has objects.
            if (refused.status() != CONFLICT || hasLocks(visit, name)) throw refused;
            new Emptying(storage, visit.session()).empty(name);
            deleteEmpty(visit, name);
        }
        return visit.done("Bucket " + name + " deleted.", "buckets");
    }

    private void deleteEmpty(Visit visit, String name) {
        storage.ask(s3 -> s3.deleteBucket(bucket -> bucket.bucket(name).overrideConfiguration(UserStorage.as(visit.session()))));
    }
}
