package dev.kelpfs.console.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.admin.Event;
import dev.kelpfs.console.cluster.EventLog.Named;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLayout;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;

/** The events page: cluster events and the audit trail of user changes. */
public final class EventPages {
    private static final int ROWS = 200;
    private static final int MAX_EXPORT_LINES = 100_000;

    private final EventLog log;

    public EventPages(EventLog log) {
        this.log = log;
    }

    public List<Page> all() {
        return List.of(
                Page.of("events", "Events", Permission.READ, this::list),
                Page.of("events.jsonl", "", Permission.READ, this::lines));
    }

    private Response list(PageContext context) throws IOException {
        String filter = context.parameter("q");
        List<Named> events = log.list(context.parameter("after"), filter, ROWS);
        Html table = Table.of(
                "Events",
                List.of("Time", "Event", "User"),
                events.stream().map(each -> row(each.event())).toList(),
                filter.isEmpty() ? "No events yet." : "No matching events.");
        Html more = events.size() < ROWS
                ? Html.NONE
                : Table.more(
                        "events?after=" + events.getLast().name() + "&q=" + URLEncoder.encode(filter, UTF_8),
                        "Older events");
        return context.show("Events", "", Html.of("""
                <form method="get" action="events" class="line"><input type="search" name="q" value="{}"
                placeholder="Search events" aria-label="Search events">
                <button>Search</button><a class="button" href="events.jsonl" download>Export as JSONL</a></form>
                <div class="compact">{}</div>{}
                """, filter, table, more));
    }

    private static Html row(Event event) {
        boolean hasFailed = !event.result().isEmpty() && !event.result().equals(Event.DONE);
        return Html.of(
                "<tr><td>{}<td>{}{}<td>{}",
                Amounts.time(event.time()),
                event.what(),
                hasFailed ? Html.of(" {}", Table.state("bad", "failed: " + event.result())) : Html.NONE,
                event.who().isEmpty()
                        ? Html.of("<span class=\"muted\">System</span>")
                        : Html.of("{} <span class=\"muted\">{}</span>", event.who(), event.from()));
    }

    private Response lines(PageContext context) {
        return PageLayout.withSecurityHeaders(Response.of(200))
                .header("Content-Type", "application/jsonl")
                .header("Cache-Control", "no-store")
                .stream(sink -> {
            String after = "";
            for (int sent = 0; sent < MAX_EXPORT_LINES; sent += ROWS) {
                List<Named> batch = log.list(after, "", ROWS);
                for (Named each : batch)
                    sink.write(java.nio.ByteBuffer.wrap((EventText.export(each.event()) + "\n").getBytes(UTF_8)));
                if (batch.size() < ROWS) return;
                after = batch.getLast().name();
            }
        });
    }
}
