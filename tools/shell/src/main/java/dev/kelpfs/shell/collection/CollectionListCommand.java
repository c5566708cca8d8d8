package dev.kelpfs.shell.collection;

import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.wire.master.CollectionListRequest;
import java.util.List;

/** The {@code collection.list} command. */
public final class CollectionListCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(CommandRun.FORMAT));

    @Override
    public String name() {
        return "collection.list";
    }

    @Override
    public String summary() {
        return "list all collections";
    }

    @Override
    public String description() {
        return "Lists the collections and their usage. Each volume is counted once, regardless of its number of"
                + " replicas.";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        boolean json = run.wantsJson();
        MasterRpc masters = run.session().masters();
        List<CollectionTotals.Total> totals = CollectionTotals.of(ClusterTopology.fetch(masters), names(masters));
        if (json) {
            run.json(totals);
            return;
        }
        totals.forEach(total -> run.out().println(total));
        run.out().println("Total " + totals.size() + " collections.");
    }

    /** Returns the names of the collections that have regular or erasure-coded volumes. */
    public static List<String> names(MasterRpc masters) throws ServerCallException {
        CollectionListRequest request = CollectionListRequest.newBuilder()
                .setIncludeNormalVolumes(true)
                .setIncludeEcVolumes(true)
                .build();
        return masters
                .callLeader("listing collections", MasterRpc.SHORT_TIMEOUT, stub -> stub.collectionList(request))
                .getCollectionsList()
                .stream()
                .map(collection -> collection.getName())
                .toList();
    }
}
