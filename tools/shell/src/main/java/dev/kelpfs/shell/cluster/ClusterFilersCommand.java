package dev.kelpfs.shell.cluster;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerRpc;
import dev.kelpfs.admin.files.MetadataComparison;
import dev.kelpfs.admin.files.MetadataComparison.Difference;
import dev.kelpfs.admin.health.FilerGroupHealth;
import dev.kelpfs.admin.health.Problem;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.kelp.FilerGroupGrpc;
import dev.kelpfs.wire.kelp.RemoveFilerRequest;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** The {@code cluster.filers} command, a Kelp extension. */
public final class ClusterFilersCommand {
    private static final int MAX_DIFFERENCES = 100;

    public static final ShellCommand COMMAND = ShellCommand.named(
                    "cluster.filers", "show the metadata leader and its followers, and compare their metadata")
            .description("""
                The filers of a group replicate their metadata with Raft. Fails if a member is down, if there is no
                leader, or if -compare finds a difference. Concurrent changes may show up as differences.
                Examples: cluster.filers -compare=/; cluster.filers -forget=10.0.0.8:8888""")
            .flags(
                    Flag.text("compare", "", "compare the metadata of all running filers under this directory"),
                    Flag.text("forget", "", "remove this filer, which is permanently gone, from its group"),
                    CommandRun.FORMAT)
            .mutatesOnlyWith("forget")
            .runs(ClusterFilersCommand::run);

    private ClusterFilersCommand() {}

    record Compared(String filer, String other, List<Difference> differences) {}

    /**
     * The command's output.
     *
     * @param filers the filers that are connected to the masters
     */
    record Filers(
            List<String> filers,
            List<FilerGroupHealth.Member> members,
            List<String> problems,

            List<Compared> compared) {}

    record Removed(String removed) {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        boolean json = run.wantsJson();
        String removed = run.flags().text("forget");
        String directory = run.flags().text("compare");
        if (!removed.isEmpty() && !directory.isEmpty())
            throw new CommandException("-forget and -compare are mutually exclusive");
        List<ServerAddress> filers =
                Members.addresses(run.admin().masters(), "filer", run.admin().filerGroup());
        if (filers.isEmpty())
            throw new CommandException("no filer of this group is connected to the masters; check -filerGroup");
        FilerGroupHealth health = FilerGroupHealth.fetch(run.admin().servers(), filers);
        MetadataComparison comparison = new MetadataComparison(run.admin().channels());
        if (!removed.isEmpty()) {
            forget(run.admin().servers(), health, removed);
            if (json) run.json(new Removed(removed));
            else run.out().println("removed filer " + removed + " from its group");
            return;
        }
        // Without a leader, no filer can be read.
        boolean isReadable = health.problems().isEmpty() || health.leader().isPresent();
        List<Compared> compared =
                directory.isEmpty() || !isReadable ? List.of() : compare(comparison, filers, directory);
        Filers result = new Filers(
                filers.stream().map(ServerAddress::toString).toList(),
                health.members(),
                health.problems().stream().map(Problem::text).toList(),
                compared);
        if (json) run.json(result);
        else print(result, run.out());
        if (compared.stream().anyMatch(pair -> !pair.differences().isEmpty()))
            throw new CommandException("the filers' metadata differs");
        if (!health.isServing()) throw new CommandException("not all filers are serving");
    }

    private static void forget(ServerRpc rpc, FilerGroupHealth health, String removed)
            throws CommandException, ServerCallException {
        FilerGroupHealth.Member leader = health.leader()
                .orElseThrow(() -> new CommandException("cannot remove " + removed + ": "
                        + (health.problems().isEmpty()
                                ? "the metadata is not replicated; see cluster.forget"
                                : health.problems().getLast().text())));
        String filer;
        try {
            filer = ServerAddress.parse(removed).http();
        } catch (IllegalArgumentException e) {
            throw new CommandException("-forget: " + e.getMessage());
        }
        rpc.call(
                "removing filer " + filer,
                "filer",
                ServerAddress.parse(leader.address()),
                MasterRpc.SHORT_TIMEOUT,
                FilerGroupGrpc::newBlockingStub,
                stub -> stub.remove(
                        RemoveFilerRequest.newBuilder().setFiler(filer).build()));
    }

    private static List<Compared> compare(MetadataComparison comparison, List<ServerAddress> filers, String directory)
            throws ServerCallException {
        List<Compared> compared = new ArrayList<>();
        ServerAddress first = filers.getFirst();
        for (ServerAddress other : filers.subList(1, filers.size())) {
            compared.add(new Compared(
                    first.toString(), other.toString(), comparison.compare(first, other, directory, MAX_DIFFERENCES)));
        }
        return compared;
    }

    private static void print(Filers result, PrintStream out) {
        if (result.members().isEmpty()) result.filers().forEach(filer -> out.println("filer " + filer));
        result.members().forEach(out::println);
        result.problems().forEach(out::println);

        for (Compared pair : result.compared()) {
            out.println(pair.filer() + " and " + pair.other()
                    + (pair.differences().isEmpty() ? " are identical" : " differ:"));
            for (Difference each : pair.differences())
                out.println(
                        "  " + each.directory() + ": " + entries(each.entries()) + ", " + entries(each.otherEntries()));
        }
    }

    private static String entries(long count) {
        return count < 0 ? "directory missing" : count + " entries";
    }
}
