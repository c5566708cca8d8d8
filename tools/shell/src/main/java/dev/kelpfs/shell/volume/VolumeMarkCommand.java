package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.admin.volume.Volumes;
import dev.kelpfs.admin.volume.Volumes.Mark;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;
import java.util.stream.Stream;

/** The {@code volume.mark} command. */
final class VolumeMarkCommand {
    private static final String UNNAMED = "_default";

    static final ShellCommand COMMAND = ShellCommand.named("volume.mark", "mark volumes as read-only or writable")
            .description("""
                Marks one replica of a volume, or all replicas in a collection. The setting persists across server
                restarts. Replicas that cannot be marked are reported at the end and do not stop the others.
                Examples: volume.mark -node=10.0.0.7:8080 -volumeId=3 -readonly; volume.mark -collection=pics -writable""")
            .flags(
                    Flag.text("node", "", "volume server, host:port"),
                    Flag.text("volumeId", "", "volume id"),
                    Flag.text(
                            "collection",
                            "",
                            "mark all replicas in this collection, instead of -node and -volumeId;"
                                    + " use _default for the unnamed collection"),
                    Flag.toggle("writable", false, "mark as writable"),
                    Flag.toggle("readonly", false, "mark as read-only, rejecting deletions too"),
                    Flag.toggle("readonlyCanDelete", false, "mark as read-only, but allow deletions"))
            .needsLock()
            .runs(VolumeMarkCommand::run);

    private VolumeMarkCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        Mark mark = mark(run);
        new Volumes(run.admin(), run).mark(replicas(run, run.admin().masters().cluster()), mark);
    }

    private static Mark mark(CommandRun run) throws CommandException {
        List<Mark> selected = Stream.of(Mark.values())
                .filter(mark -> run.flags().isOn(mark.label()))
                .toList();
        if (selected.size() != 1)
            throw new CommandException("specify exactly one of -writable, -readonly and -readonlyCanDelete");
        return selected.getFirst();
    }

    private static List<VolumeReplica> replicas(CommandRun run, ClusterView cluster) throws CommandException {
        String collection = run.flags().text("collection");
        boolean single = !run.flags().text("node").isEmpty()
                || !run.flags().text("volumeId").isEmpty();
        if (single == !collection.isEmpty())
            throw new CommandException("specify either -node and -volumeId, or -collection");
        if (single)
            return List.of(ClusterLookup.replica(
                    cluster, VolumeIdFlags.parse(run.required("volumeId")), run.required("node")));
        List<VolumeReplica> replicas = cluster.replicas()
                .filter(replica -> replica.info().getCollection().equals(collection.equals(UNNAMED) ? "" : collection))
                .toList();
        if (replicas.isEmpty()) throw new CommandException("collection " + collection + " has no volumes");
        return replicas;
    }
}
