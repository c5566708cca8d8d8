package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The {@code fs.distributeChunks} command. */
final class FsDistributeChunksCommand {
    private static final String EVEN = "primary";
    private static final String ROUND_ROBIN = "round-robin";

    static final ShellCommand COMMAND = ShellCommand.named(
                    "fs.distributeChunks", "distribute a file's chunks across volume servers")
            .description("""
                Moves the chunks of one large file so that concurrent reads are spread across all volume servers. A replicated
                volume counts toward one of its servers. Prints the current and planned chunk count per server; -apply moves
                the chunks. The file stays readable throughout.
                Example: lock; fs.distributeChunks -path=/models/large.bin -apply""")
            .flags(
                    Flag.text("path", "", "path of the file"),
                    Flag.unsigned("nodes", 0, "number of volume servers to use; 0 means all"),
                    Flag.text(
                            "mode",
                            EVEN,
                            EVEN + ": equal number of chunks per server; " + ROUND_ROBIN
                                    + ": consecutive chunks on consecutive servers"),
                    Flag.toggle("apply", false, "move the chunks"))
            .runs(FsDistributeChunksCommand::run);

    private FsDistributeChunksCommand() {}

    private static void run(CommandRun run) throws CommandException, IOException {
        String path = Paths.resolve(run, run.required("path"));
        Entry file = Paths.entry(run, path);
        List<FileChunk> chunks = new ArrayList<>();
        run.filer().data().visitChunks(file, chunk -> {
            if (!chunk.getIsChunkManifest()) chunks.add(chunk);
        });
        chunks.sort(Comparator.comparingLong(FileChunk::getOffset));
        if (chunks.size() < 2)
            throw new CommandException(path + " has " + chunks.size() + " chunks; nothing to distribute");
        List<ReplicatedVolume> volumes = run.admin().masters().cluster().volumes();
        List<String> owners = new ArrayList<>();
        for (FileChunk chunk : chunks) owners.add(owner(volume(volumes, chunk)));
        List<ReplicatedVolume> targets = volumes.stream()
                .filter(ReplicatedVolume::isWritable)
                .filter(volume(volumes, chunks.getFirst())::hasLayoutOf)
                .toList();
        List<String> planned = planned(run, owners, targets);
        print(run, owners, planned);
        if (!run.flags().isOn("apply") || owners.equals(planned)) return;
        run.requireLock();
        move(run, path, file, chunks, owners, planned, targets);
    }

    private static List<String> planned(CommandRun run, List<String> owners, List<ReplicatedVolume> targets)
            throws CommandException {
        List<String> servers = targets.stream()
                .map(FsDistributeChunksCommand::owner)
                .distinct()
                .sorted()
                .toList();
        long maxNodes = run.flags().unsigned("nodes");
        if (maxNodes > 0 && maxNodes < servers.size()) servers = servers.subList(0, (int) maxNodes);
        if (servers.size() < 2) {
            throw new CommandException(
                    "at least two volume servers with compatible writable volumes are required, got " + servers);
        }
        String mode = run.flags().text("mode");
        if (mode.equals(EVEN)) return ChunkSpread.even(owners, servers);
        if (mode.equals(ROUND_ROBIN)) return ChunkSpread.roundRobin(owners.size(), servers);
        throw new CommandException("-mode must be " + EVEN + " or " + ROUND_ROBIN + ", got \"" + mode + "\"");
    }

    private static void print(CommandRun run, List<String> owners, List<String> planned) {
        Map<String, int[]> counts = new TreeMap<>();
        owners.forEach(owner -> counts.computeIfAbsent(owner, same -> new int[2])[0]++);
        planned.forEach(owner -> counts.computeIfAbsent(owner, same -> new int[2])[1]++);
        counts.forEach((server, count) -> run.out().println(server + " has " + count[0] + " chunks => " + count[1]));
        if (owners.equals(planned)) run.out().println("nothing to do");
        else if (!run.flags().isOn("apply")) run.out().println("dry run: no chunks moved; use -apply to move them");
    }

    private static void move(
            CommandRun run,
            String path,
            Entry file,
            List<FileChunk> chunks,
            List<String> owners,
            List<String> planned,
            List<ReplicatedVolume> targets)
            throws CommandException, IOException {
        Map<FileChunk, VolumeId> moved = new HashMap<>();
        for (int i = 0; i < chunks.size(); i++) {
            String server = planned.get(i);
            if (server.equals(owners.get(i))) continue;
            List<ReplicatedVolume> candidates = targets.stream()
                    .filter(volume -> owner(volume).equals(server))
                    .toList();
            moved.put(chunks.get(i), candidates.get(i % candidates.size()).id());
        }
        FilerClient filer = run.filer();
        int count = EntryChunks.move(
                        filer, EntryName.of(path).directory(), file, chunk -> Optional.ofNullable(moved.get(chunk)))
                .orElseThrow(() -> new CommandException(path + " was modified concurrently; run the command again"));
        run.out().println("moved " + count + " chunks");
    }

    private static ReplicatedVolume volume(List<ReplicatedVolume> volumes, FileChunk chunk) throws CommandException {
        VolumeId id = ChunkIds.of(chunk)
                .map(FileId::volume)
                .orElseThrow(() -> new CommandException("invalid file id \"" + chunk.getFileId() + "\""));
        return volumes.stream()
                .filter(volume -> volume.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new CommandException("no connected server has volume " + id));
    }

    /**
     * Returns the server that a volume counts toward. For a replicated volume, one replica is chosen deterministically
     * by volume id.
     */
    private static String owner(ReplicatedVolume volume) {
        List<String> servers =
                volume.servers().stream().map(StorageServer::id).sorted().toList();
        return servers.get((int) (volume.id().value() % servers.size()));
    }
}
