package dev.kelpfs.console.bucket;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.RecoveryStatus;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreJob.Phase;
import dev.kelpfs.wire.kelp.RestoreRequest;
import dev.kelpfs.wire.kelp.RestoreStep.Action;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;

/**
 * Deleted objects, restores and snapshots. Any user can remove the delete markers of a versioned bucket with their own
 * key. Everything else bypasses S3's permissions, and needs a permission on the cluster.
 */
public final class RecoveryPages {
    private static final int ROWS = 200;
    private static final Duration WAIT = Duration.ofSeconds(10);

    private final UserStorage storage;
    private final Admin admin;
    private final EntryPath buckets;

    public RecoveryPages(UserStorage storage, Admin admin, EntryPath buckets) {
        this.storage = storage;
        this.admin = admin;
        this.buckets = buckets;
    }

    public List<Page> all() {
        return List.of(
                Page.of("recovery", "Recovery", Permission.RESTORE, this::overview),
                Page.of("deleted", "", this::deleted),
                Page.of("marker-delete", "", this::removeMarker),
                Page.of("restore", "", Permission.RESTORE, this::restore),
                Page.of("snapshot-create", "", Permission.RESTORE, this::createSnapshot),
                Page.of("snapshot-delete", "", Permission.PURGE, this::deleteSnapshot));
    }

    private Response overview(PageContext context) throws IOException {
        RecoveryStatus status = RecoveryClient.of(admin).statusWithSnapshotBytes();
        List<Html> windows = status.getState().getRulesList().stream()
                .map(rule -> Html.of(
                        "<tr><th scope=\"row\">{}<td>{}",
                        rule.getPath(),
                        rule.getWindowSeconds() == 0
                                ? "Off"
                                : Amounts.span(Duration.ofSeconds(rule.getWindowSeconds()))))
                .toList();
        List<Html> held = status.getHeldList().stream()
                .map(usage -> Html.of(
                        "<tr><th scope=\"row\">{}<td class=\"number\">{}",
                        usage.getBucket().isEmpty()
                                ? "Outside buckets"
                                : Html.of(
                                        "<a href=\"{}\">{}</a>",
                                        PageLinks.to("deleted", "bucket", usage.getBucket()),
                                        usage.getBucket()),
                        Amounts.size(usage.getBytes())))
                .toList();
        List<Html> snapshots = status.getState().getSnapshotsList().stream()
                .map(snapshot -> row(context, snapshot, status.getSnapshotBytesOrDefault(snapshot.getId(), 0)))
                .toList();
        return context.show(
                "Recovery",
                "fs.retention",
                Html.of(
                        """
                <section><h2>Retention windows</h2>{}</section>
                <section><h2>Held data</h2>{}</section>
                <section><h2>Snapshots</h2>{}
                <form method="post" action="snapshot-create" class="line">
                <label>Directory <input name="path" required placeholder="{}/photos" spellcheck="false"></label>
                <label>Name <input name="name" required spellcheck="false"></label><button>Create snapshot</button></form></section>
                """,
                        Table.of(
                                "Retention windows",
                                List.of("Path", "Window"),
                                windows,
                                "Deleted data is not kept. Set a window with fs.retention -window=24h."),
                        Table.of("Held data", List.of("Bucket", "#Size"), held, "No deleted data is held."),
                        Table.of(
                                "Snapshots",
                                List.of("Snapshot", "Created", "#Held only here", "-Actions"),
                                snapshots,
                                "No snapshots."),
                        buckets));
    }

    private Html row(PageContext context, DirectorySnapshot snapshot, long bytes) {
        EntryPath shown = EntryPath.parse(snapshot.getPath())
                .child(SnapshotPaths.DIRECTORY)
                .child(snapshot.getName());
        Object name = shown;
        if (shown.isBelow(buckets)) {
            EntryPath bucket = shown.stepsFrom(buckets).getFirst();
            String prefix = shown.toString().substring(bucket.toString().length() + 1) + "/";
            name = Html.of(
                    "<a href=\"{}\">{}</a>", PageLinks.to("objects", "bucket", bucket.name(), "prefix", prefix), shown);
        }
        return Html.of(
                "<tr><th scope=\"row\">{}<td>{}<td class=\"number\">{}<td><a href=\"{}\">Preview restore</a>{}",
                name,
                Amounts.time(Instant.ofEpochSecond(snapshot.getCreatedEpochSeconds())),
                Amounts.size(bytes),
                PageLinks.to("restore", "path", snapshot.getPath(), "snapshot", snapshot.getName()),
                Html.of("""
                        <form method="post" action="snapshot-delete">{}<button class="danger" data-confirm="Delete this snapshot permanently?">Delete</button></form>""", hidden("path", snapshot.getPath(), "name", snapshot.getName()))
                        .when(context.session().may(Permission.PURGE)));
    }

