package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.PurgeResponse;
import dev.kelpfs.wire.kelp.RecoveryStatus;
import dev.kelpfs.wire.kelp.RetentionState;
import dev.kelpfs.wire.kelp.SnapshotDiffRequest;
import dev.kelpfs.wire.kelp.SnapshotReaders;
import dev.kelpfs.wire.kelp.SnapshotSchedule;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The commands that control how long deleted data is kept: the retention window, purges and snapshots. */
public final class RetentionCommands {
    private static final Flag NAME = Flag.text("name", "", "the name of the snapshot");

    private static final List<ShellCommand> OWN = List.of(
            ShellCommand.named("fs.retention", "show or set how long deleted data is kept")
                    .description("""
                            Deleted and overwritten data can be restored for the window of its path. Without a path, -window
                            sets the window of the cluster. Shortening a window also releases the data that is already held.
                            When disks run low, the oldest held data is evicted; with -strict, writes fail instead.
                            Examples: fs.retention; fs.retention -window=72h /buckets/photos; fs.retention -window=0 /scratch""")
                    .flags(
                            Flag.duration("window", "24h", "how long deleted data is kept; 0 turns the window off"),
                            Flag.toggle("inherit", false, "remove the path's own window, so that its parent's applies"),
                            Flag.toggle("strict", false, "never evict; -strict=false turns eviction back on"),
                            Flag.integer("reserve", 10, "evict when less than this percentage of a disk is free"),
                            CommandRun.FORMAT)
                    .takesArguments()
                    .mutatesOnlyWith("window", "inherit", "strict", "reserve")
                    .runs(RetentionCommands::retention),
            ShellCommand.named("fs.purge", "permanently remove deleted data")
                    .description("""
                            Ends the retention window for everything that has been deleted or overwritten at or below a path.
                            Live files and snapshots are not affected. The next vacuum frees the space.
                            Example: lock; fs.purge /buckets/photos/private""")
                    .takesArguments()
                    .needsLock()
                    .runs(RetentionCommands::purge),
            ShellCommand.named("fs.snapshot.create", "create a snapshot of a bucket or directory")
                    .description("""
                            The snapshot is read-only, and is readable as PATH/.snapshot/NAME through every protocol.
                            Example: fs.snapshot.create -name=monday /buckets/photos""")
                    .flags(NAME)
                    .takesArguments()
                    .runs(RetentionCommands::create),
            ShellCommand.named("fs.snapshot.list", "list snapshots and schedules")
                    .description("Shows the snapshots at or below a path, with the bytes that deleting each would free."
                            + "\nExample: fs.snapshot.list /buckets/photos")
                    .flags(CommandRun.FORMAT)
                    .takesArguments()
                    .runs(RetentionCommands::list),
            ShellCommand.named("fs.snapshot.diff", "list what changed since a snapshot")
                    .description("Example: fs.snapshot.diff -from=monday -to=tuesday /buckets/photos")
                    .flags(
                            Flag.text("from", "", "the older snapshot"),
                            Flag.text("to", "", "the newer snapshot; by default, the current state"),
                            CommandRun.FORMAT)
                    .takesArguments()
                    .readOnly()
                    .runs(RetentionCommands::diff),
            ShellCommand.named("fs.snapshot.delete", "delete a snapshot")
                    .description("Example: lock; fs.snapshot.delete -name=monday /buckets/photos")
                    .flags(NAME)
                    .takesArguments()
                    .needsLock()
                    .runs(RetentionCommands::delete),
            ShellCommand.named("fs.snapshot.allow", "set who may read snapshots on mounts and in Hadoop")
                    .description("""
                            Sets the mode of PATH/.snapshot. By default only the directory's owner may enter it.
                            Other protocols have a permission for snapshots, such as the action s3:ReadSnapshot.
                            Example: fs.snapshot.allow -readers=group /projects""")
                    .flags(Flag.text("readers", "owner", "owner, group or all"))
                    .takesArguments()
                    .runs(RetentionCommands::allow),
            ShellCommand.named("fs.snapshot.schedule", "create snapshots periodically")
                    .description("""
                            Creates a snapshot named auto-TIME in each interval, and deletes the oldest of them.
                            Example: fs.snapshot.schedule -every=1h -keep=24 /buckets/photos""")
                    .flags(
                            Flag.duration(
                                    "every", "24h", "the interval; 0 removes the schedule and keeps its snapshots"),
                            Flag.integer("keep", 7, "how many scheduled snapshots to keep"))
                    .takesArguments()
                    .runs(RetentionCommands::schedule));

