package dev.kelpfs.console.cluster;

import dev.kelpfs.console.cluster.Check.Remedy;
import dev.kelpfs.console.jobs.JobPages;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The write diagnostics page: runs the checks for a bucket or path and an optional user. */
public final class DiagnosticsPage {
    private final WriteChecks checks;

    public DiagnosticsPage(WriteChecks checks) {
        this.checks = checks;
    }

    public Page page() {
        return Page.of("diagnostics", "Write diagnostics", Permission.READ, this::show);
    }

    /** Parses user input: a name such as {@code photos} is a bucket, and anything starting with a slash is a path. */
    public static EntryPath path(String text) throws EntryPathException {
        return EntryPath.parse(text.startsWith("/") ? text : "/buckets/" + text);
    }

    private Response show(PageContext context) throws IOException {
        String target = context.parameter("target");
        String user = context.parameter("user");
        return context.show(
                "Write diagnostics",
                "",
                Html.of(
                        """
                <form method="get" action="diagnostics" class="line">
                <input name="target" value="{}" required placeholder="Bucket, path (e.g. /buckets/a/b.txt) or request ID"
                aria-label="Bucket, path or request ID" spellcheck="false">
                <input name="user" value="{}" placeholder="User (optional, to check permissions)" aria-label="User" spellcheck="false">
                <button class="primary">Run checks</button></form>
                {}
                """,
                        target,
                        user,
                        target.isEmpty()
                                ? Html.of(
                                        "<p class=\"muted\">Find out why a write fails. Checks run in the same order as"
                                                + " for a real write.</p>")
                                : RejectedRequest.isId(target)
                                        ? ofRequest(context.session(), target)
                                        : findings(context.session(), target, user)));
    }

    private Html ofRequest(LoginSession session, String id) throws IOException {
        Optional<RejectedRequest> rejected = checks.rejected(id);
        if (rejected.isEmpty()) {
            return Html.of(
                    "<p class=\"empty\">No rejected write request found with this ID. S3 gateways retain them for"
                            + " one hour.</p>");
        }
        return Html.of(
                "<p class=\"problem\">{}</p><p>Request time: {}. Current check results:</p>{}",
                rejected.get().text(),
                Amounts.time(rejected.get().time()),
                findings(
                        session,
                        checks.of(rejected.get()),
                        rejected.get().path().toString(),
                        rejected.get().who()));
    }

    private Html findings(LoginSession session, String target, String user) throws IOException {
        try {
            return findings(session, checks.of(path(target), user), target, user);
        } catch (EntryPathException e) {
            throw new HttpException(400, String.valueOf(e.getMessage()));
        }
    }

    private static Html findings(LoginSession session, List<Check> found, String target, String user) {
        Optional<Check> first = found.stream()
                .filter(check -> check.verdict() == Check.Verdict.BAD)
                .findFirst();
        return Html.of(
                """
                <section class="health {}"><h2>{}</h2><p>{}</p>{}</section>
                <ol class="checks">{}</ol>
                {}
                """,
                first.isPresent() ? "bad" : "good",
                first.map(check -> "Write blocked: " + check.reason()).orElse("All checks passed"),
                first.map(check -> check.nextStep() + ".").orElse("Writes to " + target + " should succeed."),
                first.flatMap(Check::remedy)
                        .map(remedy -> button(session, remedy))
                        .orElse(Html.NONE),
                Html.join(found.stream()
                        .map(check -> Html.of(
                                "<li class=\"{}\"><strong>{}</strong> <span class=\"state {}\">{}</span><br>{}",
                                check.verdict().name().toLowerCase(java.util.Locale.ROOT),
                                check.question(),
                                switch (check.verdict()) {
                                    case GOOD -> "good";
                                    case BAD -> "bad";
                                    case UNKNOWN -> "warning";
                                },
                                check.verdict().text(),
                                check.reason()))),
                command(target, user));
    }

    private static Html button(LoginSession session, Remedy remedy) {
        return switch (remedy) {
            case Remedy.Open(var text, var page) ->
                Html.of("<p><a class=\"button\" href=\"{}\">{}</a></p>", page, text);
            case Remedy.Run(var text, var action, var field, var value) ->
                JobPages.button(action, text, field, value)
                        .when(session.may(Permission.CONFIGURE) && session.may(Permission.REPAIR));
        };
    }

    private static Html command(String target, String user) {
        String path = PageContext.command("weed why -path=", target);
        String userFlag = user.isEmpty() ? "" : PageContext.command(" -user=", user);
        return Html.of("<p class=\"command\">Equivalent CLI command: <code>{}{}</code></p>", path, userFlag)
                .when(!path.isEmpty() && user.isEmpty() == userFlag.isEmpty());
    }
}