    private Response deleted(PageContext context) throws IOException {
        String bucket = context.requiredParameter("bucket");
        String prefix = context.parameter("prefix");
        String folder = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        String path = EntryPath.parse(buckets.child(bucket) + "/" + folder).toString();
        boolean mayRestore = context.session().may(Permission.RESTORE);
        Html markers = markers(context, bucket, folder, mayRestore);
        Html held = mayRestore
                ? held(path, context.parameter("since"))
                : Html.of("<p class=\"muted\">An administrator can restore objects that were deleted permanently.</p>");
        return context.show(
                "Deleted objects",
                PageContext.command("fs.deleted ", path),
                Html.of("{}{}{}", ObjectList.path(bucket, folder), markers, held));
    }

    /** Lists the objects whose latest version is a delete marker, among the first versions of a folder. */
    private Html markers(PageContext context, String bucket, String folder, boolean isOptional) {
        ListObjectVersionsResponse page;
        try {
            page = storage.call(s3 -> s3.listObjectVersions(builder -> {
                builder.bucket(bucket).prefix(folder).overrideConfiguration(UserStorage.as(context.session()));
                if (!context.parameter("next").isEmpty()) builder.keyMarker(context.parameter("next"));
            }));
        } catch (HttpException e) {
            // The bucket itself may have been deleted.
            if (isOptional) return Html.NONE;
            throw e;
        }
        List<Html> rows = page.deleteMarkers().stream()
                .filter(DeleteMarkerEntry::isLatest)
                .map(marker -> Html.of(
                        "<tr><th scope=\"row\">{}<td>{}<td><form method=\"post\" action=\"marker-delete\">{}<button>Restore</button></form>",
                        marker.key(),
                        Amounts.time(marker.lastModified()),
                        hidden("bucket", bucket, "key", marker.key(), "version", marker.versionId())))
                .toList();
        boolean hasMore = Boolean.TRUE.equals(page.isTruncated())
                && page.versions().stream()
                        .anyMatch(version -> !version.versionId().equals("null"));
        return Html.of(
                        "<section><h2>Hidden by a delete marker</h2>{}{}</section>",
                        Table.of("Delete markers", List.of("Key", "Deleted", "-Restore"), rows, "None on this page."),
                        hasMore
                                ? Table.more(
                                        PageLinks.to(
                                                "deleted",
                                                "bucket",
                                                bucket,
                                                "prefix",
                                                folder,
                                                "next",
                                                page.nextKeyMarker()),
                                        "Next page")
                                : Html.NONE)
                .when(hasMore || !rows.isEmpty());
    }

    private Response removeMarker(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String key = PageLinks.key(context.required("key"));
        String version = PageLinks.key(context.required("version"));
        context.audit("delete marker of " + key + " removed in bucket " + bucket);
        storage.call(s3 -> s3.deleteObject(builder -> builder.bucket(bucket)
                .key(key)
                .versionId(version)
                .overrideConfiguration(UserStorage.as(context.session()))));
        return context.done(
                "Delete marker removed.",
                PageLinks.to("objects", "bucket", bucket, "prefix", key.substring(0, key.lastIndexOf('/') + 1)));
    }

    private Html held(String path, String since) throws IOException {
        if (RecoveryClient.of(admin).statusIfSupported().getState().getRulesCount() == 0)
            return Html.of(
                    "<p class=\"empty\">Deleted data is not kept. Set a window with fs.retention -window=24h.</p>");
        RestoreRequest request = RestoreRequest.newBuilder()
                .setPath(path)
                .setDeletedSinceNanos(since.isEmpty() ? 0 : nanos(since))
                .build();
        return Html.of("""
                <section><h2>Deleted within the retention window</h2>{}</section>
                <section><h2>Restore to a time</h2><form method="get" action="restore" class="line"><input type="hidden" name="path" value="{}">
                <label>Time (UTC) <input type="datetime-local" step="1" name="at" required></label>{}<button>Preview</button></form></section>
                """, plan(request, hidden("path", path, "since", since)), path, options(request));
    }

