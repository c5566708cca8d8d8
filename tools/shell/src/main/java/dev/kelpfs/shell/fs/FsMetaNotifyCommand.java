package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.flags.FlagTable;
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
    public void run(CommandRun run) throws CommandException, IOException, InterruptedException {
        String path = Paths.oneOrCurrent(run);
        List<NotificationQueue> queues = queues(run);
        try {
            if (!path.equals("/")) Paths.entry(run, path);
            ExistingEntries.Result sent;
            try (Progress _ = run.progress("sending events", "")) {
                sent = ExistingEntries.publish(run.admin().filer().client(), path, queues);
            }
            run.out().println("total " + sent.directories() + " directories, " + sent.files() + " files");
            if (sent.outage().isPresent()) {
                throw new CommandException("the remaining events were not sent: "
                        + sent.outage().get().getMessage());
            }
            if (sent.rejections() > 0) {
                throw new CommandException(
                        sent.rejections() + " events were rejected: " + String.join("; ", sent.rejected())
                                + (sent.rejections() > sent.rejected().size() ? "; and more" : ""));
            }
        } finally {
            queues.forEach(NotificationQueue::close);
        }
    }

    private static List<NotificationQueue> queues(CommandRun run) throws CommandException {
        try {
            List<NotificationQueue> queues =
                    NotificationSettings.open(run.session().notifications().get());
            if (!queues.isEmpty()) return queues;
            throw new CommandException(
                    "no queue is enabled; copy the filer's notification.toml to a configuration directory on this"
                            + " host (see weed scaffold -config=notification)");
        } catch (ConfigurationException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}
