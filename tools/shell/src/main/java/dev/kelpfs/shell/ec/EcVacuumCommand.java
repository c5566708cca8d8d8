package dev.kelpfs.shell.ec;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.VolumeRecoding;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The {@code ec.vacuum} command. */
final class EcVacuumCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "ec.vacuum", "reclaim the space of deleted files in erasure-coded volumes")
            .description("""
                    Rewrites erasure-coded volumes without their deleted files, as the leader does by itself. Reads and deletions
                    continue. Without -apply, only lists the volumes and their garbage.
                    Examples: ec.vacuum; ec.vacuum -volumeIds=7 -garbageThreshold=0 -apply""")
            .flags(
                    Flag.text("volumeIds", "", "comma-separated ids of the volumes; empty for all"),
                    Flag.decimal(
                            "garbageThreshold", "0.3", "rewrite volumes in which at least this fraction is garbage"),
                    Flag.toggle("apply", false, "rewrite the volumes"))
            .runs(EcVacuumCommand::run);

    private EcVacuumCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        double threshold = run.flags().decimal("garbageThreshold");
        if (!(threshold >= 0 && threshold <= 1))
            throw new CommandException("-garbageThreshold must be between 0 and 1, got " + threshold);
        boolean apply = run.flags().isOn("apply");
        if (apply) run.requireLock();
        ClusterView cluster = run.admin().masters().clusterWithUsage();
        Predicate<VolumeShards> selected = EcCommands.selected("volumeIds", run, cluster);
        List<VolumeShards> due = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (VolumeShards volume :
                cluster.ecVolumes().values().stream().filter(selected).toList()) {
            Optional<ShardUsage> usage = cluster.usage(volume.id());
            if (usage.isEmpty())
                problems.add("the garbage of " + volume + " is unknown; its servers "
                        + volume.shards().keySet().stream()
                                .map(ServerAddress::http)
                                .sorted()
                                .toList() + " did not respond or do not run Kelp");
            if (usage.isEmpty() || usage.get().garbageRatio() < threshold) continue;
            run.out()
                    .println(volume + ": " + usage.get().garbageBytes() + " of "
                            + usage.get().dataBytes() + " bytes are garbage");
            due.add(volume);
        }
        if (due.isEmpty() && problems.isEmpty()) run.out().println("no erasure-coded volume has that much garbage");
        VolumeRecoding recoding = new VolumeRecoding(EcCommands.context(run));
        // The shell does not know which servers are down, so it assumes that they have shards.
        if (apply)
            EcCommands.eachVolume(
                    run,
                    "vacuuming",
                    due,
                    VolumeShards::id,
                    1,
                    volume -> recoding.run(volume.id(), Optional.of(volume.ratio()), true));
        CommandException.throwIfAny(problems);
    }
}
