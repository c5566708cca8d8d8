package dev.kelpfs.console.user;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.admin.ConsoleSession;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSessions;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.List;

/** The active sessions page. Users can view and revoke their own sessions; administrators can view and revoke all. */
public final class SessionPages {
    private static final String PATH = "sessions";
    private static final int MAX_ROWS = 500;

    private final LoginSessions sessions;

    public SessionPages(LoginSessions sessions) {
        this.sessions = sessions;
    }

    public List<Page> all() {
        return List.of(Page.of(PATH, this::list), Page.of("session-revoke", this::end));
    }

    private static boolean seesAll(LoginSession session) {
        return session.may(LoginSession.Permission.CONFIGURE);
    }

    private List<ConsoleSession> visible(PageContext context) throws IOException {
        return seesAll(context.session()) ? sessions.all() : sessions.ofSameUser(context.session());
    }

    private Response list(PageContext context) throws IOException {
        List<ConsoleSession> all = visible(context);
        return context.show(
                "Active sessions",
                seesAll(context.session()) ? "console.session.list" : "",
                TEMPLATES.userSessions(
                        context.session(), all.stream().limit(MAX_ROWS).toList(), all.size()));
    }

    private Response end(PageContext context) throws IOException {
        String id = context.required("id");
        // Another user's session is reported as not found.
        ConsoleSession ended = visible(context).stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new HttpException(404, "this session has already ended"));
        context.audit("session for " + ended.user() + " from " + ended.origin().address() + " revoked");
        sessions.end(id);
        return context.done("Session revoked.", PATH);
    }
}
