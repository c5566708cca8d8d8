package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.config.DurationText;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreJob.Phase;
import dev.kelpfs.wire.kelp.RestoreRequest;
import dev.kelpfs.wire.kelp.RestoreStep;
import dev.kelpfs.wire.kelp.RestoreStep.Action;
import dev.kelpfs.wire.kelp.RetentionState;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The commands that bring deleted and overwritten files back. */
final class RestoreCommands {
    private static final Flag SINCE = Flag.text(
            "since",
            "",
            "only what was deleted after this time, such as 2h or 2026-01-31T09:00:00Z; by default, the whole window");
    private static final Flag TO = Flag.text("to", "", "restore a copy at this path instead of in place");
    private static final Flag OVERWRITE = Flag.toggle("overwrite", false, "replace newer files");
    private static final Flag SKIP_LOST =
            Flag.toggle("skipLost", false, "restore the rest even if the data of some files is gone");

    static final List<ShellCommand> ALL = List.of(
            ShellCommand.named("fs.deleted", "list deleted files that can be restored")
                    .description("""
                            Lists what was deleted at or below a path within the retention window, and when.
                            Example: fs.deleted -since=2h /buckets/photos""")
                    .flags(SINCE, CommandRun.FORMAT)
                    .takesArguments()
                    .readOnly()
                    .runs(RestoreCommands::deleted),
            ShellCommand.named("fs.undelete", "restore deleted files, directories or buckets")
                    .description("""
                            Restores what fs.deleted lists, each as it was last, with all metadata. Files that exist are kept
                            unless -overwrite is given. Use fs.restore for files that were overwritten or renamed.
                            Example: fs.undelete -since=10m /buckets/photos""")
                    .flags(SINCE, TO, OVERWRITE, SKIP_LOST)
                    .takesArguments()
                    .runs(run -> apply(run, options(run, deletedSince(run, Paths.one(run))))),
            ShellCommand.named("fs.restore", "restore a path to an earlier time or a snapshot")
                    .description("""
                            Prints the plan; -apply runs it. Newer files are neither replaced nor removed unless requested.
                            The filers run the restore, so it continues if the shell or a filer stops.
                            Examples: fs.restore -at=30m /buckets/photos; fs.restore -snapshot=monday -to=/old -apply /projects;
                            fs.restore -at=2026-01-31T09:00:00Z -overwrite -removeNewer -apply /buckets/photos""")
                    .flags(
                            Flag.text("at", "", "the time, such as 2026-01-31T09:00:00Z, or how long ago, such as 30m"),
                            Flag.text("snapshot", "", "the name of a snapshot, instead of a time"),
                            TO,
                            OVERWRITE,
                            Flag.toggle("removeNewer", false, "remove what did not exist then"),
                            SKIP_LOST,
                            Flag.toggle("apply", false, "run the plan"),
                            CommandRun.FORMAT)
                    .takesArguments()
                    .mutatesOnlyWith("apply")
                    .runs(RestoreCommands::restore),
            ShellCommand.named("fs.restore.status", "show or cancel running and recent restores")
                    .description("Examples: fs.restore.status; fs.restore.status -cancel=12")
                    .flags(Flag.integer("cancel", 0, "stop the restore with this number; what it has restored stays"))
                    .mutatesOnlyWith("cancel")
                    .runs(RestoreCommands::status));

    private RestoreCommands() {}

