package dev.kelpfs.shell.collection;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.volume.CollectionTotals;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
        MasterRpc masters = run.admin().masters();
        Map<String, CollectionTotals> byName = CollectionTotals.byName(masters.cluster());
        List<CollectionTotals> totals = Stream.concat(masters.collections().stream(), byName.keySet().stream())
                .distinct()
                .sorted()
                .map(name -> CollectionTotals.of(byName, name))
                .toList();
        if (json) {
            run.json(totals);
            return;
        }
        totals.forEach(total -> run.out().println(total));
        run.out().println("Total " + totals.size() + " collections.");
    }
}
