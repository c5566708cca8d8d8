package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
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
import dev.kelpfs.wire.kelp.RestoreStep;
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
import java.util.Optional;
import java.util.function.UnaryOperator;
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

    /**
     * A snapshot in the list.
     *
     * @param link the URL of its contents; empty if it is outside the buckets
     * @param bytes the data that only this snapshot holds
     */
    public record Snapshot(DirectorySnapshot snapshot, String shownPath, String link, long bytes) {}

    /**
     * The objects on one page of versions whose latest version is a delete marker.
     *
     * @param nextKey where the next page starts; empty if there is none
     */
    public record Markers(List<DeleteMarkerEntry> latest, String nextKey) {}

    /**
     * The first steps of a restore.
     *
     * @param count the number of all steps
     * @param fields the form fields that run all of them
     */
    public record Plan(RestoreRequest request, List<RestoreStep> steps, long count, Map<String, String> fields) {
        public String since() {
            return fields.getOrDefault("since", "");
        }
    }

    public RecoveryPages(UserStorage storage, Admin admin, EntryPath buckets) {
        this.storage = storage;
        this.admin = admin;
        this.buckets = buckets;
    }

    public List<Page> all() {
        return List.of(
                Page.of("recovery", Permission.RESTORE, this::overview),
                Page.of("deleted", this::deleted),
                Page.of("marker-delete", this::removeMarker),
                Page.of("restore", Permission.RESTORE, this::restore),
                Page.of("snapshot-create", Permission.RESTORE, this::createSnapshot),
                Page.of("snapshot-delete", Permission.PURGE, this::deleteSnapshot));
    }

    private Response overview(PageContext context) throws IOException {
        RecoveryStatus status = RecoveryClient.of(admin).statusWithSnapshotBytes();
        List<Snapshot> snapshots = status.getState().getSnapshotsList().stream()
                .map(snapshot -> row(snapshot, status.getSnapshotBytesOrDefault(snapshot.getId(), 0)))
                .toList();
        return context.show(
                "Recovery",
                "fs.retention",
                TEMPLATES.recoveryOverview(
                        status, snapshots, buckets.toString(), context.session().may(Permission.PURGE)));
    }

    private Snapshot row(DirectorySnapshot snapshot, long bytes) {
        EntryPath shown = EntryPath.parse(snapshot.getPath())
                .child(SnapshotPaths.DIRECTORY)
                .child(snapshot.getName());
        if (!shown.isBelow(buckets)) return new Snapshot(snapshot, shown.toString(), "", bytes);
        EntryPath bucket = shown.stepsFrom(buckets).getFirst();
        String prefix = shown.toString().substring(bucket.toString().length() + 1) + "/";
        return new Snapshot(
                snapshot, shown.toString(), PageLinks.to("objects", "bucket", bucket.name(), "prefix", prefix), bytes);
    }

    private Response deleted(PageContext context) throws IOException {
        String bucket = context.requiredParameter("bucket");
        String prefix = context.parameter("prefix");
        String folder = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        String path = EntryPath.parse(buckets.child(bucket) + "/" + folder).toString();
        boolean mayRestore = context.session().may(Permission.RESTORE);
        return context.show(
                ObjectList.title(bucket, folder),
                PageContext.command("fs.deleted ", path),
                TEMPLATES.recoveryDeleted(
                        bucket,
                        folder,
                        markers(context, bucket, folder, mayRestore),
                        mayRestore,
                        mayRestore ? held(path, context.parameter("since")) : Optional.empty()));
    }

    /** Lists the objects whose latest version is a delete marker, among the first versions of a folder. */
    private Markers markers(PageContext context, String bucket, String folder, boolean isOptional) {
        ListObjectVersionsResponse page;
        try {
            page = storage.call(s3 -> s3.listObjectVersions(builder -> {
                builder.bucket(bucket).prefix(folder).overrideConfiguration(UserStorage.as(context.session()));
                if (!context.parameter("next").isEmpty()) builder.keyMarker(context.parameter("next"));
            }));
        } catch (HttpException e) {
            // The bucket itself may have been deleted.
            if (isOptional) return new Markers(List.of(), "");
            throw e;
        }

        boolean hasMore = Boolean.TRUE.equals(page.isTruncated())
                && page.versions().stream()
                        .anyMatch(version -> !version.versionId().equals("null"));
        return new Markers(
                page.deleteMarkers().stream()
                        .filter(DeleteMarkerEntry::isLatest)
                        .toList(),
                hasMore ? page.nextKeyMarker() : "");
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

    /** Returns the plan that restores the deleted files; empty if deleted data is not kept. */
    private Optional<Plan> held(String path, String since) throws IOException {
        if (RecoveryClient.of(admin).statusIfSupported().getState().getRulesCount() == 0) return Optional.empty();
        RestoreRequest request = RestoreRequest.newBuilder()
                .setPath(path)
                .setDeletedSinceNanos(since.isEmpty() ? 0 : nanos(since))
                .build();
        return Optional.of(plan(request, Map.of("path", path, "since", since)));
    }

    private Response restore(PageContext context) throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        for (String name : List.of("path", "at", "since", "snapshot", "overwrite", "removeNewer"))
            values.put(name, context.isChange() ? PageLinks.key(context.field(name)) : context.parameter(name));
        RestoreRequest request = request(name -> values.getOrDefault(name, ""));
        if (context.isChange()) return apply(context, request);
        return context.show(
                "Restore " + request.getPath(),
                "",
                TEMPLATES.recoveryRestore(plan(request, values), context.parameter("at")));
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

    private Plan plan(RestoreRequest request, Map<String, String> fields) throws IOException {
        List<RestoreStep> steps = new ArrayList<>();
        long[] count = new long[1];
        RecoveryClient.of(admin).plan(request, step -> {
            if (count[0]++ < ROWS) steps.add(step);
        });
        return new Plan(request, steps, count[0], fields);
    }

    public static String label(Action action) {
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
