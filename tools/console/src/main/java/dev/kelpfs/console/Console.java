package dev.kelpfs.console;

import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSessions;
import dev.kelpfs.console.page.Notices;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageLayout;
import dev.kelpfs.console.page.Visit;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.serving.TrustedProxies;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes each request to its page and enforces authentication and authorization. */
final class Console implements BlockingHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    private final List<Page> pages;
    private final LoginSessions sessions;
    private final LoginPages logins;
    private final ChangeRecords records;
    private final Rules rules;
    private final InstantSource clock;
    private final Notices notices = new Notices();

    /**
     * Settings that apply to all pages.
     *
     * @param prefix path prefix that a proxy forwards without stripping, e.g. {@code /kelp}; empty for none
     * @param isReadOnly whether all changes are rejected
     */
    record Rules(TrustedProxies proxies, String prefix, boolean isReadOnly) {}

    /** Records user changes in the audit log. */
    @FunctionalInterface
    interface ChangeRecords {
        /**
         * Records one change.
         *
         * @param result {@code done}, or the failure reason
         */
        void add(Visit visit, String result);
    }

    Console(List<Page> pages, LoginSessions sessions, LoginPages logins, ChangeRecords records, Rules rules, InstantSource clock) {
        this.pages = List.copyOf(pages);
        this.sessions = sessions;
        this.logins = logins;
        this.records = records;
        this.rules = rules;
        this.clock = clock;
    }

    @Override
    public Response handle(Request request) throws IOException {
        rules.proxies.clean(request);
        String full = request.path();
        if (!rules.prefix.isEmpty() && full.equals(rules.prefix)) return Visit.goOn(rules.prefix + "/");
        String path = full.startsWith(rules.prefix + "/") ? full.substring(rules.prefix.length() + 1) : full.substring(1);
        if (!request.isRead() && !request.method().name().equals("POST")) throw new HttpException(405, "method not allowed: expected GET, HEAD or POST, got " + request.method());
        if (!request.isRead()) requireOwnPage(request);
        if (LoginPages.has(path)) return logins.answer(path, request);
        Optional<LoginSession> session;
        try {
            session = sessions.of(request);
        } catch (IOException silent) {
            return PageLayout.small(503, "Cannot verify your session", Html.of("""
                    <p class="problem" role="alert">Your session could not be verified because the identity provider is unreachable:
                    {}</p>
                    <p>Try again, or <a href="{}">log in with an access key</a>.</p>
                    """, String.valueOf(silent.getMessage()), "./" + upFrom(path) + LoginPages.PATH));
        }
        if (session.isEmpty()) {
            if (request.isRead() && !wantsData(request)) return Visit.goOn(upFrom(path) + LoginPages.PATH);
            throw new HttpException(401, "your session has expired; log in and try again");
        }
        if (path.equals("logout") && !request.isRead()) return logins.logout(session.get());
        Optional<Page> page = pages.stream().filter(each -> each.path().equals(path) && each.allowed().test(session.get())).findFirst();
        if (page.isEmpty()) {
            // Users without cluster permissions land on their bucket list.
            if (path.isEmpty()) return Visit.goOn("buckets");
            return PageLayout.small(404, "Page not found", Html.of("<p><a href=\"{}\">Go to the home page</a></p>",
                    "./" + upFrom(path)));
        }
        return respond(new Visit(request, session.get(), pages, page.get(), notices, clock.instant()), page.get());
    }

    /** Returns the relative path from a request path's directory to the console root, where all pages are. */
    private static String upFrom(String path) {
        return "../".repeat((int) path.chars().filter(each -> each == '/').count());
    }

    private Response respond(Visit visit, Page page) throws IOException {
        try {
            if (visit.isChange() && rules.isReadOnly) throw new HttpException(403,
                    "the console is read-only; it was started with -readOnly");
            Response response = page.handler().to(visit);
            if (!visit.change().isEmpty()) records.add(visit, "done");
            return response;
        } catch (HttpException refused) {
            return failed(visit, refused.status(), refused.reason());
        } catch (EntryPathException wrong) {
            return failed(visit, 400, String.valueOf(wrong.getMessage()));
        } catch (IOException failed) {
            LOG.debug("{} {}", visit.request().method(), visit.request().path(), failed);
            return failed(visit, 502, String.valueOf(failed.getMessage()));
        }
    }

    private Response failed(Visit visit, int status, String reason) {
        if (!visit.change().isEmpty()) records.add(visit, reason);
        if (wantsData(visit.request())) return PageLayout.guarded(Response.error(status, reason));
        return visit.show(status, visit.isChange() ? "Request failed" : "Cannot load this page", "", Html.of("""
                <p class="problem" role="alert">{}</p>
                <p><a href="{}">Back</a></p>
                """, reason, visit.request().header("referer").filter(from -> from.matches("https?://.*")).orElse("./")));
    }

    /** Returns whether the request comes from a script, which displays errors itself. */
    private static boolean wantsData(Request request) {
        return request.header("x-requested-with").isPresent();
    }

    /**
     * Requires the origin headers that browsers send with every write request. The server has already rejected
     * cross-origin requests; this rejects those that omit the headers.
     */
    private static void requireOwnPage(Request request) {
        if (request.header("origin").isPresent() || request.header("sec-fetch-site").isPresent()) return;
        throw new HttpException(403, "changes are only accepted from console pages; applications should use the S3 gateway or weed shell");
    }
}
