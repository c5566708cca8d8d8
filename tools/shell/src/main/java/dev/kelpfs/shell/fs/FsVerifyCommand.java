package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.PastChanges;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.CollectionTotals;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The {@code fs.verify} command. */
final class FsVerifyCommand {
    private static final int MAX_CONCURRENCY = 10_000;

    static final ShellCommand COMMAND = ShellCommand.named(
                    "fs.verify", "verify that file data exists on the volume servers")
            .description("""
                Checks that every replica of every chunk exists on its volume server, and lists the files with missing chunks.
                Fails if there are any. Files modified during the check are skipped.
                Example: fs.verify -modifyTimeAgo=24h /pictures""")
            .flags(
                    Flag.toggle("v", false, "also list healthy files"),
                    Flag.duration("modifyTimeAgo", "0", "check only files modified within this duration; 0 checks all"),
                    Flag.toggle(
                            "metadataFromLog",
                            false,
                            "with -modifyTimeAgo: find files from the change log instead of scanning directories"),
                    Flag.integer(
                            "concurrency",
                            0,
                            "maximum number of concurrent checks per volume server; 0 for "
                                    + ChunkCheck.DEFAULT_CONCURRENCY),
                    CommandRun.FORMAT)
            .takesArguments()
            .runs(FsVerifyCommand::run);

    private FsVerifyCommand() {}

    private static void run(CommandRun run) throws CommandException, IOException {
        boolean json = run.wantsJson();
        int concurrency = (int) run.flags().integer("concurrency", 0, MAX_CONCURRENCY, CommandException::new);
        FilerClient filer = run.filer();
        String path = Paths.oneOrCurrent(run);
        if (!Selection.isDirectory(filer, path)) throw new CommandException(path + " is not a directory");
        Duration age = run.flags().duration("modifyTimeAgo");
        long since = age.isZero()
                ? Long.MIN_VALUE
                : run.admin().clock().instant().minus(age).getEpochSecond();
        boolean isFromLog = run.flags().isOn("metadataFromLog");
        if (isFromLog && age.isZero()) throw new CommandException("-metadataFromLog requires -modifyTimeAgo");
        FileVerification.Source files = isFromLog
                ? visitor -> changed(filer, path, since, visitor)
                : visitor -> new EntryWalk(filer).below(path, visitor);
        long[] count = new long[2];
        FileVerification.Reporter report = result -> {
            boolean isComplete = result.problem().isEmpty();
            count[isComplete ? 0 : 1]++;
            if (isComplete && !run.flags().isOn("v")) return;
            if (json) run.json(result);
            else if (isComplete)
                run.out().println("file: " + result.path() + " needles:" + result.chunks() + " verified");
            else run.out().println("file: " + result.path() + ": " + result.problem());
        };
        try (Progress progress = run.progress("checking", "chunks")) {
            // The total is unknown when only a subset of files is checked.
            if (path.equals("/") && age.isZero())
                progress.withTotal(CollectionTotals.files(run.admin().masters().cluster()), 0);
            new FileVerification(
                            filer,
                            new ChunkCheck(
                                    run.admin(), concurrency == 0 ? ChunkCheck.DEFAULT_CONCURRENCY : concurrency))
                    .check(
                            files,
                            entry -> isFromLog || entry.getAttributes().getMtime() >= since,
                            report.countedBy(progress));
        }
        if (!json) run.out().println("verified " + count[0] + " files, error " + count[1] + " files");
        if (count[1] > 0) throw new CommandException(count[1] + " files have missing data");
    }

    /**
     * Visits the files that changed since the given time, in their current state. Skips superseded changes and deleted
     * files.
     */
    private static void changed(FilerClient filer, String path, long sinceSeconds, EntryWalk.Visitor visitor)
            throws IOException {
        String prefix = path.equals("/") ? path : path + "/";
        PastChanges.entries(filer, Math.max(1, TimeUnit.SECONDS.toNanos(sinceSeconds)), (directory, entry) -> {
            if (!(directory + "/").startsWith(prefix)) return;
            Optional<Entry> current = filer.find(EntryWalk.join(directory, entry.getName()));
            if (current.isPresent() && ids(current.get()).equals(ids(entry))) visitor.visit(directory, current.get());
        });
    }

    private static List<Optional<FileId>> ids(Entry entry) {
        return entry.getChunksList().stream().map(ChunkIds::of).toList();
    }
}
