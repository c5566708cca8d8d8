package dev.kelpfs.console.jobs;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/** Pages for starting jobs and viewing their output. */
public final class JobPages {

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
        JobAction action = JobAction.of(name, context);
        if (!context.session().may(action.permission()))
            throw new HttpException(403, "access denied for action " + name);
        String command = action.command();
        context.audit("job started: " + command);
        jobs.start(command, context.session().user(), action.work());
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
