package dev.kelpfs.shell.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.cluster.FilerReplication.Difference;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.kelp.FollowedFiler;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/** The {@code cluster.filers} command, a Kelp extension. */
public final class ClusterFilersCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("compare", "", "compare the metadata of all filers under this directory"),
            Flag.text(
                    "forget",
                    "",
                    "evict this filer, by address or signature: other filers stop waiting for it, and it cannot"
                            + " rejoin with stale metadata"),
            CommandRun.FORMAT));
    private static final int MAX_DIFFERENCES = 100;
    private static final long MILLIS_PER_SECOND = 1000;
    /** Maximum lag at which a filer still counts as in sync. An up-to-date filer reports its position every second. */
    private static final long MAX_LAG_MILLIS = 3 * MILLIS_PER_SECOND;

    /**
     * Status of replication from one peer filer.
     *
     * @param behindMillis replication lag; -1 until the initial sync is complete
     */
    record PeerStatus(String filer, long behindMillis, long applied, String problem) {}

    /**
     * Replication status of one filer.
     *
     * @param error why the status request failed; empty on success
     */
    record Filer(String address, List<PeerStatus> follows, String error) {}

    record Compared(String filer, String other, List<Difference> differences) {}

    record Filers(List<Filer> filers, List<Compared> compared) {}

    @Override
    public String name() {
        return "cluster.filers";
    }

    @Override
    public String summary() {
        return "show replication lag between filers and compare their metadata";
    }

    @Override
    public String description() {
        return """
                Filers with separate metadata stores replicate each other's changes. Fails if a filer lags by more than
                3 seconds, or if -compare finds a difference. Concurrent changes may show up as differences.
                A deleted file's data is kept until all filers have seen the deletion; use -forget to evict a lost filer.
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
                        !filer.error().isEmpty() || filer.follows().stream().anyMatch(each -> !isInSync(each)))) {
            throw new CommandException("not all filers are in sync");
        }
        if (compared.stream().anyMatch(pair -> !pair.differences().isEmpty()))
            throw new CommandException("the filers' metadata differs");
    }

    private static void forget(CommandRun run, FilerReplication replication, List<Filer> filers, String evicted)
            throws CommandException, ServerCallException {
        if (filers.isEmpty()) throw new CommandException("cannot evict " + evicted + ": no filer is available");
        boolean isKnown = false;
        for (Filer filer : filers) {
            try {
                replication.forget(ServerAddress.parse(filer.address()), evicted);
                run.out().println(filer.address() + " evicted filer " + evicted);
                isKnown = true;
            } catch (ServerCallException e) {
                // Ignore NOT_FOUND: this filer may have joined after the evicted one left, or an earlier attempt
                // already evicted it here.
                if (e.code() != Status.Code.NOT_FOUND) throw e;
            }
        }
        try {
            // Also remove the filer from the masters, which track it to protect its data from deletion.
            run.session().masters().forgetFiler(evicted);
            isKnown = true;
        } catch (ServerCallException e) {
            // SeaweedFS masters do not track filers.
            if (e.code() != Status.Code.FAILED_PRECONDITION && e.code() != Status.Code.UNIMPLEMENTED) throw e;
        }
        if (!isKnown) throw new CommandException("unknown filer " + evicted + "; it may already have been evicted");
    }

    private static Filer fetchStatus(FilerReplication replication, String address) {
        try {
            List<PeerStatus> follows = new ArrayList<>();
            for (FollowedFiler other :
                    replication.status(ServerAddress.parse(address)).getFollowedList()) {
                follows.add(new PeerStatus(
                        other.getAddress(), other.getBehindMillis(), other.getApplied(), other.getProblem()));
            }
            return new Filer(address, follows, "");
        } catch (ServerCallException e) {
            return new Filer(address, List.of(), String.valueOf(e.getMessage()));
        }
    }

    private static boolean isInSync(PeerStatus other) {
        return other.problem().isEmpty() && other.behindMillis() >= 0 && other.behindMillis() <= MAX_LAG_MILLIS;
    }

    private static void print(CommandRun run, List<Filer> filers, List<Compared> compared) {
        for (Filer filer : filers) {
            run.out().println(filer.address() + (filer.error().isEmpty() ? "" : ": " + filer.error()));
            for (PeerStatus other : filer.follows())
                run.out().println("  replicating from " + other.filer() + ": " + state(other));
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

    private static String state(PeerStatus other) {
        String state = isInSync(other)
                ? "in sync"
                : other.behindMillis() < 0
                        ? "initial sync in progress"
                        : other.behindMillis() / MILLIS_PER_SECOND + " s behind";
        return state + ", " + other.applied() + " changes applied"
                + (other.problem().isEmpty() ? "" : "; " + other.problem());
    }

    private static String entries(long count) {
        return count < 0 ? "directory missing" : count + " entries";
    }
}
