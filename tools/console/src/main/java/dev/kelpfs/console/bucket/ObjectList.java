package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Object browser that shows keys as folders and files, one prefix at a time. */
public final class ObjectList {
    /** S3 lists only in ascending order of names, so any other order needs the whole folder in memory. */
    public static final int MAX_SORTED = 5000;

    /** Rows per page; more would slow browsers down. */
    private static final int ROWS = 200;

    private static final int MAX_KEYS = 1000;

    private final UserStorage storage;
    private final BucketPermissions permissions;
    private final ObjectCounts counts;

    /** A column that the rows can be sorted by. Folders always come first. */
    public enum Column {
        NAME("Name"),
        SIZE("Size"),
        MODIFIED("Last modified");

        private final String title;

        Column(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }

        private Comparator<Row> order() {
            return switch (this) {
                case NAME -> Comparator.comparing(Row::key);
                case SIZE -> Comparator.comparingLong(Row::bytes);
                case MODIFIED -> Comparator.comparing(Row::modified);
            };
        }
    }

    /** An object, or a folder, which has neither size nor time. */
    public record Row(String key, boolean isFolder, long bytes, Instant modified) {}

    /** A sort order, written in URLs as {@code size} or {@code -size}. */
    public record Order(Column column, boolean isDescending) {
        private static final Order AS_LISTED = new Order(Column.NAME, false);

        private static Order parse(String text) {
            return Stream.of(Column.values())
                    .flatMap(column -> Stream.of(new Order(column, false), new Order(column, true)))
                    .filter(order -> order.toString().equals(text))
                    .findFirst()
                    .orElse(AS_LISTED);
        }

