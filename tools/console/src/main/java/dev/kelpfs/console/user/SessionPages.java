package dev.kelpfs.console.user;

import dev.kelpfs.console.html.Amounts;
import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.html.Table;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSessions;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.Visit;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.shell.console.ConsoleSession;
import java.io.IOException;
import java.util.List;

/** The active sessions page. Users can view and revoke their own sessions; administrators can view and revoke all. */
public final class SessionPages {
    private static final String PATH = "sessions";
    private static final int MOST_ROWS = 500;

    private final LoginSessions sessions;

    public SessionPages(LoginSessions sessions) {
        this.sessions = sessions;
    }

    public List<Page> all() {
        return List.of(Page.of(PATH, "", this::list), Page.of("session-end", "", this::end));
    }

    private static boolean seesAll(LoginSession visitor) {
        return visitor.may(LoginSession.Right.CONFIGURE);
    }

    private List<ConsoleSession> visible(Visit visit) throws IOException {
        return seesAll(visit.session()) ? sessions.all() : sessions.ofSameUser(visit.session());
    }

    private Response list(Visit visit) throws IOException {
        List<ConsoleSession> all = visible(visit);
        List<Html> rows = all.stream().limit(MOST_ROWS).map(each -> row(each, each.id().equals(visit.session().id()))).toList();
        return visit.show("Active sessions", seesAll(visit.session()) ? "console.session.list" : "", Html.of("""
                {}{}
                <p class="quiet">Sessions expire after 12 hours, after 1 hour of inactivity,
                or when their access key is revoked.</p>
                """, Table.of("Sessions", List.of("User", "Last active", "Client", "Login method", "Started", "-Revoke"), rows, "No active sessions."),
                Html.of("<p>Showing the {} most recently active of {} sessions.</p>", MOST_ROWS, Amounts.grouped(all.size())).when(all.size() > MOST_ROWS)));
    }

    private static Html row(ConsoleSession session, boolean isThis) {
        return Html.of("""
                <tr><th scope="row">{}<td>{}<td>{} <span class="quiet">{}</span><td>{}<td>{}<td>{}
                """, session.user(), isThis ? "Current session" : Amounts.time(session.used()), session.origin().address(),
                session.origin().browser(), session.way(), Amounts.time(session.started()), Html.of("""
                <form method="post" action="session-end"><input type="hidden" name="id" value="{}"><button
                class="danger" aria-label="Revoke session for {} from {}">Revoke</button></form>
                """, session.id(), session.user(), session.origin().address()).when(!isThis));
    }

    private Response end(Visit visit) throws IOException {
        String id = visit.required("id");
        // Another user's session is reported as not found.
        ConsoleSession ended = visible(visit).stream().filter(each -> each.id().equals(id)).findFirst()
                .orElseThrow(() -> new HttpException(404, "this session has already ended"));
        visit.changes("session for " + ended.user() + " from " + ended.origin().address() + " revoked");
        sessions.end(id);
        return visit.done("Session revoked.", PATH);
    }
}
