package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The {@code fs.log.purge} command. */
public final class FsLogPurgeCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.unsigned("daysAgo", 365, "keep logs modified within this many days"),
            Flag.toggle("v", false, "print each deleted daily directory")));
    private static final String LOG = "/topics/.system/log";
    private static final long MAX_DAYS = 100_000;

    @Override
    public String name() {
        return "fs.log.purge";
    }

    @Override
    public String summary() {
        return "purge old metadata change logs";
    }

    @Override
    public String description() {
        return """
                SeaweedFS filers store their change log as files, one directory per day, and never delete them. Use this
                command to purge logs left behind by SeaweedFS. Kelp filers do not need it: they retain the last 30 days
                of changes in their metadata store.
                Example: fs.log.purge -daysAgo=7""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        run.rejectArguments();
        long days = run.flags().unsigned("daysAgo");
        if (days < 0 || days > MAX_DAYS) {
            throw new CommandException(
                    "-daysAgo must be between 0 and " + MAX_DAYS + ", got " + Long.toUnsignedString(days));
        }
        long since = run.admin().clock().instant().minus(Duration.ofDays(days)).getEpochSecond();
        FilerClient filer = run.admin().filer().client();
        List<String> old = new ArrayList<>();
        new EntryWalk(filer).children(LOG, "", (directory, day) -> {
            if (isOld(day, since)) old.add(day.getName());
        });
        for (String day : old) {
            filer.delete(DeleteEntryRequest.newBuilder()
                    .setDirectory(LOG)
                    .setName(day)
                    .setIsRecursive(true)
                    .setIsDeleteData(true)
                    .build());
            if (run.flags().isOn("v")) run.out().println("deleted " + EntryWalk.join(LOG, day));
        }
        run.out().println("deleted " + old.size() + " days of change logs");
    }

    private static boolean isOld(Entry day, long sinceEpochSeconds) {
        return day.getIsDirectory() && day.getAttributes().getMtime() < sinceEpochSeconds;
    }
}
