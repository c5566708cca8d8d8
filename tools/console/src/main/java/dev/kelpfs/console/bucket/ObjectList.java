package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Object browser that shows keys as folders and files, one prefix at a time. */
public final class ObjectList {
    /** Rows per page; more would slow browsers down. */
    private static final int ROWS = 200;

    /** How far the filer's clock may be behind the console's for an undo to find the deletion. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(2);

    private final UserStorage storage;
    private final BucketPermissions permissions;

    public ObjectList(UserStorage storage, BucketPermissions permissions) {
        this.storage = storage;
        this.permissions = permissions;
    }

    public List<Page> all() {
        return List.of(Page.of("objects", "", this::list), Page.of("objects-delete", "", this::delete));
    }

    private Response list(PageContext context) {
        String bucket = context.requiredParameter("bucket");
        String prefix = context.parameter("prefix");
        ListObjectsV2Response page = storage.call(s3 -> s3.listObjectsV2(builder -> {
            builder.bucket(bucket)
                    .prefix(prefix)
                    .delimiter("/")
                    .maxKeys(ROWS)
                    .overrideConfiguration(UserStorage.as(context.session()));
            if (!context.parameter("next").isEmpty()) builder.continuationToken(context.parameter("next"));
        }));
        boolean mayWrite = permissions.may(context, "s3:PutObject", bucket, prefix + "x");
        boolean mayDelete = permissions.may(context, "s3:DeleteObject", bucket, prefix + "x");
        List<Html> rows = new ArrayList<>();
        for (CommonPrefix folder : page.commonPrefixes()) {
            String name = folder.prefix().substring(prefix.length());
            rows.add(Html.of(
                    """
                    <tr><td><input type="checkbox" name="folder" value="{}" aria-label="Select {}"><th scope="row">
                    <a class="folder" href="{}">{}</a><td class="number">–<td>""",
                    PageLinks.field(folder.prefix()),
                    name,
                    PageLinks.to("objects", "bucket", bucket, "prefix", folder.prefix()),
                    name));
        }
        for (S3Object object : page.contents()) {
            // Skip the folder's own marker object.
            if (!object.key().equals(prefix))
                rows.add(row(bucket, object, object.key().substring(prefix.length())));
        }
        String title = prefix.isEmpty() ? bucket : name(prefix);
        return context.show(
                title,
                PageContext.command("fs.ls -l ", "/buckets/" + bucket + "/" + prefix),
                Html.of(
                        """
                {}
                <p><a href="{}">Bucket settings</a> · <a href="{}">{}</a></p>
                <form method="get" action="objects" class="line"><input type="hidden" name="bucket" value="{}">
                <input type="search" name="prefix" value="{}" aria-label="Find objects by prefix"
                placeholder="Find objects by prefix">
                <button>Search</button></form>
                {}{}{}
                """,
                        path(bucket, prefix),
                        PageLinks.to("bucket", "name", bucket),
                        PageLinks.to(
                                "deleted", "bucket", bucket, "prefix", prefix, "since", context.parameter("deleted")),
                        context.parameter("deleted").isEmpty() ? "Show deleted objects" : "Undo the deletion",
                        bucket,
                        prefix,
                        mayWrite ? uploads(bucket, prefix) : Html.NONE,
                        table(bucket, prefix, rows, mayDelete),
                        !Boolean.TRUE.equals(page.isTruncated())
                                ? Html.NONE
                                : Table.more(
                                        PageLinks.to(
                                                "objects",
                                                "bucket",
                                                bucket,
                                                "prefix",
                                                prefix,
                                                "next",
                                                page.nextContinuationToken()),
                                        "Next page")));
    }

    /** Renders the upload area, which stays hidden until the script reveals it. */
    private static Html uploads(String bucket, String prefix) {
        return Html.of("""
                <section class="drop" data-upload="{}" data-prefix="{}" hidden>
                <p><strong>Drag and drop files or folders here</strong>, or
                <label class="button">Upload files<input type="file" multiple class="visually-hidden"></label>
                <label class="button">Upload folder<input type="file" webkitdirectory class="visually-hidden"></label></p>
                <ul class="uploads" aria-live="polite"></ul></section>
                """, bucket, prefix);
    }

