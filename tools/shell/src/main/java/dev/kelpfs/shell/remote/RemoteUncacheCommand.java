package dev.kelpfs.shell.remote;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import dev.kelpfs.wire.filer.WriteCondition;
import dev.kelpfs.wire.filer.WriteCondition.Clause;
import dev.kelpfs.wire.filer.WriteCondition.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The {@code remote.uncache} command. Source: docs/protocol/shell.md, Command overview. */
public final class RemoteUncacheCommand implements ShellCommand {
    @Override
    public String name() {
        return "remote.uncache";
    }

    @Override
    public String summary() {
        return "evict cached content of files in a mounted bucket";
    }

    @Override
    public String description() {
        return """
                Evicts the cached content of files that also exist in the remote storage. Skips files with changes that have
                not been written back, and files whose remote object was overwritten or deleted. The next read fetches the
                content again.

                    remote.uncache -dir=/buckets/photos -minSize=1048576""";
    }

    @Override
    public FlagTable flags() {
        List<Flag> flags = new ArrayList<>(FileFilter.FLAGS);
        flags.add(Flag.text("dir", "", "mounted directory or one of its subdirectories; defaults to all mounts"));
        return FlagTable.bare(flags);
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        FileFilter filter = FileFilter.of(run);
        MountedDirectory.runOnAll(run, directory -> {
            int[] freed = new int[1];
            int[] localOnly = new int[1];
            Map<String, String> objects = directory.objects();
            try (Progress progress = run.progress("scanning", "files")) {
                directory.visit((parent, file) -> {
                    progress.add(1, 0);
                    boolean isInBoth = file.getChunksCount() > 0
                            && MetadataRule.isUnchanged(file)
                            && file.getRemoteEntry().getLastLocalSyncTsNs() > 0;
                    if (!isInBoth || !filter.matches(file)) return;
                    if (!file.getRemoteEntry().getRemoteETag().equals(objects.get(parent + "/" + file.getName()))) {
                        localOnly[0]++;
                        return;
                    }
                    directory.filer().update(request(parent, file));
                    freed[0]++;
                });
            }
            if (localOnly[0] > 0) {
                run.out()
                        .println("kept " + localOnly[0] + " cached files whose content no longer exists in "
                                + directory.location().storage() + "; see remote.meta.sync");
            }
            run.out()
                    .println(directory.path() + ": evicted " + freed[0] + " files; their content is now only in "
                            + directory.location().storage());
        });
    }

    /** Builds the eviction request, which is rejected if the file was modified after it was listed. */
    private static UpdateEntryRequest request(String directory, Entry file) {
        Entry evicted = file.toBuilder()
                .clearChunks()
                .setRemoteEntry(file.getRemoteEntry().toBuilder().setLastLocalSyncTsNs(0))
                .build();
        Clause unchanged = Clause.newBuilder()
                .setKind(Kind.IF_UNMODIFIED_SINCE)
                .setUnixTime(file.getAttributes().getMtime())
                .build();
        // The modification time has a resolution of one second, so compare the chunks as well.
        Clause.Builder sameData = Clause.newBuilder().setKind(Kind.IF_CHUNKS_EQUAL);
        file.getChunksList().forEach(chunk -> ChunkIds.of(chunk).ifPresent(id -> sameData.addFids(id.toString())));
        return UpdateEntryRequest.newBuilder()
                .setDirectory(directory)
                .setEntry(evicted)
                .setCondition(WriteCondition.newBuilder().addClauses(unchanged).addClauses(sameData))
                .addSignatures(RemoteMounts.SIGNATURE)
                .build();
    }
}
