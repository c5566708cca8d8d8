package dev.kelpfs.console.cluster;

import com.google.protobuf.ByteString;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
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
import java.util.List;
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

    public ReplicationPage(FileTree files) {
        this.files = files;
    }

    public List<Page> all() {
        return List.of(
                Page.of("replication", "Replication", Permission.READ, this::show),
                Page.of("replication-change", "", Permission.REPAIR, this::change));
    }

    private Response show(PageContext context) throws IOException {
        List<Html> rows = new ArrayList<>();
        if (files.find(ReportFiles.DIRECTORY).isPresent()) {
            files.list(ReportFiles.DIRECTORY, NameRange.ALL, entry -> {
                if (entry.getName().endsWith(ReportFiles.SUFFIX)) rows.add(row(entry, context));
                return rows.size() < MAX_ROWS;
            });
        }
        return context.show(
                "Replication",
                "s3.events",
                Html.of(
                        """
                <p>Outbound replication by <code>weed filer.sync</code>, <code>filer.backup</code>
                and remote storage mounts.</p>{}
                <section><h2>Event notification destinations</h2>{}</section>
                """,
                        Table.of(
                                "Replication jobs",
                                List.of(
                                        "Source",
                                        "Destination",
                                        "Status",
                                        "#Lag",
                                        "#Pending",
                                        "#Replicated",
                                        "-Actions"),
                                rows,
                                "No replication jobs. To set one up, see weed help filer.sync and weed help"
                                        + " filer.backup."),
                        Table.of(
                                "Event notification destinations",
                                List.of("Name", "Type", "Endpoint", "Status", "#Lag"),
                                DeliveryStatus.all(files, MAX_ROWS).stream()
                                        .map(ReplicationPage::row)
                                        .toList(),
                                "No event destinations. Add one with s3.events in weed shell.")));
    }

    private static Html row(DeliveryStatus target) {
        boolean isLagging =
                target.behind().filter(lag -> lag.compareTo(LAG_THRESHOLD) > 0).isPresent();
        Html state = target.problem().isEmpty()
                ? isLagging ? Table.state("warning", "Lagging") : Table.state("good", "Up to date")
                : Html.of("{}: {}", Table.state("bad", "Stalled"), target.problem());
        return Html.of(
                "<tr><th scope=\"row\">{}<td>{}<td>{}<td>{}<td class=\"number\">{}",
                target.target(),
                target.kind(),
                target.place(),
                state,
                target.behind().map(Amounts::span).orElse("–"));
    }

    private static Html row(Entry entry, PageContext context) {
        JsonNode status;
        try {
            status = JSON.readTree(entry.getContent().toStringUtf8());
        } catch (JacksonException e) {
            return Html.of("<tr><th scope=\"row\">{}<td colspan=\"6\">Cannot read status report", entry.getName());
        }
        Instant reported = Instant.ofEpochSecond(entry.getAttributes().getMtime());
        Duration reportAge = Duration.between(reported, context.now());
        Duration lag = Duration.ofSeconds(status.path("lagSeconds").asLong(0));
        boolean mayRepair = context.session().may(Permission.REPAIR);
        return Html.of(
                "<tr><th scope=\"row\">{}{}<td class=\"wrap\">{}<td class=\"wrap\">{}{}<td class=\"number\">{}"
                        + "<td class=\"number\">{}<td class=\"number\">{}<td>{}",
                status.path("source").asString(""),
                status.path("source").asString("").startsWith("/")
                        ? ""
                        : status.path("directory").asString(""),
                status.path("target").asString(""),
                state(status, reportAge, lag, mayRepair),
                skips(entry.getName(), status).when(mayRepair),
                Amounts.span(lag),
                Amounts.grouped(status.path("pending").asLong(0)),
                Amounts.grouped(status.path("applied").asLong(0)),
                actions(entry.getName(), status, reportAge).when(mayRepair));
    }

    private static Html actions(String name, JsonNode status, Duration reportAge) {
        Html remove = Html.of("<button name=\"to\" value=\"remove\">Remove</button>")
                .when(reportAge.compareTo(STALE_AFTER) > 0);
        Html retry = Html.of("<button name=\"to\" value=\"retry\">Retry</button>")
                .when(status.path("failedPaths").asLong(0) > 0);
        boolean isPaused = status.path("paused").asBoolean(false);
        return Html.of("""
                <form method="post" action="replication-change" class="actions"><input type="hidden" name="job" value="{}">
                <button name="to" value="{}">{}</button>{}{}</form>
                """, name, isPaused ? "resume" : "pause", isPaused ? "Resume" : "Pause", retry, remove);
    }

    /** Renders the failed paths, each with a button to skip the path until it changes again. */
    private static Html skips(String name, JsonNode status) {
        List<Html> forms = new ArrayList<>();
        for (JsonNode failure : status.path("failures")) {
            String path = failure.path("path").asString("");
            forms.add(Html.of(
                    """
                    <form method="post" action="replication-change" class="stack"><input type="hidden" name="job" value="{}">
                    <input type="hidden" name="path" value="{}"><p>{}: {}</p>
                    <p><button name="to" value="skip">Skip until next change</button></p></form>
                    """,
                    name,
                    PageLinks.field(path),
                    path,
                    failure.path("reason").asString("")));
        }
        return Html.of("<details class=\"menu\"><summary>Failed paths</summary>{}</details>", Html.join(forms))
                .when(!forms.isEmpty());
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

    /**
     * Renders the status cell.
     *
     * @param hasMenu whether the failed paths menu follows, in which case no example path is shown
     */
    private static Html state(JsonNode status, Duration reportAge, Duration lag, boolean hasMenu) {
        if (reportAge.compareTo(STALE_AFTER) > 0) return Table.state("bad", "No report for " + Amounts.span(reportAge));
        if (status.path("paused").asBoolean(false)) return Table.state("warning", "Paused");
        String problem = status.path("waitsFor").asString("");
        if (!problem.isEmpty()) return Html.of("{}: {}", Table.state("bad", "Stalled"), problem);
        long failed = status.path("failedPaths").asLong(0);
        if (failed > 0) {
            JsonNode first = status.path("failures").path(0);
            Html count = Table.state("warning", Amounts.count(failed, "path") + " failed");
            return hasMenu || first.isMissingNode()
                    ? count
                    : Html.of(
                            "{}, including {}: {}",
                            count,
                            first.path("path").asString(""),
                            first.path("reason").asString(""));
        }
        return lag.compareTo(LAG_THRESHOLD) > 0 ? Table.state("warning", "Lagging") : Table.state("good", "Up to date");
    }
}
