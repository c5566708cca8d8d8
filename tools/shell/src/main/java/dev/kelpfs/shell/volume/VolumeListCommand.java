package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.health.VolumeChecks;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.util.List;

/** The {@code volume.list} command. */
public final class VolumeListCommand implements ShellCommand {
    private static final int MIB_SHIFT = 20;

    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.integer(
                    "v",
                    VolumeTree.ALL,
                    "level of detail: 0 topology, 1 data centers, 2 racks, 3 servers, 4 disks, 5 volumes"),
            Flag.text(
                    "collectionPattern",
                    "",
                    "collection name pattern; supports * and ?; use _default for the unnamed collection"),
            Flag.toggle("readonly", false, "show only read-only volumes"),
            Flag.toggle("writable", false, "show only volumes that are writable and not full"),
            Flag.integer("volumeId", 0, "show only this volume"),
            Flag.text("dataCenter", "", "show only this data center"),
            Flag.text("rack", "", "show only this rack"),
            Flag.text("dataNode", "", "show only this server, by host:port or id"),
            CommandRun.FORMAT));

    @Override
    public String name() {
        return "volume.list";
    }

    @Override
    public String summary() {
        return "list all volumes";
    }

    @Override
    public String description() {
        return """
                Lists volumes as a tree of data centers, racks, servers and disks. When filtering, branches with no
                matching volumes are omitted. Prints a warning for any volume id used by more than one collection.
                Example: volume.list -writable -collectionPattern=pics*""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        boolean json = run.wantsJson();
        int depth = depth(run.flags().integer("v"));
        VolumeListResponse response = run.admin().masters().volumeList();
        VolumeFilter filter = filter(run.flags(), response.getVolumeSizeLimitMb());
        ClusterView cluster = run.admin().masters().view(response.getTopologyInfo());
        VolumeTree tree = VolumeTree.of(response, filter);
        if (json) run.json(tree);
        else run.out().print(tree.text(depth));
        filter.warnings(cluster.servers()).forEach(run::warning);
        VolumeChecks.sharedIds(cluster).values().forEach(text -> run.warning("warning: " + text));
    }

    private static int depth(long level) throws CommandException {
        if (level < 0) throw new CommandException("-v must be between 0 and " + VolumeTree.ALL + ", got " + level);
        return (int) Math.min(level, VolumeTree.ALL);
    }

    private static VolumeFilter filter(FlagValues flags, long sizeLimitMb) throws CommandException {
        long id = flags.integer("volumeId");
        if (id != 0) VolumeIdFlags.checkRange(id);
        if (flags.isOn("readonly") && flags.isOn("writable")) {
            throw new CommandException("-readonly and -writable are mutually exclusive");
        }
        return new VolumeFilter(
                flags.text("collectionPattern"),
                id,
                flags.isOn("readonly"),
                flags.isOn("writable"),
                sizeLimitMb << MIB_SHIFT,
                flags.text("dataCenter"),
                flags.text("rack"),
                flags.text("dataNode"));
    }
}
