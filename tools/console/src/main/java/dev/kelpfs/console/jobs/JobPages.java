package dev.kelpfs.console.jobs;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import gg.jte.Content;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/** Pages for starting jobs and viewing their output. */
public final class JobPages {

    private final Jobs jobs;
    private final Function<LoginSession, Content> repairs;

    /**
     * Creates the pages.
     *
     * @param repairs renders the automatic repairs section for a user
     */
    public JobPages(Jobs jobs, Function<LoginSession, Content> repairs) {
        this.jobs = jobs;
        this.repairs = repairs;
    }

    public List<Page> all() {
        return List.of(Page.of("repairs", Permission.READ, this::list), Page.of("run", Permission.REPAIR, this::run));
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
        return context.show(
                "Repairs",
                "cluster.repairs",
                TEMPLATES.jobsList(
                        repairs.apply(context.session()),
                        jobs.all(),
                        context.session().may(Permission.REPAIR)));
    }
}
