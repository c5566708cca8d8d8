package dev.kelpfs.console.cluster;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.console.cluster.EventLog.Named;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLayout;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.Response;
import java.io.IOException;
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
                Page.of("events", Permission.READ, this::list), Page.of("events.jsonl", Permission.READ, this::lines));
    }

    private Response list(PageContext context) throws IOException {
        String filter = context.parameter("q");
        List<Named> events = log.list(context.parameter("after"), filter, ROWS);
        String next = events.size() < ROWS
                ? ""
                : PageLinks.to("events", "after", events.getLast().name(), "q", filter);
        return context.show("Events", "", TEMPLATES.clusterEvents(events, filter, next));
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