    /**
     * A line of a plan or listing.
     *
     * @param changed when the entry was deleted or first changed; empty if unknown
     */
    record Row(String action, String path, boolean isDirectory, long bytes, String changed) {
        static Row of(RestoreStep step, String action) {
            return new Row(
                    action,
                    step.getPath(),
                    step.getIsDirectory(),
                    step.getBytes(),
                    step.getChangedNanos() == 0
                            ? ""
                            : time(step.getChangedNanos())
                                    .truncatedTo(ChronoUnit.MILLIS)
                                    .toString());
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "%-10s %-24s %12d %s%s", action, changed, bytes, path, isDirectory ? "/" : "");
        }
    }

    private static void deleted(CommandRun run) throws CommandException, IOException {
        print(run, deletedSince(run, Paths.oneOrCurrent(run)).build(), action -> switch (action) {
            case LOST -> "lost";
            case KEEP_NEWER -> "replaced";
            default -> "deleted";
        });
    }

    private static void restore(CommandRun run) throws CommandException, IOException, InterruptedException {
        String snapshot = run.flags().text("snapshot");
        if (snapshot.isEmpty() == run.flags().text("at").isEmpty())
            throw new CommandException("specify either -at or -snapshot");
        RestoreRequest.Builder source = RestoreRequest.newBuilder()
                .setPath(Paths.one(run))
                .setRemoveNewer(run.flags().isOn("removeNewer"));
        RestoreRequest request =
                options(run, snapshot.isEmpty() ? source.setAtNanos(nanos(run, "at")) : source.setSnapshot(snapshot));
        if (run.flags().isOn("apply")) {
            apply(run, request);
            return;
        }
        print(run, request, action -> action.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        run.message("dry run: nothing changed; use -apply to restore"
                + (request.hasAtNanos() ? " to -at=" + time(request.getAtNanos()) : ""));
    }

    private static void print(CommandRun run, RestoreRequest request, Function<Action, String> label)
            throws CommandException, IOException {
        boolean json = run.wantsJson();
        Map<String, Long> counts = new TreeMap<>();
        RecoveryClient.of(run.admin()).plan(request, step -> {
            Row row = Row.of(step, label.apply(step.getAction()));
            counts.merge(row.action, 1L, Long::sum);
            if (json) run.json(row);
            else run.out().println(row);
        });
        run.message(
                counts.isEmpty()
                        ? "nothing to restore"
                        : counts.entrySet().stream()
                                .map(count -> count.getKey() + ": " + count.getValue())
                                .collect(Collectors.joining(", ")));
    }

    private static void apply(CommandRun run, RestoreRequest request)
            throws CommandException, IOException, InterruptedException {
        RecoveryClient recovery = RecoveryClient.of(run.admin());
        RestoreJob job = recovery.start(request);
        try (Progress progress = run.progress("restore " + job.getId(), "entries")) {
            job = recovery.await(job, progress, ChronoUnit.CENTURIES.getDuration());
        }
        if (job.getCreated() + job.getOverwritten() + job.getRemoved() > 0) {
            run.message("to undo: fs.restore -at=" + time(job.getStartedNanos()) + " -overwrite -removeNewer -apply "
                    + (request.getTarget().isEmpty() ? request.getPath() : request.getTarget()));
        }
        if (job.getPhase() == Phase.FAILED || job.getRejected() > 0 || (job.getLost() > 0 && !request.getSkipLost()))
            throw new CommandException(RecoveryClient.describe(job));
        if (job.getPlanned() == 0 && request.hasDeletedSinceNanos())
            throw new CommandException("nothing was deleted at " + request.getPath() + " in that time");
        run.message(RecoveryClient.describe(job));
    }

    private static void status(CommandRun run) throws IOException {
        RecoveryClient recovery = RecoveryClient.of(run.admin());
        if (run.flags().integer("cancel") != 0) {
            run.out()
                    .println(RecoveryClient.describe(recovery.cancel(run.flags().integer("cancel"))));
            return;
        }
        RetentionState state = recovery.status().getState();
        List<Long> ids = new ArrayList<>(state.getEndedRestoresList());
        state.getRestoresList().forEach(lease -> ids.add(lease.getId()));
        if (ids.isEmpty()) run.out().println("no restores");
        for (long id : ids) run.out().println(RecoveryClient.describe(recovery.restore(id)));
    }

    private static RestoreRequest.Builder deletedSince(CommandRun run, String path)
            throws CommandException, IOException {
        return RestoreRequest.newBuilder()
                .setPath(path)
                .setDeletedSinceNanos(run.flags().text("since").isEmpty() ? 0 : nanos(run, "since"));
    }

    private static RestoreRequest options(CommandRun run, RestoreRequest.Builder request) throws CommandException {
        if (!run.flags().text("to").isEmpty())
            request.setTarget(Paths.resolve(run, run.flags().text("to")));
        return request.setOverwrite(run.flags().isOn("overwrite"))
                .setSkipLost(run.flags().isOn("skipLost"))
                .build();
    }

    /** Parses a time, or an age that is measured on the filer's clock. */
    private static long nanos(CommandRun run, String flag) throws CommandException, IOException {
        String text = run.flags().text(flag);
        try {
            return text.contains("T")
                    ? EpochNanos.of(OffsetDateTime.parse(text).toInstant())
                    : RecoveryClient.of(run.admin()).status().getNowNanos()
                            - DurationText.parse(text).toNanos();
        } catch (DateTimeException | IllegalArgumentException | ArithmeticException e) {
            throw new CommandException("-" + flag
                    + " must be a time such as 2026-01-31T09:00:00Z or an age such as 2h, got \"" + text + "\"");
        }
    }

    private static Instant time(long nanos) {
        return Instant.ofEpochSecond(0, nanos);
    }
}
