package dev.kelpfs.console;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSessions;
import dev.kelpfs.console.page.Notices;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLayout;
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
    private final AuditLog auditLog;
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

    /** Records changes made by users in the audit log. */
    @FunctionalInterface
    interface AuditLog {
        /**
         * Records one change.
         *
         * @param result {@code done}, or the failure reason
         */
        void add(PageContext context, String result);
    }

    Console(
            List<Page> pages,
            LoginSessions sessions,
            LoginPages logins,
            AuditLog auditLog,
            Rules rules,
            InstantSource clock) {
        this.pages = List.copyOf(pages);
        this.sessions = sessions;
        this.logins = logins;
        this.auditLog = auditLog;
        this.rules = rules;
        this.clock = clock;
    }

    @Override
    public Response handle(Request request) throws IOException {
        rules.proxies.clean(request);
        String full = request.path();
        if (!rules.prefix.isEmpty() && full.equals(rules.prefix)) return PageContext.redirect(rules.prefix + "/");
        String path =
                full.startsWith(rules.prefix + "/") ? full.substring(rules.prefix.length() + 1) : full.substring(1);
        if (!request.isRead() && !request.method().name().equals("POST"))
            throw new HttpException(405, "method not allowed: expected GET, HEAD or POST, got " + request.method());
        if (!request.isRead()) requireOriginHeader(request);
        if (LoginPages.has(path)) return logins.respond(path, request);
        Optional<LoginSession> session;
        try {
            session = sessions.of(request);
        } catch (IOException e) {
            return PageLayout.small(
                    503,
                    "Cannot verify your session",
                    TEMPLATES.layoutProblem(
                            "Your session could not be verified because the identity provider is unreachable: "
                                    + e.getMessage(),
                            "./" + pathToRoot(path) + LoginPages.PATH,
                            "Log in with an access key"));
        }
        if (session.isEmpty()) {
            if (request.isRead() && !isScriptRequest(request))
                return PageContext.redirect(pathToRoot(path) + LoginPages.PATH);
            throw new HttpException(401, "your session has expired; log in and try again");
        }
        if (path.equals("logout") && !request.isRead()) return logins.logout(session.get());
        Optional<Page> page = pages.stream()
                .filter(each -> each.path().equals(path) && each.allowed().test(session.get()))
                .findFirst();
        if (page.isEmpty()) {
            // Users without cluster permissions land on their bucket list.
            if (path.isEmpty()) return PageContext.redirect("buckets");
            return PageLayout.small(
                    404, "Page not found", TEMPLATES.layoutProblem("", "./" + pathToRoot(path), "Go to the home page"));
        }
        return respond(
                new PageContext(request, session.get(), pages, page.get(), notices, clock.instant()), page.get());
    }

    /** Returns the relative path from a request path's directory to the console root, where all pages are. */
    private static String pathToRoot(String path) {
        return "../".repeat((int) path.chars().filter(each -> each == '/').count());
    }

    private Response respond(PageContext context, Page page) throws IOException {
        try {
            if (context.isChange() && rules.isReadOnly)
                throw new HttpException(403, "the console is read-only; it was started with -readOnly");
            Response response = page.handler().handle(context);
            if (!context.change().isEmpty()) auditLog.add(context, "done");
            return response;
        } catch (HttpException e) {
            return failed(context, e.status(), e.reason());
        } catch (EntryPathException e) {
            return failed(context, 400, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            LOG.debug("{} {}", context.request().method(), context.request().path(), e);
            return failed(context, 502, String.valueOf(e.getMessage()));
        }
    }

    private Response failed(PageContext context, int status, String reason) {
        if (!context.change().isEmpty()) auditLog.add(context, reason);
        if (isScriptRequest(context.request())) return PageLayout.withSecurityHeaders(Response.error(status, reason));
        return context.show(
                status,
                context.isChange() ? "Request failed" : "Cannot load this page",
                "",
                TEMPLATES.layoutProblem(
                        reason,
                        context.request()
                                .header("referer")
                                .filter(from -> from.matches("https?://.*"))
                                .orElse("./"),
                        "Back"));
    }

    /** Returns whether the request comes from a script, which displays errors itself. */
    private static boolean isScriptRequest(Request request) {
        return request.header("x-requested-with").isPresent();
    }

    /**
     * Requires the origin headers that browsers send with every write request. The server has already rejected
     * cross-origin requests; this rejects those that omit the headers.
     */
    private static void requireOriginHeader(Request request) {
        if (request.header("origin").isPresent()
                || request.header("sec-fetch-site").isPresent()) return;
        throw new HttpException(
                403,
                "changes are only accepted from console pages; applications should use the S3 gateway or weed shell");
    }
}