    private RetentionCommands() {}

    public static List<ShellCommand> all() {
        return Stream.concat(RestoreCommands.ALL.stream(), OWN.stream()).toList();
    }

    record Window(String path, long seconds) {}

    /**
     * The held data of a bucket.
     *
     * @param bucket empty for the files outside buckets
     */
    record Held(String bucket, long bytes) {}

    record Retention(List<Window> windows, boolean strict, int reservePercent, List<Held> held) {}

    record Snapshot(String path, String name, String created, long exclusiveBytes) {}

    record Difference(String change, String path) {}

    private static void retention(CommandRun run) throws CommandException, IOException {
        boolean json = run.wantsJson();
        RecoveryClient recovery = RecoveryClient.of(run.admin());
        ConfigureRetentionRequest change = change(run);
        if (!change.equals(ConfigureRetentionRequest.getDefaultInstance())) recovery.configure(change);
        RecoveryStatus status = recovery.status();
        RetentionState state = status.getState();
        Retention shown = new Retention(
                state.getRulesList().stream()
                        .map(rule -> new Window(rule.getPath(), rule.getWindowSeconds()))
                        .sorted(Comparator.comparing(Window::path))
                        .toList(),
                state.getStrict(),
                state.getReservePercent(),
                status.getHeldList().stream()
                        .map(held -> new Held(held.getBucket(), held.getBytes()))
                        .sorted(Comparator.comparing(Held::bucket))
                        .toList());
        if (json) {
            run.json(shown);
            return;
        }
        if (shown.windows.isEmpty()) run.out().println("no retention window; set one with fs.retention -window=24h");
        shown.windows.forEach(window -> run.out()
                .println("window of " + window.path + ": " + (window.seconds == 0 ? "off" : duration(window.seconds))));
        run.out()
                .println(
                        shown.strict
                                ? "strict: held data is never evicted"
                                : "held data is evicted below " + shown.reservePercent + "% of free space");
        shown.held.forEach(held -> run.out()
                .println("held " + (held.bucket.isEmpty() ? "outside buckets" : "in bucket " + held.bucket) + ": "
                        + held.bytes + " bytes"));
    }

    private static ConfigureRetentionRequest change(CommandRun run) throws CommandException {
        ConfigureRetentionRequest.Builder change =
                ConfigureRetentionRequest.newBuilder().setRemoveRule(run.flags().isOn("inherit"));
        if (run.flags().isExplicitlySet("window")) change.setWindowSeconds(seconds(run, "window"));
        if (run.flags().isExplicitlySet("strict")) change.setStrict(run.flags().isOn("strict"));
        if (run.flags().isExplicitlySet("reserve"))
            change.setReservePercent(Math.clamp(run.flags().integer("reserve"), 0, Integer.MAX_VALUE));
        if (change.hasWindowSeconds() && change.getRemoveRule())
            throw new CommandException("specify either -window or -inherit");
        if (run.arguments().isEmpty()) return change.build();
        if (change.hasStrict() || change.hasReservePercent() || !(change.hasWindowSeconds() || change.getRemoveRule()))
            throw new CommandException("a path takes only -window or -inherit");
        return change.setPath(Paths.one(run)).build();
    }

    private static void purge(CommandRun run) throws CommandException, IOException {
        PurgeResponse purged = RecoveryClient.of(run.admin()).purge(Paths.one(run));
        run.out().println("purged " + purged.getPurgedBytes() + " bytes");
        if (purged.getSnapshotBytes() > 0)
            throw new CommandException(
                    "snapshots still hold " + purged.getSnapshotBytes() + " bytes; see fs.snapshot.list");
    }

