package dev.kelpfs.cli.client;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.apply.Declaration;
import dev.kelpfs.admin.apply.Reconciler;
import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.ClusterFlags;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.rpc.RpcChannels;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The {@code weed apply} command. Source: docs/apply.md, What it changes. */
public final class ApplyCommand {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(5);
    private static final Set<Status.Code> DENIED = Set.of(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED);

    public static final Command COMMAND = Command.named(
                    "apply", "create and update buckets, users and policies from a YAML file")
            .example("-master=localhost:9333 kelp.yaml")
            .description("""
                    Brings the buckets, users and policies in a file to their declared state, and prints each change.
                    Running it again changes nothing, and it deletes none of them. See docs/apply.md for the format.""")
            .flags(
                    ClusterFlags.MASTER,
                    Flag.text("filerGroup", "", "filer group whose buckets and users are changed"),
                    Flag.toggle("dryRun", false, "print the changes without making them"),
                    Flag.duration("wait", "1m", "how long to wait for the cluster to become available"))
            .takesArguments()
            .quiet()
            .runs(ToolRun.of(ApplyCommand::run));

    private ApplyCommand() {}

    private static boolean run(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, InterruptedException {
        if (invocation.arguments().size() != 1)
            throw new InvalidArgumentsException("expected one file after the flags, got " + invocation.arguments());
        String file = invocation.arguments().getFirst();
        ProcessContext context = invocation.context();
        try {
            Declaration declared = Declaration.parse(Files.readString(LocalPath.of(file)), context.environment());
            List<String> changes = reconcile(invocation, tool, declared);
            changes.forEach(context.out()::println);
            context.out()
                    .println(changes.size()
                            + (changes.size() == 1 ? " change" : " changes")
                            + (invocation.flags().isOn("dryRun") ? " planned (dry run)" : " applied"));
            return true;
        } catch (CommandException e) {
            tool.printMessage(file + ": " + e.getMessage());
            return false;
        }
    }

    private static List<String> reconcile(Invocation invocation, ToolRun tool, Declaration declared)
            throws CommandException, IOException, InvalidArgumentsException, InterruptedException {
        FlagValues flags = invocation.flags();
        ProcessContext context = invocation.context();
        ClientOptions cluster = ClusterFlags.options(tool, flags.text(ClusterFlags.MASTER.name()));
        Admin.Options options = new Admin.Options(
                cluster.masters(), Optional.empty(), flags.text("filerGroup"), LEADER_TIMEOUT, cluster.tls());
        long startNanos = context.ticker().nanos();
        try (RpcChannels channels = ClusterAccess.channels(cluster.tls())) {
            while (true) {
                try (Admin admin = Admin.connect(
                        options,
                        "apply",
                        channels,
                        context.clock(),
                        context.ticker(),
                        context.random().get())) {
                    Reconciler reconciler = new Reconciler(admin, declared);
                    return flags.isOn("dryRun") ? reconciler.plan() : reconciler.apply();
                } catch (IOException e) {
                    boolean isDenied = e instanceof ServerCallException call && DENIED.contains(call.code());
                    if (isDenied || context.ticker().since(startNanos).compareTo(flags.duration("wait")) >= 0) throw e;
                    tool.printMessage("retrying: " + e.getMessage());
                }
                context.ticker().sleep(RETRY_INTERVAL);
            }
        }
    }
}
