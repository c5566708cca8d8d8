package dev.kelpfs.shell.remote;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.remote.MetadataRule;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The {@code remote.unmount} command. Source: docs/protocol/shell.md, Command overview. */
final class RemoteUnmountCommand {
    private static final int MAX_LISTED = 10;

    static final ShellCommand COMMAND = ShellCommand.named(
                    "remote.unmount", "unmount a remote bucket without modifying it")
            .description("""
                Unmounts a directory and removes the files that came from the remote storage, which is not modified.
                Rejected if some content exists only locally, because it was not written back or was deleted remotely;
                -force unmounts anyway and keeps those files.

                    remote.unmount -dir=/buckets/photos""")
            .flags(
                    Flag.text("dir", "", "mounted directory"),
                    Flag.toggle(
                            "force", false, "unmount even if some content exists only locally; those files are kept"))
            .runs(RemoteUnmountCommand::run);

    private RemoteUnmountCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        MountedDirectory.run(run, directory -> {
            if (!directory.definitions().mounts().all().containsKey(directory.path())) {
                throw new CommandException(
                        directory.path() + " is not a mount point; unmount the mounted directory itself");
            }
            boolean isForced = run.flags().isOn("force");
            Set<String> localOnly = localOnly(directory, isForced);
            if (!localOnly.isEmpty() && !isForced) {
                throw new CommandException(localOnly.size()
                        + " files have local changes that were not written back, or were deleted or overwritten in "
                        + directory.location().storage() + ", including "
                        + String.join(", ", localOnly.stream().limit(MAX_LISTED).toList())
                        + "; run weed filer.remote.sync, or use -force to unmount and keep them");
            }
            // Remove the mount first, so that the file deletions are not replicated to the remote storage.
            directory.definitions().unmount(directory.path());
            try (Progress progress = run.progress("removing", "entries")) {
                remove(directory.filer(), directory.path(), localOnly, progress);
            }
        });
    }

    /**
     * Returns the paths of files whose content exists only locally.
     *
     * @param isForced whether to tolerate an unreachable remote storage
     */
    private static Set<String> localOnly(MountedDirectory directory, boolean isForced)
            throws IOException, CommandException {
        Set<String> changed = new LinkedHashSet<>();
        Map<String, String> cached = new LinkedHashMap<>();
        directory.visit((parent, file) -> {
            String path = parent + "/" + file.getName();
            if (!MetadataRule.isUnchanged(file)) changed.add(path);
            else if (file.getChunksCount() > 0)
                cached.put(path, file.getRemoteEntry().getRemoteETag());
        });
        if (cached.isEmpty()) return changed;
        Map<String, String> objects = Map.of();
        try {
            objects = directory.objects();
        } catch (IOException e) {
            if (!isForced) throw e;
        }
        for (Map.Entry<String, String> cachedFile : cached.entrySet()) {
            if (!cachedFile.getValue().equals(objects.get(cachedFile.getKey()))) changed.add(cachedFile.getKey());
        }
        return changed;
    }

    /** Removes the files that came from the remote storage, and then any empty directories. */
    private static void remove(FilerClient filer, String directory, Set<String> kept, Progress progress)
            throws IOException {
        for (Listing entries = filer.list(directory); entries.hasNext(); ) {
            Entry entry = entries.next();

            if (entry.getIsDirectory()) remove(filer, directory + "/" + entry.getName(), kept, progress);
            boolean existsRemotely =
                    MetadataRule.isUnchanged(entry) && !kept.contains(directory + "/" + entry.getName());
            if (entry.getIsDirectory() || existsRemotely) delete(filer, directory, entry);
            progress.add(1, 0);
        }
    }

    private static void delete(FilerClient filer, String directory, Entry entry) throws IOException {
        try {
            // Delete conditionally, so that a concurrently modified file is kept.
            filer.delete(new EntryName(directory, entry.getName())
                    .deletion()
                    .setIfNotModifiedAfter(
                            entry.getIsDirectory() ? 0 : entry.getAttributes().getMtime())
                    .addSignatures(RemoteMounts.SIGNATURE)
                    .build());
        } catch (FilerException e) {
            if (e.reason() != Reason.NOT_EMPTY) throw e;
        }
    }
}
