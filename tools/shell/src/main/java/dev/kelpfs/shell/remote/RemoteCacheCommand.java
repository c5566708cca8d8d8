package dev.kelpfs.shell.remote;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.progress.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The {@code remote.cache} command. Source: docs/protocol/shell.md, Command overview. */
public final class RemoteCacheCommand implements ShellCommand {
    @Override
    public String name() {
        return "remote.cache";
    }

    @Override
    public String summary() {
        return "cache the content of files in a mounted bucket";
    }

    @Override
    public String description() {
        return """
                Syncs the metadata of a mounted bucket, then fetches the content of all files that are not cached yet.

                    remote.cache -dir=/buckets/photos/2026 -include=*.jpg""";
    }

    @Override
    public FlagTable flags() {
        List<Flag> flags = new ArrayList<>(FileFilter.FLAGS);
        flags.add(Flag.text("dir", "", "mounted directory or one of its subdirectories"));
        flags.add(Flag.toggle("deleteLocalExtra", true, "also delete local files whose remote objects were deleted"));
        flags.add(Flag.toggle("dryRun", false, "only list the files that would be cached"));
        flags.add(Flag.toggle("cacheContent", true, "use -cacheContent=false to sync only the metadata"));
        for (String flagName : List.of("concurrent", "chunkConcurrency", "downloadConcurrency")) {
            flags.add(Flag.integer(flagName, 0, "download concurrency")
                    .unneeded("files are fetched one at a time, and the filer downloads each in parallel parts"));
        }
        return FlagTable.bare(flags);
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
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
    private static MountedDirectory.FileVisitor missing(FileFilter filter, MountedDirectory.FileVisitor visitor) {
        return (parent, file) -> {
            boolean isCached = file.getChunksCount() > 0
                    || file.getContent().size() > 0
                    || file.getRemoteEntry().getRemoteSize() == 0;
            if (!isCached && filter.matches(file)) visitor.visit(parent, file);
        };
    }
}
