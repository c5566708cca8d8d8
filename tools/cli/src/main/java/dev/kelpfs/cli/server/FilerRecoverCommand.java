package dev.kelpfs.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.ClusterFlags;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ConfigurationFiles;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filer.FilerKeys;
import dev.kelpfs.filer.replication.ForcedRecovery;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.rpc.RpcChannels;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** The {@code weed filer.recover} command. Specific to Kelp. Source: docs/filer-stores.md, Losing a majority. */
public final class FilerRecoverCommand {
    private static final String CONFIRMATION = "yes";

    public static final Command COMMAND = Command.named(
                    "filer.recover", "recover metadata from one filer after losing the majority")
            .example("-master=localhost:9333 -defaultStoreDir=/data")
            .description("""
                Makes the store of a stopped filer the only copy of its group's metadata, and fences the other members
                through the masters. Acknowledged changes that this store lacks are lost, so use it only if a majority of
                the filers is permanently gone. Afterwards, start this filer, and then add filers with empty stores.

                Shows the store's latest change and asks for confirmation first. If several stores survive, recover the
                one with the latest change. The masters must be running. Fails while the group has a metadata leader.""")
            .flags(
                    ClusterFlags.MASTER,
                    Flag.text(
                            "defaultStoreDir", ".", "directory of the stopped filer's store, as passed to weed filer"),
                    Flag.text("filerGroup", "", "the filer's group, as passed to weed filer"),
                    Flag.toggle("yes", false, "do not ask for confirmation"))
            .quiet()
            .runs(FilerRecoverCommand::run);

    private FilerRecoverCommand() {}

    private static ExitCode run(Invocation invocation) throws StartException {
        ToolRun tool = new ToolRun(invocation);
        Path store = store(invocation);
        return tool.run(() -> recover(invocation, tool, store));
    }

    /** Locates the store as the filer does. */
    private static Path store(Invocation invocation) throws StartException {
        try {
            Configuration configuration = ConfigurationFiles.of(invocation).load(List.of("filer"));
            if (FilerKeys.database(configuration).isPresent()) {
                throw new StartException("filer.recover needs the embedded store, but filer.toml configures an"
                        + " external database, which has its own recovery tools");
            }
            String directory = invocation.flags().text("defaultStoreDir");
            return new MetadataDirectory(invocation.context())
                    .find(configuration, () -> LocalPath.of(directory), directory)
                    .resolve(MetadataDirectory.STORE);
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static boolean recover(Invocation invocation, ToolRun tool, Path store)
            throws IOException, InvalidArgumentsException {
        ProcessContext context = invocation.context();
        ClientOptions options = ClusterFlags.options(tool, invocation.flags().text(ClusterFlags.MASTER.name()));
        try (KelpClient masters = KelpClient.connect(options);
                RpcChannels channels = ClusterAccess.channels(options.tls());
                ForcedRecovery recovery = ForcedRecovery.open(
                        store,
                        invocation.flags().text("filerGroup"),
                        new ForcedRecovery.Environment(
                                context.disk().get(),
                                context.clock(),
                                context.random().get(),
                                masters,
                                channels))) {
            print(planWithoutLeader(recovery), store, context.out());
            if (!invocation.flags().isOn("yes")) {
                if (!isConfirmed(context)) {
                    tool.printMessage("not confirmed; nothing was changed");
                    return false;
                }
                // The majority may have returned while the question was open.
                planWithoutLeader(recovery);
            }
            recovery.run();
        }
        context.out().println("recovered the metadata. Start this filer, then add filers with empty stores");
        return true;
    }

    private static ForcedRecovery.Plan planWithoutLeader(ForcedRecovery recovery) throws IOException {
        ForcedRecovery.Plan plan = recovery.plan();
        if (plan.leader().isEmpty()) return plan;
        throw new IOException(
                "filer " + ServerAddress.parse(plan.leader().get()).http()
                        + " is serving the group's metadata, so nothing was changed. Start this filer normally, or with an"
                        + " empty store to replace its copy");
    }

    private static void print(ForcedRecovery.Plan plan, Path store, PrintStream out) {
        out.println(store + " will become the only copy of the metadata.");
        out.println(plan.lastChange()
                .map(time -> "Its latest change is from " + time + ". All later changes will be lost.")
                .orElse("It has no record of its latest change. All changes that it lacks will be lost."));
        out.println("Files that were replaced or deleted since then reappear, but their data may be gone.");
        List<String> fenced = plan.fenced().stream()
                .map(filer -> ServerAddress.parse(filer).http())
                .toList();
        out.println(
                fenced.isEmpty()
                        ? "The masters list no members of this group. Make sure that none of them is still running."
                        : "All other stores of these filers will be fenced: " + String.join(", ", fenced));
    }

    private static boolean isConfirmed(ProcessContext context) throws IOException {
        context.out().print("Type " + CONFIRMATION + " to continue: ");
        context.out().flush();
        String line = new BufferedReader(new InputStreamReader(context.in(), UTF_8)).readLine();
        return line != null && line.strip().equals(CONFIRMATION);
    }
}
