package dev.kelpfs.shell.volume;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.VolumeFilter;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.util.List;

/** The {@code volume.list} command. */
public final class VolumeListCommand implements ShellCommand {
    private static final int MIB_SHIFT = 20;

    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.integer(
                    "v",
                    TopologyText.ALL,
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
        VolumeListResponse response = ClusterTopology.response(run.session().masters());
        VolumeFilter filter = filter(run.flags(), response.getVolumeSizeLimitMb());
        ClusterTopology topology = ClusterTopology.of(response, filter);
        if (json) {
            run.json(topology);
        } else {
            run.out().print(TopologyText.of(topology, depth));
        }
        ClusterTopology unfiltered = ClusterTopology.of(response, VolumeFilter.OFF);
        UnknownLocations.warnings(unfiltered, filter).forEach(run.err()::println);
        DuplicateVolumeIds.warnings(unfiltered).forEach(run.err()::println);
    }

    private static int depth(long level) throws CommandException {
        if (level < 0) throw new CommandException("-v must be between 0 and " + TopologyText.ALL + ", got " + level);
        return (int) Math.min(level, TopologyText.ALL);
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
