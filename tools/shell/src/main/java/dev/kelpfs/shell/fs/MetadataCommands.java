package dev.kelpfs.shell.fs;

import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.CurrentFiler;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.MetadataFile;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.sync.notify.ExistingEntries;
import dev.kelpfs.sync.notify.NotificationQueue;
import dev.kelpfs.sync.notify.NotificationSettings;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FullEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** Commands that inspect, save and maintain a filer's metadata and chunks. */
public final class MetadataCommands {
    /**
     * Directory in which SeaweedFS filers keep their change log. Excluded from the dump because it holds no user files.
     */
    private static final String SYSTEM_LOG = "/topics/.system/log";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);
    private static final int MAX_CONCURRENT = 256;
    private static final long MAX_LOG_DAYS = 100_000;

    private MetadataCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("fs.meta.cat", "print an entry's metadata")
                        .description("""
                Prints the stored entry as JSON, including its attributes, chunks and extended attributes.
                Example: fs.meta.cat /pictures/photo.jpg""")
                        .takesArguments()
                        .runs(MetadataCommands::cat),
                ShellCommand.named("fs.meta.save", "save a directory's metadata to a file")
                        .description("""
                Writes the metadata of a path and everything under it to a local file. fs.meta.load restores it, even to a
                filer with a different store, as long as the data is still on the volume servers. The file contains
                encryption keys and gateway secrets, so protect it accordingly. It is readable only by its owner.
                Example: fs.meta.save -o=pictures.meta.gz /pictures""")
                        .flags(
                                Flag.text(
                                        "o",
                                        "",
                                        "output file, compressed if it ends in .gz; defaults to a name based on the filer address and"
                                                + " time"),
                                Flag.toggle("v", false, "print each path"),
                                Flag.toggle("chunks", true, "include chunk ids")
                                        .unneeded(
                                                "chunk ids are always saved, because files are unreadable without them"),
                                Flag.toggle(
                                        "obfuscate",
                                        false,
                                        "obfuscate file names and omit contents, so the file can be shared for debugging"))
                        .takesArguments()
                        .runs(MetadataCommands::save),
                ShellCommand.named("fs.meta.load", "restore entries from a metadata file")
                        .description("""
                Restores the entries in a file written by fs.meta.save, overwriting existing ones. Files that have since been
                modified or moved are skipped, because if two files shared data, deleting one would destroy both; to detect
                this, all of the filer's metadata is scanned first. Only metadata is restored; files whose data is no longer
                on the volume servers are reported. A failed entry is reported and does not stop the others.
                Example: fs.meta.load -dirPrefix=/pictures pictures.meta.gz""")
                        .flags(
                                Flag.text("dirPrefix", "", "load only entries whose directory has this prefix"),
                                Flag.toggle("v", true, "print each path"),
                                Flag.toggle("check", true, "verify that each file's data exists on the volume servers"),
                                Flag.integer("concurrency", 1, "number of files to create concurrently"))
                        .takesArguments()
                        .runs(MetadataCommands::load),
                ShellCommand.named(
                                "fs.meta.notify", "send events for existing files to the queues in notification.toml")
                        .description("""
                Sends a create event for each file and directory under a path to all queues enabled in the local
                notification.toml. Filers publish only changes, so use this to backfill a new consumer with
                existing files. Directories that hold credentials are skipped.
                Example: fs.meta.notify /pictures""")
                        .takesArguments()
                        .runs(MetadataCommands::notifyQueue),
                ShellCommand.named("fs.log.purge", "purge old metadata change logs")
                        .description("""
                SeaweedFS filers store their change log as files, one directory per day, and never delete them. Use this
                command to purge logs left behind by SeaweedFS. Kelp filers do not need it: they retain the last 30 days
                of changes in their metadata store.
                Example: fs.log.purge -daysAgo=7""")
                        .flags(
                                Flag.unsigned("daysAgo", 365, "keep logs modified within this many days"),
                                Flag.toggle("v", false, "print each deleted daily directory"))
                        .runs(MetadataCommands::purgeLog),
                FsConfigureCommand.COMMAND,
                FsDistributeChunksCommand.COMMAND,
                FsMergeVolumesCommand.COMMAND,
                FsMetaChangeVolumeIdCommand.COMMAND,
                FsVerifyCommand.COMMAND);
    }

    private static void cat(CommandRun run) throws CommandException, IOException {
        Entry entry = Paths.entry(run, Paths.one(run));
        run.out().println(JsonFormat.printer().print(entry));
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            entry.writeTo(out);
        }
        run.out()
                .println("chunks " + entry.getChunksCount() + " meta size: " + entry.getSerializedSize() + " gzip:"
                        + compressed.size());
    }

    private static void save(CommandRun run) throws CommandException, IOException {
        CurrentFiler current = run.admin().filer();
        FilerClient filer = current.client();
        String path = Paths.oneOrCurrent(run);
        String given = run.flags().text("o");
        Path file = LocalPath.of(
                given.isEmpty()
                        ? current.address().http() + "-"
                                + TIME.format(run.admin().clock().instant()) + ".meta.gz"
                        : given);
        long[] count = new long[2];
        try (Progress progress = run.progress("saving", "entries")) {
            save(run, filer, path, file, count, progress);
        }
        run.out().println("total " + count[0] + " directories, " + count[1] + " files");
        run.out().println("meta data for " + path + " is saved to " + file);
    }

    /**
     * Writes the metadata file.
     *
     * @param count receives the directory and file counts
     */
    private static void save(CommandRun run, FilerClient filer, String path, Path file, long[] count, Progress progress)
            throws IOException {
        boolean obfuscate = run.flags().isOn("obfuscate");
        EntryAnonymizer anonymizer = new EntryAnonymizer(run.admin().random());
        MetadataFile.write(file, sink -> {
            EntryWalk.Visitor save = (directory, entry) -> {
                if (directory.equals(SYSTEM_LOG) || directory.startsWith(SYSTEM_LOG + "/")) return;
                sink.accept(FullEntry.newBuilder()
                        .setDir(directory)
                        .setEntry(obfuscate ? anonymizer.anonymize(entry) : entry)
                        .build());
                count[entry.getIsDirectory() ? 0 : 1]++;
                if (run.flags().isOn("v")) run.out().println(EntryWalk.join(directory, entry.getName()));
            };
            if (!path.equals("/")) {
                save.visit(
                        EntryName.of(path).directory(),
                        filer.find(path).orElseThrow(() -> new IOException(path + " not found")));
            }
            if (Selection.isDirectory(filer, path)) new EntryWalk(filer, progress).below(path, save);
        });
    }

    private static void load(CommandRun run) throws CommandException, IOException {
        if (run.arguments().size() != 1) throw new CommandException("expected one argument: the metadata file");
        long concurrency = run.flags().integer("concurrency", 1, MAX_CONCURRENT, CommandException::new);
        new EntryLoader(run, (int) concurrency)
                .load(LocalPath.of(run.arguments().getFirst()), run.flags().text("dirPrefix"));
    }

    /** Source: docs/protocol/shell.md, Filer commands. */
    private static void notifyQueue(CommandRun run) throws CommandException, IOException, InterruptedException {
        String path = Paths.oneOrCurrent(run);
        List<NotificationQueue> queues = queues(run);
        try {
            if (!path.equals("/")) Paths.entry(run, path);
            ExistingEntries.Result sent;
            try (Progress _ = run.progress("sending events", "")) {
                sent = ExistingEntries.publish(run.filer(), path, queues);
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

    private static void purgeLog(CommandRun run) throws CommandException, IOException {
        long days = run.flags().unsigned("daysAgo");
        if (days < 0 || days > MAX_LOG_DAYS) {
            throw new CommandException(
                    "-daysAgo must be between 0 and " + MAX_LOG_DAYS + ", got " + Long.toUnsignedString(days));
        }
        long since = run.admin().clock().instant().minus(Duration.ofDays(days)).getEpochSecond();
        FilerClient filer = run.filer();
        List<String> old = new ArrayList<>();
        new EntryWalk(filer).children(SYSTEM_LOG, "", (directory, day) -> {
            if (isOld(day, since)) old.add(day.getName());
        });
        for (String day : old) {
            filer.delete(SYSTEM_LOG, day, true);
            if (run.flags().isOn("v")) run.out().println("deleted " + EntryWalk.join(SYSTEM_LOG, day));
        }
        run.out().println("deleted " + old.size() + " days of change logs");
    }

    private static boolean isOld(Entry day, long sinceEpochSeconds) {
        return day.getIsDirectory() && day.getAttributes().getMtime() < sinceEpochSeconds;
    }
}