        @Override
        public String toString() {
            return (isDescending ? "-" : "") + column.name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One page of a folder.
     *
     * @param prefix the folder, possibly followed by the start of a name
     * @param tallies the recursive counts of the prefix and of its folders, as far as they are known
     * @param deletedSince the time of a deletion that can be undone; empty if there was none
     */
    public record Listing(
            String bucket,
            String prefix,
            List<Row> rows,
            Order order,
            boolean isPartlySorted,
            String nextLink,
            Map<String, Tally> tallies,
            String deletedSince,
            boolean mayWrite,
            boolean mayDelete) {
        public String folder() {
            return ObjectList.folder(prefix);
        }

        public Optional<Tally> tally(String of) {
            return Optional.ofNullable(tallies.get(of));
        }

        /** Returns the value of {@code aria-sort}, or empty if the rows are sorted by another column. */
        public Optional<String> direction(Column column) {
            return column == order.column
                    ? Optional.of(order.isDescending ? "descending" : "ascending")
                    : Optional.empty();
        }

        public String sortedBy(Column column) {
            boolean isDescending = column == order.column ? !order.isDescending : column != Column.NAME;
            return PageLinks.to(
                    "objects", "bucket", bucket, "prefix", prefix, "sort", new Order(column, isDescending).toString());
        }
    }

    /** Rows, and the value of the parameter {@code next} for the following ones; empty if there are none. */
    private record Slice(List<Row> rows, String next, boolean isPartlySorted) {}

    public ObjectList(UserStorage storage, BucketPermissions permissions, ObjectCounts counts) {
        this.storage = storage;
        this.permissions = permissions;
        this.counts = counts;
    }

    public List<Page> all() {
        return List.of(Page.of("objects", this::show), Page.of("folder-create", this::createFolder));
    }

    private Response show(PageContext context) {
        String bucket = context.requiredParameter("bucket");
        String prefix = context.parameter("prefix");
        Order order = Order.parse(context.parameter("sort"));
        Slice slice =
                order.equals(Order.AS_LISTED) ? list(context, context.parameter("next"), ROWS) : sorted(context, order);
        Map<String, Tally> tallies = new HashMap<>();
        counts.recent(
                        context.session(),
                        Stream.concat(
                                        Stream.of(prefix),
                                        slice.rows.stream()
                                                .filter(Row::isFolder)
                                                .map(Row::key))
                                .map(folder -> new ObjectCounts.Prefix(bucket, folder))
                                .toList())
                .forEach((where, tally) -> tallies.put(where.prefix(), tally));
        Listing listing = new Listing(
                bucket,
                prefix,
                slice.rows,
                order,
                slice.isPartlySorted,
                slice.next.isEmpty()
                        ? ""
                        : PageLinks.to(
                                "objects",
                                "bucket",
                                bucket,
                                "prefix",
                                prefix,
                                "sort",
                                order.toString(),
                                "next",
                                slice.next),
                tallies,
                context.parameter("deleted"),
                permissions.may(context, "s3:PutObject", bucket, prefix + "x"),
                permissions.may(context, "s3:DeleteObject", bucket, prefix + "x"));
        return context.show(
                title(bucket, prefix),
                PageContext.command("fs.ls -l ", "/buckets/" + bucket + "/" + prefix),
                TEMPLATES.bucketObjects(listing));
    }

    private Slice list(PageContext context, String token, int maxKeys) {
        String prefix = context.parameter("prefix");
        ListObjectsV2Response page = storage.call(s3 -> s3.listObjectsV2(of -> of.bucket(context.parameter("bucket"))
                .prefix(prefix)
                .delimiter("/")
                .maxKeys(maxKeys)
                .continuationToken(token.isEmpty() ? null : token)
                .overrideConfiguration(UserStorage.as(context.session()))));
        List<Row> rows = new ArrayList<>();
        for (CommonPrefix folder : page.commonPrefixes()) rows.add(new Row(folder.prefix(), true, 0, Instant.EPOCH));
        for (S3Object object : page.contents()) {
            // Skip the folder's own marker object.
            if (!object.key().equals(folder(prefix)))
                rows.add(new Row(object.key(), false, object.size(), object.lastModified()));
        }
        return new Slice(rows, Objects.requireNonNullElse(page.nextContinuationToken(), ""), false);
    }

    private Slice sorted(PageContext context, Order order) {
        List<Row> all = new ArrayList<>();
        String token = "";
        for (int listed = 0; listed < MAX_SORTED && (listed == 0 || !token.isEmpty()); listed += MAX_KEYS) {
            Slice slice = list(context, token, MAX_KEYS);
            all.addAll(slice.rows);
            token = slice.next;
        }
        all.sort(Comparator.comparing((Row row) -> !row.isFolder)
                .thenComparing(order.isDescending ? order.column.order().reversed() : order.column.order()));
        int from = context.parameter("next").matches("[0-9]{1,4}") ? Integer.parseInt(context.parameter("next")) : 0;
        return new Slice(
                all.stream().skip(from).limit(ROWS).toList(),
                from + ROWS < all.size() ? String.valueOf(from + ROWS) : "",
                !token.isEmpty());
    }

    private Response createFolder(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String name = context.required("name").replaceFirst("/$", "");
        if (Stream.of(name.split("/", -1)).anyMatch(List.of("", ".", "..")::contains))
            throw new HttpException(400, "expected a folder name such as photos or photos/2026, got \"" + name + "\"");
        String folder = PageLinks.key(context.field("prefix")) + name + "/";
        context.audit("folder " + folder + " created in bucket " + bucket);
        storage.call(s3 -> s3.putObject(
                of -> of.bucket(bucket).key(folder).overrideConfiguration(UserStorage.as(context.session())),
                RequestBody.empty()));
        return context.done(
                "Folder " + name + " created.", PageLinks.to("objects", "bucket", bucket, "prefix", folder));
    }

    /** Returns alternating texts and links for the bucket list, the bucket and each parent folder of a key. */
    public static String[] breadcrumb(String bucket, String key) {
        List<String> links =
                new ArrayList<>(List.of("Buckets", "buckets", bucket, PageLinks.to("objects", "bucket", bucket)));
        for (int slash = key.indexOf('/'); slash >= 0; slash = key.indexOf('/', slash + 1)) {
            String folder = key.substring(0, slash + 1);
            links.addAll(List.of(name(folder), PageLinks.to("objects", "bucket", bucket, "prefix", folder)));
        }
        return links.toArray(String[]::new);
    }

    /** Returns a key up to and including its last slash. */
    public static String folder(String key) {
        return key.substring(0, key.lastIndexOf('/') + 1);
    }

    static String title(String bucket, String prefix) {
        return folder(prefix).isEmpty() ? bucket : name(folder(prefix));
    }

    /** Returns the last segment of a key or folder. */
    static String name(String key) {
        String bare = key.endsWith("/") ? key.substring(0, key.length() - 1) : key;
        return bare.substring(bare.lastIndexOf('/') + 1);
    }
}
