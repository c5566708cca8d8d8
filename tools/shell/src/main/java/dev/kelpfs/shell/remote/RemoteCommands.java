package dev.kelpfs.shell.remote;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.FileRewrites;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.remote.MetadataRule;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code remote.*} commands. The longer ones have their own files. */
public final class RemoteCommands {
    private RemoteCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("remote.meta.sync", "sync the metadata of a mounted bucket")
                        .description("""
                Lists a mounted bucket again and updates the local metadata. If an object was overwritten, its cached
                content is dropped. Locally modified files are not updated.

                    remote.meta.sync -dir=/buckets/photos""")
                        .flags(
                                Flag.text("dir", "", "mounted directory or one of its subdirectories"),
                                Flag.toggle(
                                        "delete", true, "also delete local files whose remote objects were deleted"),
                                Flag.toggle("statFiles", false, "look up the content encoding of each new object")
                                        .ignored("content encoding lookup; gzip-encoded objects are read as gzip data"))
                        .runs(RemoteCommands::syncMetadata),
                ShellCommand.named("remote.cache", "cache the content of files in a mounted bucket")
                        .description("""
                Syncs the metadata of a mounted bucket, then fetches the content of all files that are not cached yet.

                    remote.cache -dir=/buckets/photos/2026 -include=*.jpg""")
                        .flags(cacheFlags())
                        .runs(RemoteCommands::cache),
                ShellCommand.named("remote.uncache", "evict cached content of files in a mounted bucket")
                        .description("""
                Evicts the cached content of files that also exist in the remote storage. Skips files with changes that have
                not been written back, and files whose remote object was overwritten or deleted. The next read fetches the
                content again.

                    remote.uncache -dir=/buckets/photos -minSize=1048576""")
                        .flags(FileFilter.FLAGS)
                        .flags(Flag.text(
                                "dir", "", "mounted directory or one of its subdirectories; defaults to all mounts"))
                        .runs(RemoteCommands::uncache),
                RemoteConfigureCommand.COMMAND,
                RemoteCopyLocalCommand.COMMAND,
                RemoteMountBucketsCommand.COMMAND,
                RemoteMountCommand.COMMAND,
                RemoteUnmountCommand.COMMAND);
    }

    private static void syncMetadata(CommandRun run) throws CommandException, ServerCallException {
        MountedDirectory.run(
                run, directory -> directory.syncMetadata(run, run.flags().isOn("delete")));
    }

    private static void cache(CommandRun run) throws CommandException, ServerCallException {
        FileFilter filter = FileFilter.of(run);
        boolean isDryRun = run.flags().isOn("dryRun");
        MountedDirectory.run(run, directory -> {
            if (!isDryRun) directory.syncMetadata(run, run.flags().isOn("deleteLocalExtra"));
            if (!run.flags().isOn("cacheContent")) return;
            if (isDryRun)
                directory.visit(missing(
                        filter, (parent, file) -> run.out().println("CACHE: " + parent + "/" + file.getName())));
            else fetch(run, directory, filter);
        });
    }

    private static void fetch(CommandRun run, MountedDirectory directory, FileFilter filter)
            throws IOException, CommandException {
        // List once up front to get the totals for the ETA; listing is cheap compared to fetching content.
        long[] totals = new long[2];
        directory.visit(missing(filter, (_, file) -> {
            totals[0]++;
            totals[1] += file.getRemoteEntry().getRemoteSize();
        }));
        int[] fetched = new int[1];
        List<String> failed = new ArrayList<>();
        try (Progress progress = run.progress("fetching", "files").withTotal(totals[0], totals[1])) {
            directory.visit(missing(filter, (parent, file) -> {
                String path = parent + "/" + file.getName();
                run.out().println("CACHE: " + path);
                try {
                    directory.filer().fetchRemote(path);
                    fetched[0]++;
                } catch (IOException e) {
                    run.err().println(path + ": " + e.getMessage());
                    failed.add(path);
                }
                progress.add(1, file.getRemoteEntry().getRemoteSize());
            }));
        }
        run.out().println(fetched[0] + " files fetched");
        if (!failed.isEmpty()) throw new CommandException("failed to fetch " + failed.size() + " files");
    }

    /** Wraps a visitor so that it sees only matching files that are not cached. */
    private static EntryWalk.Visitor missing(FileFilter filter, EntryWalk.Visitor visitor) {
        return (parent, file) -> {
            boolean isCached = file.getChunksCount() > 0
                    || file.getContent().size() > 0
                    || file.getRemoteEntry().getRemoteSize() == 0;
            if (!isCached && filter.matches(file)) visitor.visit(parent, file);
        };
    }

    private static List<Flag> cacheFlags() {
        List<Flag> flags = new ArrayList<>(FileFilter.FLAGS);
        flags.add(Flag.text("dir", "", "mounted directory or one of its subdirectories"));
        flags.add(Flag.toggle("deleteLocalExtra", true, "also delete local files whose remote objects were deleted"));
        flags.add(Flag.toggle("dryRun", false, "only list the files that would be cached"));
        flags.add(Flag.toggle("cacheContent", true, "use -cacheContent=false to sync only the metadata"));
        for (String flagName : List.of("concurrent", "chunkConcurrency", "downloadConcurrency")) {
            flags.add(Flag.integer(flagName, 0, "download concurrency")
                    .unneeded("files are fetched one at a time, and the filer downloads each in parallel parts"));
        }
        return flags;
    }

    private static void uncache(CommandRun run) throws CommandException, ServerCallException {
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
                    if (FileRewrites.apply(
                            directory.filer(),
                            List.of(RemoteMounts.SIGNATURE),
                            parent,
                            file,
                            current -> evicted(current, file))) freed[0]++;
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

    /** Returns the file without its cached content, unless it was modified after it was listed. */
    private static Optional<Entry> evicted(Entry file, Entry listed) {
        if (!MetadataRule.isUnchanged(file) || !file.getRemoteEntry().equals(listed.getRemoteEntry()))
            return Optional.empty();
        return Optional.of(file.toBuilder()
                .clearChunks()
                .setRemoteEntry(file.getRemoteEntry().toBuilder().setLastLocalSyncTsNs(0))
                .build());
    }
}
