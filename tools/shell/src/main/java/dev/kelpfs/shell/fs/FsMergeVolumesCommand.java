package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.KnownCollections;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** The {@code fs.mergeVolumes} command. */
final class FsMergeVolumesCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "fs.mergeVolumes", "merge underused volumes into other volumes")
            .description("""
                Drains underused volumes by merging each into a fuller one with the same collection, replication, TTL and
                disk type. Prints the plan; -apply executes it.
                Files stay readable, because each is updated to point at the new volume
                before its old data is deleted. Afterwards, run volume.deleteEmpty to remove the drained volumes.
                Examples: fs.mergeVolumes; lock; fs.mergeVolumes -fromVolumeId=3 -toVolumeId=5,6 -apply""")
            .flags(
                    Flag.text("dir", "/", "process only files under this directory"),
                    Flag.text("fromVolumeId", "", "source volume to drain; defaults to all underused volumes"),
                    Flag.text("toVolumeId", "", "comma-separated target volume ids"),
                    Flag.text(
                            "collection",
                            "*",
                            "merge only volumes in this collection; use _default for the unnamed collection"),
                    Flag.toggle("apply", false, "move the data"))
            .runs(FsMergeVolumesCommand::run);

    private FsMergeVolumesCommand() {}

    private static void run(CommandRun run) throws CommandException, IOException {
        VolumeMerge merge = plan(run);
        List<String> plan = merge.describe();
        plan.forEach(run.out()::println);
        if (plan.isEmpty() && !run.flags().text("fromVolumeId").isEmpty()) {
            throw new CommandException(
                    "cannot merge these volumes: they must have the same collection, replication, TTL and disk"
                            + " type, and enough free space");
        }
        if (plan.isEmpty()) run.out().println("no volumes can be merged");
        else if (!run.flags().isOn("apply")) run.out().println("dry run: no data moved; use -apply to move it");
        if (plan.isEmpty() || !run.flags().isOn("apply")) return;
        run.requireLock();
        FilerClient filer = run.filer();
        String root = Paths.resolve(run, run.flags().text("dir"));
        if (!root.equals("/") && filer.find(root).isEmpty())
            throw new CommandException("directory " + root + " not found");
        long[] moved = new long[1];
        List<String> skipped = new ArrayList<>();
        EntryWalk.Visitor mover = (directory, entry) -> {
            if (!run.holdsLock()) throw new IOException(run.lockLost());
            String path = EntryWalk.join(directory, entry.getName());
            if (!entry.getHardLinkId().isEmpty() && hasDataIn(filer, entry, merge))
                skipped.add(path + ": file has hard links");
            else
                move(filer, directory, entry, merge)
                        .ifPresentOrElse(
                                count -> moved[0] += count,
                                () -> skipped.add(path + ": modified concurrently; run the command again"));
        };
        try (Progress progress = run.progress("scanning", "entries")) {
            new EntryWalk(filer, progress).below(root, mover);
        }
        run.out().println("moved " + moved[0] + " chunks");
        if (RecoveryClient.of(run.admin()).statusIfSupported().getHeldCount() > 0)
            run.out()
                    .println(
                            "drained volumes keep their held data until its window ends and its snapshots are deleted; see fs.retention");
        if (!skipped.isEmpty()) throw new CommandException("skipped: " + String.join("; ", skipped));
    }

    private static boolean hasDataIn(FilerClient filer, Entry entry, VolumeMerge merge) throws IOException {
        boolean[] found = new boolean[1];
        filer.data()
                .visitChunks(
                        entry,
                        chunk -> found[0] |= ChunkIds.of(chunk)
                                .map(FileId::volume)
                                .filter(merge::drains)
                                .isPresent());
        return found[0];
    }

    private static OptionalInt move(FilerClient filer, String directory, Entry entry, VolumeMerge merge)
            throws IOException {
        return EntryChunks.move(
                filer,
                directory,
                entry,
                chunk -> ChunkIds.of(chunk)
                        .map(FileId::volume)
                        .flatMap(source -> merge.reserve(source, chunk.getSize()))
                        .map(ReplicatedVolume::id));
    }

    private static VolumeMerge plan(CommandRun run) throws CommandException, ServerCallException {
        VolumeListResponse response = run.admin().masters().volumeList();
        long limit = response.getVolumeSizeLimitMb() << 20;
        List<ReplicatedVolume> all =
                run.admin().masters().view(response.getTopologyInfo()).volumes();
        Predicate<CollectionName> collections = KnownCollections.selected(run, "*");
        List<ReplicatedVolume> selected = all.stream()
                .filter(volume -> collections.test(volume.collection()))
                .toList();
        String from = run.flags().text("fromVolumeId");
        String to = run.flags().text("toVolumeId");
        if (from.isEmpty() && !to.isEmpty()) throw new CommandException("-toVolumeId requires -fromVolumeId");
        if (from.isEmpty()) return VolumeMerge.underused(selected, limit);
        ReplicatedVolume source = volume(selected, from);
        List<ReplicatedVolume> targets = new ArrayList<>();
        if (to.isEmpty())
            targets.addAll(
                    selected.stream().filter(volume -> !volume.equals(source)).toList());
        else for (String id : to.split(",")) targets.add(volume(selected, id));
        return VolumeMerge.exactly(source, targets, limit);
    }

    private static ReplicatedVolume volume(List<ReplicatedVolume> all, String text) throws CommandException {
        try {
            VolumeId id = VolumeId.parse(text.strip());
            return all.stream()
                    .filter(volume -> volume.id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> new CommandException("volume " + id + " not found"));
        } catch (IllegalArgumentException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}