    private Response restore(PageContext context) throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        for (String name : List.of("path", "at", "since", "snapshot", "overwrite", "removeNewer"))
            values.put(name, context.isChange() ? PageLinks.key(context.field(name)) : context.parameter(name));
        RestoreRequest request = request(name -> values.getOrDefault(name, ""));
        if (context.isChange()) return apply(context, request);
        Html fields = Html.join(values.entrySet().stream().map(value -> hidden(value.getKey(), value.getValue())));
        return context.show(
                "Restore " + request.getPath(),
                "",
                Html.of(
                        """
                <form method="get" action="restore" class="line"><input type="hidden" name="path" value="{}"><input type="hidden" name="at" value="{}">
                <input type="hidden" name="snapshot" value="{}">{}<button>Update preview</button></form>{}
                """,
                        request.getPath(),
                        context.parameter("at"),
                        request.getSnapshot(),
                        options(request),
                        plan(request, fields)));
    }

    private static RestoreRequest request(UnaryOperator<String> value) {
        RestoreRequest.Builder request = RestoreRequest.newBuilder()
                .setPath(EntryPath.parse(value.apply("path")).toString())
                .setOverwrite(!value.apply("overwrite").isEmpty())
                .setRemoveNewer(!value.apply("removeNewer").isEmpty());
        if (!value.apply("snapshot").isEmpty())
            return request.setSnapshot(value.apply("snapshot")).build();
        if (!value.apply("at").isEmpty())
            return request.setAtNanos(nanos(value.apply("at"))).build();
        // The list has shown which files are lost.
        return request.setSkipLost(true)
                .setDeletedSinceNanos(value.apply("since").isEmpty() ? 0 : nanos(value.apply("since")))
                .build();
    }

    private static Html options(RestoreRequest request) {
        return Html.of(
                """
                <label><input type="checkbox" name="overwrite"{}> Replace newer files</label>
                <label><input type="checkbox" name="removeNewer"{}> Remove files created since</label>
                """,
                new Html(" checked").when(request.getOverwrite()),
                new Html(" checked").when(request.getRemoveNewer()));
    }

    /** Renders the first steps of a restore, and the button that runs all of them. */
    private Html plan(RestoreRequest request, Html fields) throws IOException {
        List<Html> rows = new ArrayList<>();
        long[] count = new long[1];
        RecoveryClient.of(admin).plan(request, step -> {
            if (count[0]++ >= ROWS) return;
            rows.add(Html.of(
                    "<tr><th scope=\"row\">{}<td class=\"number\">{}<td>{}<td>{}",
                    step.getPath() + (step.getIsDirectory() ? "/" : ""),
                    Amounts.size(step.getBytes()),
                    step.getChangedNanos() == 0 ? "" : Amounts.time(Instant.ofEpochSecond(0, step.getChangedNanos())),
                    request.hasDeletedSinceNanos() && step.getAction() == Action.CREATE
                            ? Html.of(
                                    "<form method=\"post\" action=\"restore\">{}<button>Restore</button></form>",
                                    hidden(
                                            "path",
                                            step.getPath(),
                                            "since",
                                            request.getDeletedSinceNanos() == 0
                                                    ? ""
                                                    : Instant.ofEpochSecond(0, request.getDeletedSinceNanos())
                                                            .toString()))
                            : label(step.getAction())));
        });
        return Table.of("Changes", List.of("Path", "#Size", "Changed", "Action"), rows, "Nothing to restore.")
                .plus(Html.of(
                                "<form method=\"post\" action=\"restore\">{}<p><button class=\"primary\">Restore all</button> {}</p></form>",
                                fields,
                                Amounts.count(count[0], "item"))
                        .when(count[0] > 0));
    }

    private static String label(Action action) {
        return switch (action) {
            case CREATE -> "Restore";
            case OVERWRITE -> "Replace";
            case REMOVE -> "Remove";
            case LOST -> "Data is gone";
            default -> "Keep the newer file";
        };
    }

    private Response apply(PageContext context, RestoreRequest request) throws IOException {
        context.audit("restore of " + request.getPath()
                + (request.hasSnapshot()
                        ? " from snapshot " + request.getSnapshot()
                        : request.hasAtNanos()
                                ? " to " + Instant.ofEpochSecond(0, request.getAtNanos())
                                : " after its deletion"));
        RecoveryClient recovery = RecoveryClient.of(admin);
        RestoreJob job;
        try {
            job = recovery.await(recovery.start(request), ProgressMeter.NONE, WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the console is shutting down; the restore continues");
        }
        if (job.getPhase() == Phase.FAILED || job.getRejected() > 0)
            throw new HttpException(409, RecoveryClient.describe(job));
        return context.done(
                RecoveryClient.describe(job)
                        + (job.getPhase() == Phase.DONE ? "." : "; it continues in the background."),
                "recovery");
    }

    private Response createSnapshot(PageContext context) throws IOException {
        context.audit("snapshot " + context.required("name") + " of " + context.required("path") + " created");
        RecoveryClient.of(admin).createSnapshot(context.required("path"), context.required("name"));
        return context.done("Snapshot created.", "recovery");
    }

    private Response deleteSnapshot(PageContext context) throws IOException {
        String path = PageLinks.key(context.required("path"));
        String name = PageLinks.key(context.required("name"));
        context.audit("snapshot " + name + " of " + path + " deleted");
        RecoveryClient.of(admin).deleteSnapshot(path, name);
        return context.done("Snapshot deleted.", "recovery");
    }

    /** Renders hidden fields from alternating names and values, which {@link PageLinks#key} decodes. */
    private static Html hidden(String... values) {
        return Html.join(IntStream.range(0, values.length / 2)
                .mapToObj(i -> Html.of(
                        "<input type=\"hidden\" name=\"{}\" value=\"{}\">",
                        values[2 * i],
                        PageLinks.field(values[2 * i + 1]))));
    }

    private static long nanos(String time) {
        try {
            return EpochNanos.of(
                    time.endsWith("Z")
                            ? Instant.parse(time)
                            : LocalDateTime.parse(time).toInstant(ZoneOffset.UTC));
        } catch (DateTimeException | ArithmeticException e) {
            throw new HttpException(400, "expected a time such as 2026-01-31T09:00:00, got \"" + time + "\"");
        }
    }
}
