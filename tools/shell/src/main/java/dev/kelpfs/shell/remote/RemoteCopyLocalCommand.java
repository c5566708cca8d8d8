package dev.kelpfs.shell.remote;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.sync.remote.BucketUpdate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The {@code remote.copy.local} command. Source: docs/protocol/shell.md, Command overview. */
final class RemoteCopyLocalCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "remote.copy.local", "upload local files that are missing from a mounted bucket")
            .description("""
                Does a one-time upload of the files in a mounted directory that are missing remotely; weed filer.remote.sync
                does this continuously and tracks changes. With -delete, remote objects with no local file are deleted after
                the upload; run remote.meta.sync first, or objects added by other clients will be deleted too.

                    remote.copy.local -dir=/buckets/photos -dryRun""")
            .flags(FileFilter.FLAGS)
            .flags(
                    Flag.text("dir", "", "mounted directory or one of its subdirectories"),
                    Flag.toggle("forceUpdate", false, "also upload files that exist remotely, overwriting them"),
                    Flag.toggle(
                            "delete",
                            false,
                            "also delete remote objects that have no local file; only the name filters apply to them"),
                    Flag.toggle("dryRun", false, "only list the planned operations"),
                    Flag.integer("concurrent", 0, "upload concurrency")
                            .unneeded(
                                    "files are uploaded one at a time; weed filer.remote.sync uploads 32 in parallel"))
            .runs(RemoteCopyLocalCommand::run);

    private RemoteCopyLocalCommand() {}

    private static void run(CommandRun run) throws CommandException, IOException, InterruptedException {
        FileFilter filter = FileFilter.of(run);
        String directory = MountedDirectory.path(run);
        try (BucketUpdate update = BucketUpdate.of(
                run.filer(),
                directory,
                run.flags().isOn("forceUpdate"),
                filter::matches,
                run.admin().ticker())) {
            List<String> failed = new ArrayList<>();
            int uploaded = applyToAll(run, "COPY", update.uploads(), update::upload, failed);
            if (!failed.isEmpty()) {
                throw new CommandException("failed to upload " + failed.size() + " files, including "
                        + failed.getFirst() + "; nothing was deleted");
            }
            List<String> surplus = run.flags().isOn("delete") ? update.orphanedObjects() : List.of();
            surplus = surplus.stream().filter(filter::matchesName).toList();
            int deleted = applyToAll(run, "DELETE", surplus, update::delete, failed);
            run.out().println(uploaded + " files uploaded, " + deleted + " objects deleted");
            if (!failed.isEmpty()) throw new CommandException("failed to delete " + failed.size() + " objects");
        }
    }

    /** An operation on one path. */
    @FunctionalInterface
    private interface Work {
        void run(String path) throws IOException;
    }

    private static int applyToAll(CommandRun run, String label, List<String> paths, Work work, List<String> failed) {
        int done = 0;
        try (Progress progress = run.progress(label, "files").withTotal(paths.size(), 0)) {
            for (String path : paths) {
                run.out().println(label + ": " + path);
                if (run.flags().isOn("dryRun")) continue;
                try {
                    work.run(path);
                    done++;
                } catch (IOException e) {
                    run.err().println(path + ": " + e.getMessage());
                    failed.add(path);
                }
                progress.add(1, 0);
            }
        }
        return done;
    }
}
