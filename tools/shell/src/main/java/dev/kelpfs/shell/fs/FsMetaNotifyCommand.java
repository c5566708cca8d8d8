package dev.kelpfs.shell.fs;

import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.sync.notify.ExistingEntries;
import dev.kelpfs.sync.notify.NotificationQueue;
import dev.kelpfs.sync.notify.NotificationSettings;
import java.io.IOException;
import java.util.List;

/** The {@code fs.meta.notify} command. Source: docs/protocol/shell.md, Filer commands. */
public final class FsMetaNotifyCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of());

    @Override
    public String name() {
        return "fs.meta.notify";
    }

    @Override
    public String summary() {
        return "send events for existing files to the queues in notification.toml";
    }

    @Override
    public String description() {
        return """
                Sends a create event for each file and directory under a path to all queues enabled in the local
                notification.toml. Filers publish only changes, so use this to backfill a new consumer with
                existing files. Directories that hold credentials are skipped.
                Example: fs.meta.notify /pictures""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException, IOException, InterruptedException {
        String path = Paths.oneOrCurrent(run);
        List<NotificationQueue> queues = queues(run);
        try {
            if (!path.equals("/")) Paths.entry(run, path);
            ExistingEntries.Told told;
            try (Progress _ = run.progress("sending events", "")) {
                told = ExistingEntries.tell(run.session().filer().client(), path, queues);
            }
            run.out().println("total " + told.directories() + " directories, " + told.files() + " files");
            if (told.outage().isPresent()) {
                throw new CommandException("the remaining events were not sent: " + told.outage().get().getMessage());
            }
            if (told.refusals() > 0) {
                throw new CommandException(told.refusals() + " events were rejected: " + String.join("; ", told.refused()) + (told.refusals() > told.refused().size() ? "; and more" : ""));
            }
        } finally {
            queues.forEach(NotificationQueue::close);
        }
    }

    private static List<NotificationQueue> queues(CommandRun run) throws CommandException {
        try {
            List<NotificationQueue> queues = NotificationSettings.open(run.session().notifications().get());
            if (!queues.isEmpty()) return queues;
            throw new CommandException("no queue is enabled; copy the filer's notification.toml to a configuration directory on this" + " host (see weed scaffold -config=notification)");
        } catch (ConfigurationException wrong) {
            throw new CommandException(String.valueOf(wrong.getMessage()));
        }
    }
}
