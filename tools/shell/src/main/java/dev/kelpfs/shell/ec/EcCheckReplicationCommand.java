package dev.kelpfs.shell.ec;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The {@code ec.check.replication} command. */
final class EcCheckReplicationCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "ec.check.replication", "list erasure-coded volumes with missing or duplicate shards")
            .description("""
                Lists volumes with missing or duplicate shards, and fails if there are any. Use ec.rebuild to restore
                missing shards and ec.balance to remove duplicates.
                Example: ec.check.replication -details""")
            .flags(
                    Flag.text("volumeIds", "", "comma-separated ids of the volumes to check"),
                    Flag.toggle("details", false, "show the location of each shard of the affected volumes"),
                    CommandRun.FORMAT)
            .readOnly()
            .runs(EcCheckReplicationCommand::run);

    private EcCheckReplicationCommand() {}

    /**
     * An output row for one volume.
     *
     * @param shards the servers holding each shard
     */
    private record Row(
            long volume,
            String collection,
            List<Integer> missing,
            List<Integer> surplus,
            Map<Integer, List<String>> shards) {
        static Row of(VolumeShards volume) {
            Map<Integer, List<String>> servers = new TreeMap<>();
            for (ServerAddress holder : volume.shards().keySet()) {
                for (int bits = volume.on(holder); bits != 0; bits &= bits - 1) {
                    servers.computeIfAbsent(Integer.numberOfTrailingZeros(bits), _ -> new ArrayList<>())
                            .add(holder.http());
                }
            }
            servers.values().forEach(holders -> holders.sort(null));
            List<Integer> missing = new ArrayList<>();
            for (int bits = volume.missing(); bits != 0; bits &= bits - 1)
                missing.add(Integer.numberOfTrailingZeros(bits));
            List<Integer> surplus = servers.entrySet().stream()
                    .filter(shard -> shard.getValue().size() > 1
                            || shard.getKey() >= volume.ratio().total())
                    .map(Map.Entry::getKey)
                    .toList();
            return new Row(volume.id().value(), volume.collection().text(), missing, surplus, servers);
        }

        boolean isHealthy() {
            return missing.isEmpty() && surplus.isEmpty();
        }

        @Override
        public String toString() {
            return "volume " + volume + (missing.isEmpty() ? "" : " is missing shards " + missing)
                    + (surplus.isEmpty() ? "" : (missing.isEmpty() ? "" : " and") + " has duplicate shards " + surplus);
        }
    }

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        boolean json = run.wantsJson();
        ClusterView cluster = run.admin().masters().cluster();
        List<Row> unhealthy = cluster.ecVolumes().values().stream()
                .filter(EcCommands.selected("volumeIds", run, cluster))
                .map(Row::of)
                .filter(row -> !row.isHealthy())
                .toList();
        if (json) run.json(unhealthy);
        else if (unhealthy.isEmpty()) run.out().println("EC volumes are healthy.");
        else unhealthy.forEach(row -> print(run, row));
        if (!unhealthy.isEmpty())
            throw new CommandException(unhealthy.size() + " erasure-coded volumes have missing or duplicate shards");
    }

    private static void print(CommandRun run, Row row) {
        run.out().println(row);
        if (run.flags().isOn("details"))
            row.shards.forEach((shard, servers) -> run.out().println("  shard " + shard + ": " + servers));
    }
}
