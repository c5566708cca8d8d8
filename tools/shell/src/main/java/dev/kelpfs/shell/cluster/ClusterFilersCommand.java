package dev.kelpfs.shell.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.cluster.FilerReplication.Difference;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.kelp.FilerGroupStatus;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/** The {@code cluster.filers} command, a Kelp extension. */
public final class ClusterFilersCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("compare", "", "compare the metadata of all filers under this directory"),
            Flag.text("forget", "", "remove this filer, which is permanently gone, from its group"),
            CommandRun.FORMAT));
    private static final int MAX_DIFFERENCES = 100;
    /** A member counts as down if the leader has not heard from it for this long. */
    private static final long MAX_SILENT_MILLIS = 2000;

    /**
     * A member of the Raft group.
     *
     * @param role leader, follower or learner
     * @param lagEntries the number of log entries that it lacks; -1 if unknown
     */
    record Member(String address, String role, long lagEntries, boolean isDown) {}

    /**
     * A running filer.
     *
     * @param members its group, if it is the leader; otherwise empty
     * @param error why it cannot serve requests; empty if it can
     */
    record Filer(String address, List<Member> members, String error) {}

    record Compared(String filer, String other, List<Difference> differences) {}

    record Filers(List<Filer> filers, List<Compared> compared) {}

    @Override
    public String name() {
        return "cluster.filers";
    }

    @Override
    public String summary() {
        return "show the metadata leader and its followers, and compare their metadata";
    }

    @Override
    public String description() {
        return """
                The filers of a group replicate their metadata with Raft. Fails if a member is down or has no leader,
                or if -compare finds a difference. Concurrent changes may show up as differences.
                Example: cluster.filers -compare=/""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        boolean json = run.wantsJson();
        FilerReplication replication = new FilerReplication(run.session().channels());
        List<Filer> filers = new ArrayList<>();
        for (Members.Member member : Members.of(
                run.session().masters(),
                ServerKind.FILER.wireName(),
                run.session().filerGroup())) {
            filers.add(fetchStatus(replication, member.address()));
        }
        List<Compared> compared = new ArrayList<>();
        String evicted = run.flags().text("forget");
        if (!evicted.isEmpty()) {
            forget(run, replication, filers, evicted);
            return;
        }
        String directory = run.flags().text("compare");
        for (int i = 1; i < filers.size() && !directory.isEmpty(); i++) {
            String first = filers.getFirst().address();
            String other = filers.get(i).address();
            compared.add(new Compared(
                    first,
                    other,
                    replication.compare(
                            ServerAddress.parse(first), ServerAddress.parse(other), directory, MAX_DIFFERENCES)));
        }
        if (json) run.json(new Filers(filers, compared));
        else print(run, filers, compared);
        if (filers.stream()
                .anyMatch(filer ->
                        !filer.error().isEmpty() || filer.members().stream().anyMatch(Member::isDown))) {
            throw new CommandException("not all filers are in sync");
        }
        if (compared.stream().anyMatch(pair -> !pair.differences().isEmpty()))
            throw new CommandException("the filers' metadata differs");
    }

    private static void forget(CommandRun run, FilerReplication replication, List<Filer> filers, String evicted)
            throws CommandException, ServerCallException {
        Filer leader = filers.stream()
                .filter(filer -> !filer.members().isEmpty())
                .findFirst()
                .orElseThrow(() -> new CommandException("cannot remove " + evicted + ": there is no metadata leader"));
        replication.remove(ServerAddress.parse(leader.address()), evicted);
        run.out().println("removed filer " + evicted + " from its group");
    }

    private static Filer fetchStatus(FilerReplication replication, String address) {
        try {
            FilerGroupStatus status = replication.status(ServerAddress.parse(address));
            boolean isLeader = !status.getLeader().isEmpty()
                    && ServerAddress.parse(status.getLeader()).isSameServer(ServerAddress.parse(address));
            List<Member> members = status.getMembersList().stream()
                    .filter(_ -> isLeader)
                    .map(member -> new Member(
                            ServerAddress.parse(member.getAddress()).http(),
                            member.getAddress().equals(status.getLeader())
                                    ? "leader"
                                    : member.getIsVoter() ? "follower" : "learner",
                            member.getLagEntries(),
                            member.getSilentMillis() > MAX_SILENT_MILLIS))
                    .toList();
            return new Filer(address, members, status.getProblem());
        } catch (ServerCallException e) {
            // A filer with an external store is not a member of a Raft group.
            boolean isStandalone = e.code() == Status.Code.UNIMPLEMENTED;
            return new Filer(address, List.of(), isStandalone ? "" : String.valueOf(e.getMessage()));
        }
    }

    private static void print(CommandRun run, List<Filer> filers, List<Compared> compared) {
        for (Filer filer : filers) {
            run.out().println(filer.address() + (filer.error().isEmpty() ? "" : ": " + filer.error()));
            for (Member member : filer.members()) {
                run.out()
                        .println("  " + member.role() + " " + member.address() + ": "
                                + (member.isDown() ? "down" : member.lagEntries() + " entries behind"));
            }
        }
        for (Compared pair : compared) {
            run.out()
                    .println(pair.filer() + " and " + pair.other()
                            + (pair.differences().isEmpty() ? " are identical" : " differ:"));
            for (Difference each : pair.differences()) {
                run.out()
                        .println("  " + each.directory() + ": " + entries(each.entries()) + ", "
                                + entries(each.otherEntries()));
            }
        }
    }

    private static String entries(long count) {
        return count < 0 ? "directory missing" : count + " entries";
    }
}
