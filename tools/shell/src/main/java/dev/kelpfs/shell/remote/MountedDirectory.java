package dev.kelpfs.shell.remote;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.remote.ListingStamp;
import dev.kelpfs.remote.MetadataRule.Action;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A mount point or one of its subdirectories, as the target of a command.
 *
 * @param location the remote location, whose {@code key} is the object key prefix, with a trailing slash unless empty
 */
record MountedDirectory(FilerClient filer, RemoteDefinitions definitions, String path, Location location) {

    /** An operation on a directory. */
    @FunctionalInterface
    interface Work {
        void run(MountedDirectory directory) throws IOException, CommandException;
    }

    /** Runs a command on the directory given by {@code -dir}. */
    static void run(CommandRun run, Work work) throws CommandException, ServerCallException {

        run(run, List.of(path(run)), work);
    }

    /** Runs a command on the directory given by {@code -dir}, or on all mounts if the flag is empty. */
    static void runOnAll(CommandRun run, Work work) throws CommandException, ServerCallException {

        if (!run.flags().text("dir").isEmpty()) {
            run(run, List.of(path(run)), work);
            return;
        }
        try {
            RemoteDefinitions definitions =
                    new RemoteDefinitions(run.filer(), run.admin().clock());
            run(run, List.copyOf(definitions.mounts().all().keySet()), work);
        } catch (IOException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    private static void run(CommandRun run, List<String> paths, Work work)
            throws CommandException, ServerCallException {
        FilerClient filer = run.filer();
        try {
            RemoteDefinitions definitions =
                    new RemoteDefinitions(filer, run.admin().clock());
            for (String path : paths) {
                Location found = definitions
                        .mounts()
                        .locate(path)
                        .orElseThrow(() -> new CommandException(
                                path + " is not under a remote mount; run remote.mount to list the mounts"));
                String key = found.key().isEmpty() || found.key().endsWith("/") ? found.key() : found.key() + "/";
                work.run(new MountedDirectory(
                        filer, definitions, path, new Location(found.storage(), found.bucket(), key)));
            }
        } catch (IOException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the value of {@code -dir} without a trailing slash. */
    static String path(CommandRun run) throws CommandException {
        String path = run.required("dir");
        while (path.length() > 1 && path.endsWith("/")) path = path.substring(0, path.length() - 1);
        if (!path.startsWith("/") || path.length() == 1) {
            throw new CommandException("-dir must be an absolute directory such as /buckets/x, got " + path);
        }
        return path;
    }

    /** Syncs the entries with the remote storage and prints a summary. */
    void syncMetadata(CommandRun run, boolean deleteExtra) throws IOException, CommandException {
        try (RemoteStorage storage = definitions.open(location.storage());
                Progress progress = run.progress("syncing metadata", "objects")) {
            Map<Action, Integer> counts =
                    new MetadataSync(filer, storage, path, location).run(deleteExtra, () -> progress.add(1, 0));
            run.out()
                    .println(path + ": " + counts.getOrDefault(Action.CREATE, 0) + " created, "
                            + counts.getOrDefault(Action.UPDATE, 0) + " updated, "
                            + counts.getOrDefault(Action.DELETE, 0) + " deleted, " + counts.getOrDefault(Action.SAME, 0)
                            + " unchanged, " + counts.getOrDefault(Action.KEEP, 0) + " skipped (modified locally)");
            int unusable = counts.getOrDefault(Action.UNUSABLE, 0);
            if (unusable > 0)
                throw new CommandException(
                        unusable + " objects were skipped because their keys are not valid file paths");
        }
    }

    /** Returns the current ETags of the remote objects, keyed by local path. */
    Map<String, String> objects() throws IOException, CommandException {
        Map<String, String> etags = new HashMap<>();
        try (RemoteStorage storage = definitions.open(location.storage())) {
            storage.list(
                    location.bucket(),
                    location.key(),
                    object -> etags.put(
                            path + "/" + object.key().substring(location.key().length()), object.etag()));
        }
        return etags;
    }

    /** Visits all files under the directory, recursively, without loading the unused directories of a lazy mount. */
    void visit(EntryWalk.Visitor visitor) throws IOException {
        if (filer.find(path).filter(ListingStamp::isPending).isEmpty()) visit(path, visitor);
    }

    private void visit(String directory, EntryWalk.Visitor visitor) throws IOException {
        for (Listing entries = filer.list(directory); entries.hasNext(); ) {
            Entry entry = entries.next();

            if (!entry.getIsDirectory()) visitor.visit(directory, entry);
            else if (!ListingStamp.isPending(entry)) visit(directory + "/" + entry.getName(), visitor);
        }
    }
}
