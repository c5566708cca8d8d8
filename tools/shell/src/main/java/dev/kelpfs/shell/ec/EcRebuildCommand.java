package dev.kelpfs.shell.ec;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.ShardRebuild;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;

/** The {@code ec.rebuild} command. */
final class EcRebuildCommand {
    static final ShellCommand COMMAND = ShellCommand.named("ec.rebuild", "rebuild missing EC shards")
            .description("""
                Rebuilds the missing shards of erasure-coded volumes. Requires at least 10 surviving shards per volume.
                Example: ec.rebuild -apply""")
            .flags(
                    Flag.text("volumeIds", "", "comma-separated ids of the volumes to rebuild"),
                    Flag.text(
                            "collection",
                            EcCommands.EACH_COLLECTION,
                            "rebuild only this collection; use _default for the unnamed collection"),
                    Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
                    Flag.toggle("force", false, "legacy alias for -apply"),
                    Flag.integer(
                            "maxParallelization",
                            EcCommands.DEFAULT_PARALLELISM,
                            "number of volumes to process in parallel"),
                    Flag.text("diskType", "", "disk type for shards"),
                    CommandRun.FORMAT)
            .runs(EcRebuildCommand::run);

    private EcRebuildCommand() {}

    /** A volume with missing shards. */
    private record Row(long volume, int missing, boolean readable) {}

    private static void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        EcCommands.requireDiskType(run);
        ClusterView cluster = run.admin().masters().cluster();
        List<VolumeShards> incomplete = cluster.ecVolumes().values().stream()
                .filter(EcCommands.selected("volumeIds", run, cluster))
                .filter(EcCommands.inCollection(run))
                .filter(volume -> volume.missing() != 0)
                .toList();
        boolean json = run.wantsJson();
        boolean apply = EcCommands.applies(run);
        if (json && !apply) {
            run.json(incomplete.stream()
                    .map(volume ->
                            new Row(volume.id().value(), Integer.bitCount(volume.missing()), volume.isReadable()))
                    .toList());
            return;
        }
        if (!json)
            incomplete.forEach(volume ->
                    run.out().println(volume + " is missing " + Integer.bitCount(volume.missing()) + " shards"));
        if (apply) {
            ShardRebuild rebuild = new ShardRebuild(EcCommands.context(run));
            EcCommands.eachVolume(
                    run,
                    "rebuilding",
                    incomplete,
                    VolumeShards::id,
                    run.flags().integer("maxParallelization"),
                    volume -> rebuild.rebuild(cluster, volume));
            if (incomplete.isEmpty() && !json) run.out().println("no missing shards");
            return;
        }
        run.out()
                .println(
                        incomplete.isEmpty()
                                ? "no missing shards"
                                : "dry run: no changes made; use -apply to rebuild the shards");
        List<String> lost = incomplete.stream()
                .filter(volume -> !volume.isReadable())
                .map(VolumeShards::tooFewShards)
                .toList();
        CommandException.throwIfAny(lost);
    }
}
