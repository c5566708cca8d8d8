package dev.kelpfs.shell.ec;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.VolumeServers;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.volume.VolumeIdFlags;
import dev.kelpfs.wire.volume.VolumeEcShardsDeleteRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsUnmountRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The {@code ec.shard.unmount} command. */
final class EcShardUnmountCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "ec.shard.unmount", "take individual EC shards out of service")
            .description("""
                Unmounts shards, e.g. before replacing a disk; restarting the server mounts them again. Rejected if
                the volume would become unreadable. Without -shardId, lists the shards and their servers.
                Example: ec.shard.unmount -volumeId=7 -shardId=3,5@10.0.0.4:8080 -apply""")
            .flags(
                    Flag.text("volumeId", "", "id of the erasure-coded volume"),
                    Flag.text(
                            "shardId",
                            "",
                            "comma-separated shard ids; use 3@host:port if several servers hold shard 3"),
                    Flag.toggle("delete", false, "also delete the shard files"),
                    Flag.toggle("ignoreInvalid", false, "skip shards that do not exist"),
                    Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
                    Flag.toggle("force", false, "legacy alias for -apply"))
            .runs(EcShardUnmountCommand::run);

    private EcShardUnmountCommand() {}

    private record Shard(int number, ServerAddress server) {
        @Override
        public String toString() {
            return number + "@" + server.http();
        }
    }

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        VolumeId id = new VolumeId((int) VolumeIdFlags.parse(run.required("volumeId")));
        VolumeShards volume = run.admin().masters().cluster().ecVolumes().get(id);
        if (volume == null) throw new CommandException("erasure-coded volume " + id + " not found");
        List<Shard> all = new ArrayList<>();
        volume.shards().forEach((server, bits) -> {
            for (int left = bits; left != 0; left &= left - 1)
                all.add(new Shard(Integer.numberOfTrailingZeros(left), server));
        });
        all.sort(Comparator.comparingInt(Shard::number).thenComparing(Shard::toString));
        if (run.flags().text("shardId").isEmpty()) {
            all.forEach(run.out()::println);
            return;
        }
        List<Shard> chosen = chosen(run, all);
        long left = all.stream()
                .filter(shard -> !chosen.contains(shard))
                .mapToInt(Shard::number)
                .distinct()
                .count();
        if (left < volume.ratio().data()) {
            throw new CommandException(volume + " would be left with " + left + " shards, but "
                    + volume.ratio().data()
                    + " are required to read it; use ec.decode to convert it to a regular volume");
        }
        boolean apply = EcCommands.applies(run);
        for (Shard shard : chosen) {
            if (apply) unmount(run, volume, shard);
            run.out()
                    .println((apply ? "unmounted " : "would unmount ")
                            + shard
                            + (run.flags().isOn("delete") ? " (including its file)" : ""));
        }
        if (!apply) run.out().println("dry run: no changes made; use -apply to execute the plan");
    }

    private static List<Shard> chosen(CommandRun run, List<Shard> all) throws CommandException {
        List<Shard> chosen = new ArrayList<>();
        for (String text : run.flags().text("shardId").split(",")) {
            String requested = text.strip();
            List<Shard> found = all.stream()
                    .filter(shard ->
                            requested.equals(String.valueOf(shard.number)) || requested.equals(shard.toString()))
                    .toList();
            if (found.size() > 1)
                throw new CommandException("shard " + requested + " is on multiple servers; choose one of " + found);
            if (found.isEmpty() && !run.flags().isOn("ignoreInvalid")) {
                throw new CommandException("shard " + requested + " not found; available shards: " + all);
            }
            chosen.addAll(found);
        }
        return chosen;
    }

    private static void unmount(CommandRun run, VolumeShards volume, Shard shard) throws CommandException {
        run.requireLock();
        VolumeServers servers = new VolumeServers(run.admin().channels());
        VolumeEcShardsUnmountRequest unmount = VolumeEcShardsUnmountRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .addShardIds(shard.number)
                .build();
        VolumeEcShardsDeleteRequest delete = VolumeEcShardsDeleteRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setCollection(volume.collection().text())
                .addShardIds(shard.number)
                .build();
        try {
            servers.invoke(
                    "unmount shard " + shard,
                    shard.server,
                    VolumeServers.SHORT_TIMEOUT,
                    stub -> stub.volumeEcShardsUnmount(unmount));
            if (run.flags().isOn("delete")) {
                servers.invoke(
                        "delete shard " + shard,
                        shard.server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeEcShardsDelete(delete));
            }
        } catch (StepFailedException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}