    private static void create(CommandRun run) throws CommandException, IOException {
        DirectorySnapshot created = RecoveryClient.of(run.admin()).createSnapshot(Paths.one(run), run.required("name"));
        run.out().println("created " + created.getPath() + "/.snapshot/" + created.getName());
    }

    private static void delete(CommandRun run) throws CommandException, IOException {
        RecoveryClient.of(run.admin()).deleteSnapshot(Paths.one(run), run.required("name"));
        run.out().println("deleted snapshot " + run.required("name"));
    }

    private static void list(CommandRun run) throws CommandException, IOException {
        boolean json = run.wantsJson();
        EntryPath top = EntryPath.parse(Paths.oneOrCurrent(run));
        RecoveryStatus status = RecoveryClient.of(run.admin()).statusWithSnapshotBytes();
        for (DirectorySnapshot each : status.getState().getSnapshotsList()) {
            if (!EntryPath.parse(each.getPath()).isWithin(top)) continue;
            Snapshot row = new Snapshot(
                    each.getPath(),
                    each.getName(),
                    Instant.ofEpochSecond(each.getCreatedEpochSeconds()).toString(),
                    status.getSnapshotBytesOrDefault(each.getId(), 0));
            if (json) run.json(row);
            else
                run.out()
                        .println(row.created + " " + row.path + "/.snapshot/" + row.name + " alone holds "
                                + row.exclusiveBytes + " bytes");
        }
        for (SnapshotSchedule each : status.getState().getSchedulesList()) {
            if (EntryPath.parse(each.getPath()).isWithin(top)) run.message(describe(each));
        }
    }

    private static void diff(CommandRun run) throws CommandException, IOException {
        boolean json = run.wantsJson();
        SnapshotDiffRequest request = SnapshotDiffRequest.newBuilder()
                .setPath(Paths.one(run))
                .setFrom(run.required("from"))
                .setTo(run.flags().text("to"))
                .build();
        RecoveryClient.of(run.admin()).diff(request, found -> {
            Difference row = new Difference(found.getKind().name().toLowerCase(Locale.ROOT), found.getPath());
            if (json) run.json(row);
            else run.out().println(row.change + " " + row.path);
        });
    }

    private static void allow(CommandRun run) throws CommandException, IOException {
        String readers = run.flags().text("readers");
        SnapshotReaders chosen = switch (readers) {
            case "owner" -> SnapshotReaders.SNAPSHOT_READERS_OWNER;
            case "group" -> SnapshotReaders.SNAPSHOT_READERS_GROUP;
            case "all" -> SnapshotReaders.SNAPSHOT_READERS_ALL;
            default -> throw new CommandException("-readers must be owner, group or all, got \"" + readers + "\"");
        };
        String path = Paths.one(run);
        RecoveryClient.of(run.admin())
                .configure(ConfigureRetentionRequest.newBuilder()
                        .setPath(path)
                        .setSnapshotReaders(chosen)
                        .build());
        run.out().println("the snapshots of " + path + " are readable by: " + readers);
    }

    private static void schedule(CommandRun run) throws CommandException, IOException {
        SnapshotSchedule schedule = SnapshotSchedule.newBuilder()
                .setPath(Paths.one(run))
                .setIntervalSeconds(seconds(run, "every"))
                .setKeep(Math.clamp(run.flags().integer("keep"), 0, Integer.MAX_VALUE))
                .build();
        RecoveryClient.of(run.admin()).schedule(schedule);
        run.out()
                .println(
                        schedule.getIntervalSeconds() == 0
                                ? schedule.getPath() + " has no schedule"
                                : describe(schedule));
    }

    private static String describe(SnapshotSchedule schedule) {
        return schedule.getPath() + " gets a snapshot every " + duration(schedule.getIntervalSeconds()) + " and keeps "
                + schedule.getKeep();
    }

    private static long seconds(CommandRun run, String flag) throws CommandException {
        Duration duration = run.flags().duration(flag);
        if (duration.toNanosPart() != 0) throw new CommandException("-" + flag + " must be a whole number of seconds");
        return duration.toSeconds();
    }

    private static String duration(long seconds) {
        return Duration.ofSeconds(seconds).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }
}
