package dev.kelpfs.console.jobs;

import dev.kelpfs.console.html.Amounts;
import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.html.Table;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Pages for starting jobs and viewing their output. */
public final class JobPages {
    private static final String SERVER = "[A-Za-z0-9.:\\[\\]_-]+";
    private static final String NUMBER = "[0-9]+";
    /** Paths that are safe to pass to a command without quoting. */
    public static final String PATH = "/[A-Za-z0-9/._-]*";

    /** An action that users can run: its command template and the pattern that each parameter must match. */
    private record Action(Permission permission, String command, Map<String, String> values) {}

    private static final Map<String, Action> ACTIONS = Map.ofEntries(
            Map.entry(
                    "vacuum",
                    new Action(
                            Permission.REPAIR,
                            "volume.vacuum -garbageThreshold=0 -volumeId={volume}",
                            Map.of("volume", NUMBER))),
            Map.entry("vacuum-all", new Action(Permission.REPAIR, "volume.vacuum -garbageThreshold=0.1", Map.of())),
            Map.entry(
                    "scrub",
                    new Action(Permission.REPAIR, "volume.scrub -volumeId={volume}", Map.of("volume", NUMBER))),
            Map.entry("repair", new Action(Permission.REPAIR, "volume.fix.replication -apply", Map.of())),
            Map.entry("balance", new Action(Permission.REPAIR, "volume.balance -apply", Map.of())),
            Map.entry(
                    "readonly",
                    new Action(
                            Permission.REPAIR,
                            "volume.mark -node={server} -volumeId={volume} -readonly",
                            Map.of("server", SERVER, "volume", NUMBER))),
            Map.entry(
                    "writable",
                    new Action(
                            Permission.REPAIR,
                            "volume.mark -node={server} -volumeId={volume} -writable",
                            Map.of("server", SERVER, "volume", NUMBER))),
            Map.entry(
                    "move",
                    new Action(
                            Permission.REPAIR,
                            "volume.move -source={server} -target={target} -volumeId={volume}",
                            Map.of("server", SERVER, "target", SERVER, "volume", NUMBER))),
            Map.entry(
                    "maintenance-on",
                    new Action(
                            Permission.CONFIGURE,
                            "volumeServer.state -nodes={server} -maintenanceOn",
                            Map.of("server", SERVER))),
            Map.entry(
                    "maintenance-off",
                    new Action(
                            Permission.CONFIGURE,
                            "volumeServer.state -nodes={server} -maintenanceOff",
                            Map.of("server", SERVER))),
            Map.entry(
                    "evacuate",
                    new Action(
                            Permission.CONFIGURE,
                            "volumeServer.evacuate -node={server} -apply",
                            Map.of("server", SERVER))),
            Map.entry(
                    "forget",
                    new Action(Permission.CONFIGURE, "cluster.forget -node={server}", Map.of("server", SERVER))),
            Map.entry(
                    "writable-path",
                    new Action(
                            Permission.CONFIGURE,
                            "fs.configure -locationPrefix={path} -readOnly=false -apply",
                            Map.of("path", PATH))),
            Map.entry("transfer", new Action(Permission.CONFIGURE, "cluster.raft.transferLeader", Map.of())));

    private final Jobs jobs;
    private final Function<LoginSession, Html> repairs;

    /**
     * Creates the pages.
     *
     * @param repairs renders the automatic repairs section for a user
     */
    public JobPages(Jobs jobs, Function<LoginSession, Html> repairs) {
        this.jobs = jobs;
        this.repairs = repairs;
    }

    public List<Page> all() {
        return List.of(
                Page.of("repairs", "Repairs", Permission.READ, this::list),
                Page.of("run", "", Permission.REPAIR, this::run));
    }

    private Response run(PageContext context) throws IOException {
        String name = context.required("action");
        Action action = ACTIONS.get(name);
        if (action == null || !context.session().may(action.permission))
            throw new HttpException(403, "access denied for action " + name);
        String command = action.command;
        for (Map.Entry<String, String> value : action.values.entrySet()) {
            String given = context.required(value.getKey());
            if (!given.matches(value.getValue()))
                throw new HttpException(400, "invalid " + value.getKey() + ": " + given);
            command = command.replace("{" + value.getKey() + "}", given);
        }
        context.audit("job started: " + command);
        jobs.start(command, context.session().user());
        return context.done("Job started: " + command, "repairs");
    }

    private Response list(PageContext context) {
        List<Job> all = jobs.all();
        Html list = all.isEmpty()
                ? Html.of("<p class=\"empty\">No jobs have been run since the console started.</p>")
                : Html.join(all.stream().map(JobPages::job));
        return context.show(
                "Repairs",
                "cluster.repairs",
                Html.of(
                        """
                {}
                <section><h2>Jobs</h2><p>Jobs keep running if you close this page.</p>{}{}</section>
                """,
                        repairs.apply(context.session()),
                        Html.of(
                                        "<div class=\"line\">{}{}{}</div>",
                                        button("repair", "Repair replicas now"),
                                        button("vacuum-all", "Vacuum all volumes"),
                                        button("balance", "Rebalance volumes"))
                                .when(context.session().may(Permission.REPAIR)),
                        list));
    }

    /**
     * Renders a single-button form.
     *
     * @param values alternating names and values
     */
    public static Html button(String action, String text, String... values) {
        StringBuilder fields = new StringBuilder();
        for (int i = 0; i < values.length; i += 2) {
            fields.append(Html.of("<input type=\"hidden\" name=\"{}\" value=\"{}\">", values[i], values[i + 1]));
        }
        return Html.of(
                "<form method=\"post\" action=\"run\">{}<button name=\"action\" value=\"{}\">{}</button></form>",
                new Html(fields.toString()),
                action,
                text);
    }

    private static Html job(Job job) {
        Html state = job.result()
                .map(result -> Table.state(result.isDone() ? "good" : "bad", result.isDone() ? "Succeeded" : "Failed"))
                .orElse(Table.state("warning", "Running"));
        return Html.of("""
                <section class="job"><h2><code>{}</code> {}</h2><p class="muted">Started {} by {}</p>
                <pre tabindex="0" aria-label="Output of job {}">{}</pre></section>
                """, job.command(), state, Amounts.time(job.started()), job.user(), job.number(), job.text());
    }
}
