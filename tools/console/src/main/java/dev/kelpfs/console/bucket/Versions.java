package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Status;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import gg.jte.Content;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;

/** Lists the versions and delete markers of a folder or of one object, and deletes single ones. */
public final class Versions {
    private static final int ROWS = 200;

    private final UserStorage storage;
    private final BucketPermissions permissions;

    /** A version or a delete marker. */
    public record Row(String key, String id, boolean isMarker, boolean isLatest, long bytes, Instant modified) {
        public Status status() {
            if (isMarker) return isLatest ? Status.warning("Deleted") : Status.neutral("Delete marker");
            return isLatest ? Status.good("Current version") : Status.neutral("Previous version");
        }
    }

    /** The actions that the user is offered. */
    public record Allowed(boolean restore, boolean delete) {}

    public Versions(UserStorage storage, BucketPermissions permissions) {
        this.storage = storage;
        this.permissions = permissions;
    }

    public List<Page> all() {
        return List.of(Page.of("versions", this::show), Page.of("version-delete", this::delete));
    }

    /** Returns the entries of a listing, by key and then newest first. */
    static List<Row> rows(ListObjectVersionsResponse page) {
        return Stream.concat(
                        page.versions().stream()
                                .map(each -> new Row(
                                        each.key(),
                                        each.versionId(),
                                        false,
                                        each.isLatest(),
                                        each.size(),
                                        each.lastModified())),
                        page.deleteMarkers().stream()
                                .map(each -> new Row(
                                        each.key(), each.versionId(), true, each.isLatest(), 0, each.lastModified())))
                .sorted(Comparator.comparing(Row::key)
                        .thenComparing(row -> !row.isLatest)
                        .thenComparing(Row::modified, Comparator.reverseOrder()))
                .toList();
    }

    private ListObjectVersionsResponse list(PageContext context, String bucket, String prefix) {
        return storage.call(s3 -> s3.listObjectVersions(of -> {
            of.bucket(bucket)
                    .prefix(prefix)
                    .delimiter("/")
                    .maxKeys(ROWS)
                    .overrideConfiguration(UserStorage.as(context.session()));
            if (!context.parameter("nextKey").isEmpty()) of.keyMarker(context.parameter("nextKey"));
            if (!context.parameter("nextVersion").isEmpty()) of.versionIdMarker(context.parameter("nextVersion"));
        }));
    }

    private Content table(PageContext context, String bucket, String prefix, List<String> folders, List<Row> rows) {
        return TEMPLATES.bucketVersionTable(
                bucket,
                ObjectList.folder(prefix),
                folders,
                rows,
                new Allowed(
                        permissions.may(context, "s3:PutObject", bucket, prefix + "x"),
                        permissions.may(context, "s3:DeleteObjectVersion", bucket, prefix + "x")));
    }

    private Response show(PageContext context) {
        String bucket = context.requiredParameter("bucket");
        String prefix = context.parameter("prefix");
        ListObjectVersionsResponse page = list(context, bucket, prefix);
        String next = Boolean.TRUE.equals(page.isTruncated())
                ? PageLinks.to(
                        "versions",
                        "bucket",
                        bucket,
                        "prefix",
                        prefix,
                        "nextKey",
                        page.nextKeyMarker(),
                        "nextVersion",
                        Objects.requireNonNullElse(page.nextVersionIdMarker(), ""))
                : "";
        Content table = table(
                context,
                bucket,
                prefix,
                page.commonPrefixes().stream().map(CommonPrefix::prefix).toList(),
                rows(page).stream().filter(row -> !row.key.endsWith("/")).toList());
        return context.show(
                ObjectList.title(bucket, prefix), "", TEMPLATES.bucketVersions(bucket, prefix, table, next));
    }

    /** Renders one object's table; empty if there is only one version or the user may not list versions. */
    Optional<Content> of(PageContext context, String bucket, String key) {
        try {
            List<Row> rows = rows(list(context, bucket, key)).stream()
                    .filter(row -> row.key.equals(key))
                    .toList();
            return rows.size() < 2 ? Optional.empty() : Optional.of(table(context, bucket, key, List.of(), rows));
        } catch (HttpException e) {
            return Optional.empty();
        }
    }

    private Response delete(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String key = PageLinks.key(context.required("key"));
        String version = context.required("version");
        context.audit("version " + version + " of " + key + " deleted from bucket " + bucket);
        boolean wasMarker = Boolean.TRUE.equals(storage.call(s3 -> s3.deleteObject(of -> of.bucket(bucket)
                        .key(key)
                        .versionId(version)
                        .overrideConfiguration(UserStorage.as(context.session()))))
                .deleteMarker());
        return context.done(
                wasMarker ? "Delete marker removed." : "Version deleted.",
                PageLinks.to("versions", "bucket", bucket, "prefix", ObjectList.folder(key)));
    }
}
