package dev.kelpfs.shell.ec;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.VolumeServers;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.volume.ScrubEcVolumeRequest;
import dev.kelpfs.wire.volume.ScrubEcVolumeResponse;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The {@code ec.scrub} command. */
final class EcScrubCommand {
    static final ShellCommand COMMAND = ShellCommand.named("ec.scrub", "find and repair corrupt EC shards")
            .description("""
                Verifies all shards against the checksums stored at encoding time. Corrupt ranges are rebuilt from the
                other shards. Fails if any corruption remains or a server does not finish.
                Examples: ec.scrub -details; ec.scrub -volumeId=7 -mode=full""")
            .flags(
                    Flag.text("volumeId", "", "comma-separated ids of the volumes to scrub"),
                    Flag.text("node", "", "scrub only shards on these volume servers (comma-separated host:port)"),
                    Flag.text(
                            "mode",
                            "local",
                            "index, checksum, local (index and checksum), or full (reads every file from the shards)"),
                    Flag.integer(
                            "maxParallelization",
                            EcCommands.DEFAULT_PARALLELISM,
                            "number of servers to scrub in parallel"),
                    Flag.toggle("details", false, "print details of each corruption found"))
            .needsLock()
            .runs(EcScrubCommand::run);

    private EcScrubCommand() {}

    private record Part(ServerAddress server, List<VolumeShards> volumes) {}

    private static void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        VolumeScrubMode mode = mode(run.flags().text("mode"));
        List<String> nodes = List.of(run.flags().text("node").split(","));
        ClusterView cluster = run.admin().masters().cluster();
        for (String node : nodes) {
            if (node.isEmpty()
                    || cluster.servers().stream()
                            .anyMatch(server -> server.address().http().equals(node))) continue;
            throw new CommandException(
                    "volume server " + node + " not found; run volume.list to see the available servers");
        }
        Map<String, Part> parts = new TreeMap<>();
        for (VolumeShards volume : cluster.ecVolumes().values().stream()
                .filter(EcCommands.selected("volumeId", run, cluster))
                .toList()) {
            List<ServerAddress> holders = volume.shards().keySet().stream()
                    .filter(server -> nodes.equals(List.of("")) || nodes.contains(server.http()))
                    .sorted(Comparator.comparing(ServerAddress::toString))
                    .toList();
            // In full mode, a single shard holder can verify all files, since it reads the other shards from its peers.
            for (ServerAddress holder :
                    mode == VolumeScrubMode.FULL ? holders.subList(0, Math.min(1, holders.size())) : holders) {
                parts.computeIfAbsent(holder.toString(), _ -> new Part(holder, new ArrayList<>()))
                        .volumes
                        .add(volume);
            }
        }
        Collection<String> broken = new ArrayList<>();
        try (Progress progress = run.progress("scrubbing", "servers").withTotal(parts.size(), 0)) {
            EcCommands.runInParallel(List.copyOf(parts.values()), run.flags().integer("maxParallelization"), part -> {
                scrub(run, part, mode, broken);
                progress.add(1, 0);
            });
        }
        if (!broken.isEmpty())
            throw new CommandException(broken.stream().sorted().collect(Collectors.joining("; ")));
    }

    private static void scrub(CommandRun run, Part part, VolumeScrubMode mode, Collection<String> broken)
            throws StepFailedException {
        ScrubEcVolumeRequest.Builder request = ScrubEcVolumeRequest.newBuilder().setMode(mode);
        part.volumes.forEach(volume -> request.addVolumeIds(volume.id().bits()));
        ScrubEcVolumeResponse found = new VolumeServers(run.admin().channels())
                .invoke(
                        "scrub its shards",
                        part.server,
                        VolumeServers.LONG_TIMEOUT,
                        stub -> stub.scrubEcVolume(request.build()));
        synchronized (broken) {
            run.out()
                    .println(part.server + ": " + found.getTotalVolumes() + " volumes with " + found.getTotalFiles()
                            + " files, " + found.getBrokenVolumeIdsCount() + " broken");
            if (run.flags().isOn("details"))
                found.getDetailsList().forEach(detail -> run.out().println("  " + detail));
            found.getBrokenVolumeIdsList()
                    .forEach(id -> broken.add("broken: volume " + Integer.toUnsignedString(id) + " on " + part.server));
        }
    }

    private static VolumeScrubMode mode(String text) throws CommandException {
        return switch (text) {
            case "index" -> VolumeScrubMode.INDEX;
            case "local" -> VolumeScrubMode.LOCAL;
            case "checksum" -> VolumeScrubMode.CHECKSUM;
            case "full" -> VolumeScrubMode.FULL;
            default -> throw new CommandException("-mode must be index, checksum, local or full, got \"" + text + "\"");
        };
    }
}
