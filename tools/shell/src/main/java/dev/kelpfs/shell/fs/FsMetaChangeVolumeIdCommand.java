package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code fs.meta.changeVolumeId} command. */
final class FsMetaChangeVolumeIdCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "fs.meta.changeVolumeId", "change the volume ids in file metadata")
            .description("""
                Rewrites volume ids in all entries under a directory, for volumes that were renumbered, e.g. when imported
                from another cluster. Without -apply, only lists the affected files. Before updating an entry, verifies that
                its data exists in the new volume; any data in the old volume is deleted afterwards.
                Example: fs.meta.changeVolumeId -dir=/pictures -fromVolumeId=3 -toVolumeId=17 -apply""")
            .flags(
                    Flag.text("dir", "/", "process only files under this directory"),
                    Flag.text("mapping", "", "mapping file with one line per volume, e.g. 1 => 2"),
                    Flag.text("fromVolumeId", "", "old volume id; alternative to -mapping"),
                    Flag.text("toVolumeId", "", "new volume id; alternative to -mapping"),
                    Flag.toggle("apply", false, "save the updated entries"),
                    Flag.toggle("force", false, "update entries even if their data is missing from the new volume"))
            .runs(FsMetaChangeVolumeIdCommand::run);

    private FsMetaChangeVolumeIdCommand() {}

    /** Tally of updated and skipped files. */
    private static final class Counts {
        private int changed;
        private final List<String> skipped = new ArrayList<>();
    }

    private static void run(CommandRun run) throws CommandException, IOException {
        Map<Integer, Integer> volumes = mapping(run);
        FilerClient filer = run.filer();
        ChunkCheck check = new ChunkCheck(run.admin());
        boolean isApplied = run.flags().isOn("apply");
        Counts counts = new Counts();
        String root = Paths.resolve(run, run.flags().text("dir"));
        if (!root.equals("/")) Paths.entry(run, root);
        EntryWalk.Visitor change = (directory, entry) -> {
            String path = EntryWalk.join(directory, entry.getName());
            ChunkVolumes ids = new ChunkVolumes(filer.data(), path, volumes, false);
            try {
                ids.rename(entry.getChunksList());
            } catch (IOException e) {
                counts.skipped.add(path + ": cannot read its chunk manifest: " + e.getMessage());
                return;
            }
            if (ids.renamed().isEmpty()) return;
            Optional<String> problem = run.flags().isOn("force") ? Optional.empty() : check.firstProblem(ids.renamed());
            if (problem.isPresent()) {
                counts.skipped.add(path + ": " + problem.get());
                return;
            }
            if (isApplied && !apply(filer, directory, entry, volumes)) {
                counts.skipped.add(path + ": modified concurrently; run the command again");
                return;
            }
            run.out().println(path);
            counts.changed++;
        };
        try (Progress progress = run.progress("scanning", "entries")) {
            new EntryWalk(filer, progress).below(root, change);
        }
        run.out()
                .println(counts.changed
                        + (isApplied ? " files updated" : " files would be updated; use -apply to update them"));
        if (!counts.skipped.isEmpty()) throw new CommandException("skipped: " + String.join("; ", counts.skipped));
    }

    /**
     * Saves the entry with the remapped volume ids.
     *
     * @return false if the entry was modified concurrently
     */
    private static boolean apply(FilerClient filer, String directory, Entry entry, Map<Integer, Integer> volumes)
            throws IOException {
        ChunkVolumes ids = new ChunkVolumes(filer.data(), EntryWalk.join(directory, entry.getName()), volumes, true);
        List<FileChunk> renamed;
        try {
            renamed = ids.rename(entry.getChunksList());
        } catch (IOException e) {
            filer.data().discard(ids.stored());
            throw e;
        }
        return EntryChunks.replace(filer, directory, entry, renamed, ids.stored());
    }

    private static Map<Integer, Integer> mapping(CommandRun run) throws CommandException, IOException {
        String file = run.flags().text("mapping");
        String from = run.flags().text("fromVolumeId");
        String to = run.flags().text("toVolumeId");
        boolean isPair = !from.isEmpty() && !to.isEmpty();
        if (file.isEmpty() != isPair)
            throw new CommandException("specify either -mapping, or both -fromVolumeId and -toVolumeId");
        List<String> lines =
                isPair ? List.of(from + " => " + to) : Files.readAllLines(LocalPath.of(file), StandardCharsets.UTF_8);
        Map<Integer, Integer> volumes = new HashMap<>();
        for (String line : lines) {
            if (line.isBlank()) continue;
            String[] ids = line.split("=>", -1);
            try {
                if (ids.length != 2)
                    throw new IllegalArgumentException("expected a line such as 1 => 2, got \"" + line + "\"");
                volumes.put(
                        VolumeId.parse(ids[0].strip()).bits(),
                        VolumeId.parse(ids[1].strip()).bits());
            } catch (IllegalArgumentException e) {
                throw new CommandException(String.valueOf(e.getMessage()));
            }
        }
        return volumes;
    }
}