    private static Html table(String bucket, String prefix, List<Html> rows, boolean mayDelete) {
        if (rows.isEmpty()) return Html.of("<p class=\"empty\">No objects.</p>");
        return Html.of(
                """
                <form method="post" action="objects-delete"><input type="hidden" name="bucket" value="{}"><input type="hidden"
                name="prefix" value="{}">
                <div class="table-scroll"><table class="files">
                <thead><tr><th><span class="visually-hidden">Select</span><th scope="col">Name<th scope="col" class="number">Size<th
                scope="col">Last modified</thead>
                <tbody>{}</tbody></table></div>
                {}</form>
                """,
                bucket,
                PageLinks.field(prefix),
                Html.join(rows),
                Html.of("""
                <p><button class="danger" data-confirm="Delete the selected items, including all folder contents?">Delete
                selected</button></p>""").when(mayDelete));
    }

    private static Html row(String bucket, S3Object object, String name) {
        return Html.of(
                """
                <tr><td><input type="checkbox" name="key" value="{}" aria-label="Select {}"><th scope="row">
                <a class="file" href="{}">{}</a><td class="number">{}<td>{}""",
                PageLinks.field(object.key()),
                name,
                PageLinks.to("object", "bucket", bucket, "key", object.key()),
                name,
                Amounts.size(object.size()),
                Amounts.time(object.lastModified()));
    }

    /** Renders breadcrumb links to the bucket and each parent folder. */
    static Html path(String bucket, String key) {
        StringBuilder links = new StringBuilder();
        for (int slash = key.indexOf('/'); slash >= 0; slash = key.indexOf('/', slash + 1)) {
            String folder = key.substring(0, slash + 1);
            links.append(Html.of(
                    "<li><a href=\"{}\">{}</a>",
                    PageLinks.to("objects", "bucket", bucket, "prefix", folder),
                    name(folder)));
        }
        return Html.of("""
                <nav class="path" aria-label="Breadcrumb"><ol><li><a href="buckets">Buckets</a><li><a href="{}">{}</a>{}</ol></nav>""", PageLinks.to("objects", "bucket", bucket), bucket, new Html(links.toString()));
    }

    /** Returns the last segment of a key or folder. */
    static String name(String key) {
        String bare = key.endsWith("/") ? key.substring(0, key.length() - 1) : key;
        return bare.substring(bare.lastIndexOf('/') + 1);
    }

    private Response delete(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        List<String> keys = context.fields("key").stream().map(PageLinks::key).toList();
        List<String> folders =
                context.fields("folder").stream().map(PageLinks::key).toList();
        // Without the slash, "a" would also delete "ab", and an empty prefix would delete everything.
        for (String folder : folders)
            if (!folder.endsWith("/"))
                throw new HttpException(400, "folder must end with a slash, got \"" + folder + "\"");
        String back = PageLinks.to("objects", "bucket", bucket, "prefix", PageLinks.key(context.field("prefix")));
        if (keys.isEmpty() && folders.isEmpty()) return context.done("No items selected.", back);
        context.audit(Amounts.count(keys.size(), "object") + " and " + Amounts.count(folders.size(), "folder")
                + " deleted from bucket " + bucket + ": "
                + String.join(
                        ", ", Stream.concat(keys.stream(), folders.stream()).toList()));
        BulkDeleter deleter = new BulkDeleter(storage, context.session());
        if (!keys.isEmpty())
            deleter.delete(
                    bucket,
                    keys.stream()
                            .map(key -> ObjectIdentifier.builder().key(key).build())
                            .toList());
        for (String folder : folders) deleter.deletePrefix(bucket, folder);
        return context.done(
                Amounts.count(keys.size() + (long) folders.size(), "item") + " deleted.",
                back + "&deleted=" + context.now().minus(MAX_CLOCK_SKEW));
    }
}
