package dev.kelpfs.console.user;

import dev.kelpfs.admin.ConsoleSession;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSessions;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.Table;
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
        return List.of(Page.of(PATH, "", this::list), Page.of("session-revoke", "", this::end));
    }

    private static boolean seesAll(LoginSession session) {
        return session.may(LoginSession.Permission.CONFIGURE);
    }

    private List<ConsoleSession> visible(PageContext context) throws IOException {
        return seesAll(context.session()) ? sessions.all() : sessions.ofSameUser(context.session());
    }

    private Response list(PageContext context) throws IOException {
        List<ConsoleSession> all = visible(context);
        List<Html> rows = all.stream()
                .limit(MAX_ROWS)
                .map(each -> row(each, each.id().equals(context.session().id())))
                .toList();
        return context.show(
                "Active sessions",
                seesAll(context.session()) ? "console.session.list" : "",
                Html.of(
                        """
                {}{}
                <p class="muted">Sessions expire after 12 hours, after 1 hour of inactivity,
                or when their access key is deactivated or deleted.</p>
                """,
                        Table.of(
                                "Sessions",
                                List.of("User", "Last active", "Client", "Login method", "Started", "-Revoke"),
                                rows,
                                "No active sessions."),
                        Html.of(
                                        "<p>Showing the {} most recently active of {} sessions.</p>",
                                        MAX_ROWS,
                                        Amounts.grouped(all.size()))
                                .when(all.size() > MAX_ROWS)));
    }

    private static Html row(ConsoleSession session, boolean isCurrent) {
        return Html.of(
                """
                <tr><th scope="row">{}<td>{}<td>{} <span class="muted">{}</span><td>{}<td>{}<td>{}
                """,
                session.user(),
                isCurrent ? "Current session" : Amounts.time(session.used()),
                session.origin().address(),
                session.origin().browser(),
                session.loginMethod(),
                Amounts.time(session.started()),
                Html.of("""
                <form method="post" action="session-revoke"><input type="hidden" name="id" value="{}"><button
                class="danger" aria-label="Revoke session for {} from {}">Revoke</button></form>
                """, session.id(), session.user(), session.origin().address())
                        .when(!isCurrent));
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
