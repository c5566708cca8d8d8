package dev.kelpfs.console.cluster;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import com.google.protobuf.ByteString;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Status;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.notification.DeliveryStatus;
import dev.kelpfs.sync.follow.DesiredState;
import dev.kelpfs.sync.follow.ReportFiles;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The replication page: the status and lag of each replication job. Replication processes report their status to their
 * source filer.
 */
public final class ReplicationPage {
    private static final int FILE_MODE = 0600;
    private static final Duration STALE_AFTER = Duration.ofMinutes(1);
    private static final Duration LAG_THRESHOLD = Duration.ofMinutes(5);
    private static final int MAX_ROWS = 200;
    private static final JsonMapper JSON = new JsonMapper();

    private final FileTree files;

    /**
     * The last report of a replication job.
     *
     * @param name the name of the report's file
     * @param problem why the job is stalled; empty if it is not
     * @param failures the reasons for the first failed paths, by path
     */
    public record Job(
            String name,
            String source,
            String target,
            Duration reportAge,
            boolean isPaused,
            String problem,
            Duration lag,
            long pending,
            long applied,
            long failedPaths,
            Map<String, String> failures) {
        public boolean isStale() {
            return reportAge.compareTo(STALE_AFTER) > 0;
        }

        public Status status() {
            if (isStale()) return Status.bad("No report for " + Amounts.span(reportAge));
            if (isPaused) return Status.warning("Paused");
            if (!problem.isEmpty()) return Status.bad("Stalled");
            return failedPaths > 0 ? Status.warning(Amounts.count(failedPaths, "path") + " failed") : ofLag(lag);
        }
    }

    public ReplicationPage(FileTree files) {
        this.files = files;
    }

    public List<Page> all() {
        return List.of(
                Page.of("replication", Permission.READ, this::show),
                Page.of("replication-change", Permission.REPAIR, this::change));
    }

    private Response show(PageContext context) throws IOException {
        List<Job> rows = new ArrayList<>();
        if (files.find(ReportFiles.DIRECTORY).isPresent()) {
            files.list(ReportFiles.DIRECTORY, NameRange.ALL, entry -> {
                if (entry.getName().endsWith(ReportFiles.SUFFIX)) rows.add(job(entry, context.now()));
                return rows.size() < MAX_ROWS;
            });
        }
        return context.show(
                "Replication",
                "s3.events",
                TEMPLATES.clusterReplication(
                        rows,
                        DeliveryStatus.all(files, MAX_ROWS),
                        context.session().may(Permission.REPAIR)));
    }

    public static Status status(DeliveryStatus destination) {
        return destination.problem().isEmpty()
                ? ofLag(destination.behind().orElse(Duration.ZERO))
                : Status.bad("Stalled");
    }

    private static Status ofLag(Duration lag) {
        return lag.compareTo(LAG_THRESHOLD) > 0 ? Status.warning("Lagging") : Status.good("Up to date");
    }

    private static Job job(Entry entry, Instant now) {
        Duration age =
                Duration.between(Instant.ofEpochSecond(entry.getAttributes().getMtime()), now);
        JsonNode report;
        try {
            report = JSON.readTree(entry.getContent().toStringUtf8());
        } catch (JacksonException e) {
            return new Job(
                    entry.getName(),
                    entry.getName(),
                    "",
                    age,
                    false,
                    "cannot read its status report",
                    Duration.ZERO,
                    0,
                    0,
                    0,
                    Map.of());
        }
        String source = report.path("source").asString("");
        Map<String, String> failures = new LinkedHashMap<>();
        for (JsonNode failure : report.path("failures"))
            failures.put(
                    failure.path("path").asString(""), failure.path("reason").asString(""));
        return new Job(
                entry.getName(),
                source.startsWith("/")
                        ? source
                        : source + report.path("directory").asString(""),
                report.path("target").asString(""),
                age,
                report.path("paused").asBoolean(false),
                report.path("waitsFor").asString(""),
                Duration.ofSeconds(report.path("lagSeconds").asLong(0)),
                report.path("pending").asLong(0),
                report.path("applied").asLong(0),
                report.path("failedPaths").asLong(0),
                failures);
    }

    private Response change(PageContext context) throws IOException {
        String name = context.required("job");
        String to = context.required("to");
        EntryPath report = ReportFiles.DIRECTORY.child(name);
        if (!name.endsWith(ReportFiles.SUFFIX) || files.find(report).isEmpty())
            throw new HttpException(404, "replication job " + name + " not found");
        EntryPath path = DesiredState.path(name);

        String job = "replication job " + name.substring(0, name.length() - ReportFiles.SUFFIX.length());
        switch (to) {
            case "pause", "resume" -> {
                boolean isPaused = to.equals("pause");
                context.audit(job + (isPaused ? " paused" : " resumed"));
                store(path, before -> new DesiredState(isPaused, before.retried(), before.skipped()), context.now());
            }
            case "retry" -> {
                context.audit("failed paths retried for " + job);
                store(
                        path,
                        before -> new DesiredState(before.isPaused(), context.now(), before.skipped()),
                        context.now());
            }
            case "skip" -> {
                String failed = PageLinks.key(context.required("path"));
                context.audit("path " + failed + " skipped for " + job);
                store(path, before -> before.skipping(failed, context.now()), context.now());
            }
            case "remove" -> {
                context.audit(job + " removed");
                files.change(List.of(report, path), changes -> {
                    changes.delete(report);
                    if (changes.find(path).isPresent()) changes.delete(path);
                    return path;
                });
            }
            default ->
                throw new HttpException(400, "the action must be pause, resume, retry, skip or remove, got " + to);
        }
        return context.done(
                to.equals("remove")
                        ? "Replication job removed. It will reappear if it runs again."
                        : "Request submitted. The replication job will apply it within a few seconds.",
                "replication");
    }

    /** Changes the desired state atomically, since other consoles may change the same job. */
    private void store(EntryPath path, UnaryOperator<DesiredState> change, Instant now) throws IOException {
        files.change(List.of(path), changes -> {
            ByteString content = change.apply(changes.find(path)
                            .map(Entry::getContent)
                            .map(DesiredState::parse)
                            .orElse(DesiredState.DEFAULT))
                    .content();
            changes.put(path, NewEntries.inline(content, FILE_MODE, now).build());
            return path;
        });
    }
}
