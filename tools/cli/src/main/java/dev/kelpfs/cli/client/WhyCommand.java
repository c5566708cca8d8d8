package dev.kelpfs.cli.client;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.console.cluster.Check;
import dev.kelpfs.console.cluster.Check.Verdict;
import dev.kelpfs.console.cluster.DiagnosticsPage;
import dev.kelpfs.console.cluster.RejectedRequest;
import dev.kelpfs.console.cluster.WriteChecks;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filesystem.RemoteFileTree;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.rpc.RpcChannels;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/** The {@code weed why} command, which diagnoses why a write fails. The console has an equivalent page. */
public final class WhyCommand {
    private static final Duration MASTER_TIMEOUT = Duration.ofSeconds(10);

    public static final Command COMMAND = Command.named("why", "diagnose why a write fails")
            .example("-path=pictures -user=anna")
            .description("""
                Runs every check that applies to a write, in order: bucket, permissions, path rules, quota and data
                placement. Reports what blocks the write and how to fix it, without storing anything. Exits with 0 if
                nothing blocks it, and 1 otherwise.

                Writes that an S3 gateway rejected in the last hour can be looked up by the request id in the response.""")
            .flags(
                    Flag.text("filer", "localhost:8888", "filer address"),
                    Flag.text(
                            "path",
                            "",
                            "a bucket, a path such as /buckets/pictures/a.jpg, or the id of a rejected S3 request"),
                    Flag.text("user", "", "user who performs the write; empty skips the permission check"),
                    Flag.text("o", "text", "output format: text or json"))
            .quiet()
            .runs(ToolRun.of(WhyCommand::run));

    private WhyCommand() {}

    private static boolean run(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        return print(checks(invocation, tool), invocation);
    }

    private static List<Check> checks(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException {
        String path = invocation.flags().text("path");
        if (path.isEmpty())
            throw new InvalidArgumentsException("missing -path; specify a bucket, a path or a request id");
        boolean isRequest = RejectedRequest.isId(path);
        EntryPath target;
        ClientTls tls;
        try {
            target = isRequest ? EntryPath.ROOT : DiagnosticsPage.path(path);
            tls = tool.tls();
        } catch (EntryPathException e) {
            throw new InvalidArgumentsException("-path: " + e.getMessage());
        }
        // Probe the filer first to fail fast; connecting the file tree below has a longer timeout.
        FilerAccess.connect(invocation, tool, "filer").close();
        List<ServerAddress> filers = ServerAddress.parseList(invocation.flags().text("filer"));
        try (RemoteFileTree files = RemoteFileTree.connectStored(
                        FilerClientOptions.of(filers).withTls(tls), id -> "");
                RpcChannels channels = ClusterAccess.channels(tls)) {
            MasterRpc masters = new MasterRpc(
                    files.masters(), channels, invocation.context().ticker(), MASTER_TIMEOUT);
            Identities users = StoredIdentities.read(
                    files,
                    invocation.context().clock(),
                    invocation.context().random().get());
            WriteChecks checks = new WriteChecks(files, () -> users, masters);
            if (!isRequest) return checks.of(target, invocation.flags().text("user"));
            RejectedRequest rejected = checks.rejected(path)
                    .orElseThrow(() -> new IOException(
                            "no rejected request with id " + path + " found; S3 gateways keep them for one hour"));
            tool.printMessage(rejected.text() + ", at " + rejected.time() + ". Current state:");
            return checks.of(rejected);
        }
    }

    private static boolean print(List<Check> checks, Invocation invocation) throws InvalidArgumentsException {
        PrintStream out = invocation.context().out();
        String format = invocation.flags().text("o");
        if (!format.equals("text") && !format.equals("json"))
            throw new InvalidArgumentsException("-o must be text or json, got " + format);
        for (Check check : checks) {
            if (format.equals("json")) {
                out.println(new JsonObject()
                        .put("question", check.question())
                        .put("verdict", check.verdict().text())
                        .put("reason", check.reason())
                        .put("next", check.nextStep()));
            } else {
                out.printf("%-45s%-12s%s%n", check.question(), check.verdict().text(), check.reason());
                if (!check.nextStep().isEmpty()) out.println("  " + check.nextStep());
            }
        }
        return checks.stream().noneMatch(check -> check.verdict() == Verdict.BAD);
    }
}
