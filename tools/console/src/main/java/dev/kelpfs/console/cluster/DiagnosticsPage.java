package dev.kelpfs.console.cluster;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.Status;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The write diagnostics page: runs the checks for a bucket or path and an optional user. */
public final class DiagnosticsPage {

    private final WriteChecks checks;

    /**
     * The results for a path.
     *
     * @param rejected the request that is being explained, if the user entered its ID
     */
    public record Findings(List<Check> checks, String target, String user, Optional<RejectedRequest> rejected) {
        public Optional<Check> firstFailure() {
            return checks.stream()
                    .filter(check -> check.verdict() == Check.Verdict.BAD)
                    .findFirst();
        }

        /** Returns the equivalent command, or an empty string if it would need quoting. */
        public String command() {
            String path = PageContext.command("weed why -path=", target);
            String userFlag = user.isEmpty() ? "" : PageContext.command(" -user=", user);
            return !path.isEmpty() && user.isEmpty() == userFlag.isEmpty() ? path + userFlag : "";
        }
    }

    public DiagnosticsPage(WriteChecks checks) {
        this.checks = checks;
    }

    public Page page() {
        return Page.of("diagnostics", Permission.READ, this::show);
    }

    /** Parses user input: a name such as {@code photos} is a bucket, and anything starting with a slash is a path. */
    public static EntryPath path(String text) throws EntryPathException {
        return EntryPath.parse(text.startsWith("/") ? text : "/buckets/" + text);
    }

    private Response show(PageContext context) throws IOException {
        String target = context.parameter("target");
        String user = context.parameter("user");
        LoginSession session = context.session();
        return context.show(
                "Write diagnostics",
                "",
                TEMPLATES.clusterDiagnostics(
                        target,
                        user,
                        target.isEmpty() ? Optional.empty() : findings(target, user),
                        session.may(Permission.CONFIGURE) && session.may(Permission.REPAIR)));
    }

    public static Status status(Check.Verdict verdict) {
        return switch (verdict) {
            case GOOD -> Status.good(verdict.text());
            case BAD -> Status.bad(verdict.text());
            case UNKNOWN -> Status.warning(verdict.text());
        };
    }

    /** Runs the checks; empty for the ID of an unknown request. */
    private Optional<Findings> findings(String target, String user) throws IOException {
        if (!RejectedRequest.isId(target))
            return Optional.of(new Findings(checks.of(path(target), user), target, user, Optional.empty()));
        Optional<RejectedRequest> rejected = checks.rejected(target);
        if (rejected.isEmpty()) return Optional.empty();
        return Optional.of(new Findings(
                checks.of(rejected.get()),
                rejected.get().path().toString(),
                rejected.get().who(),
                rejected));
    }
}
