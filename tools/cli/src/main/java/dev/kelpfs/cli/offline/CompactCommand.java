package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactObserver;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeOpener;
import dev.kelpfs.storage.volume.VolumeStats;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The {@code weed compact} command, which vacuums one volume offline. Source: docs/protocol/command-line.md, Offline
 * tools.
 */
public final class CompactCommand {
    private static final int MIB_SHIFT = 20;
    private static final long MAX_PREALLOCATE_MIB = 1L << 24;
    private static final Set<String> METHODS = Set.of("data", "index");

    public static final Command COMMAND = Command.named("compact", "compact one volume offline")
            .example("-dir=/data -volumeId=234 -commit")
            .description("""
                Copies a volume's live records to new files next to the old ones (<volume>.cpd for data, <volume>.cpx
                for the index) and verifies them. With -commit they replace the old files atomically, so a crash leaves
                either the old or the new ones. Without it the volume is unchanged, and the next server start or
                compaction removes the new files. Stop the volume server first: this command locks the directory.

                An unreadable live record aborts the compaction without changes, as does an intact, undeleted record
                that is missing from the index (weed fix repairs that). With -dropUnreadable such records are dropped
                and listed. If the index is also corrupt, run weed fix first.

                Exits with 0 if the new files are complete (and committed, with -commit), and 1 otherwise.""")
            .flags(VolumeFileFlags.SINGLE_VOLUME)
            .flags(
                    Flag.text(
                            "method",
                            "data",
                            "data or index; both find live records through the index and verify them in the data file"),
                    Flag.integer("preallocateMB", 0, "space to preallocate for the new data file, in MiB"),
                    Flag.toggle(
                            "dropUnreadable",
                            false,
                            "drop unreadable live records instead of aborting; their data is lost"),
                    Flag.toggle("commit", false, "replace the old files with the new ones"),
                    OutputFormat.FLAG)
            .quiet()
            .runs(ToolRun.of(CompactCommand::compact));

    private CompactCommand() {}

    private static boolean compact(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        OutputFormat format = OutputFormat.of(invocation);
        CompactOptions options = options(invocation);
        VolumeFiles files = VolumeFileFlags.singleVolume(invocation);
        try (OfflineDirectory locked = OfflineDirectory.lock(invocation.context(), files.dataDirectory())) {
            Volume volume = VolumeOpener.open(locked.context(), files)
                    .orElseThrow(() -> new IOException(
                            files.dat() + " was an incomplete copy and has been removed; copy it again"));
            try {
                return compact(invocation, tool, volume, options, format);
            } finally {
                volume.unmount(true);
            }
        }
    }

    private static CompactOptions options(Invocation invocation) throws InvalidArgumentsException {
        String method = invocation.flags().text("method");
        if (!METHODS.contains(method))
            throw new InvalidArgumentsException("-method must be data or index, got \"" + method + "\"");
        long preallocateMib =
                invocation.flags().integer("preallocateMB", 0, MAX_PREALLOCATE_MIB, InvalidArgumentsException::new);
        CompactOptions options = CompactOptions.DEFAULT
                .preallocating(preallocateMib << MIB_SHIFT)
                .includingMarkedReadOnly();
        return invocation.flags().isOn("dropUnreadable") ? options.droppingUnreadable() : options;
    }

    private static boolean compact(
            Invocation invocation, ToolRun tool, Volume volume, CompactOptions options, OutputFormat format)
            throws IOException {
        Vacuum vacuum = new Vacuum(invocation.context().ticker(), Sleeper.sleeping());
        VolumeStats before = volume.stats();
        List<String> dropped = new ArrayList<>();
        CompactResult result;
        long live = Math.round(before.datBytes() * Math.clamp(1 - before.garbageRatio(), 0.0, 1.0));
        try (Progress progress =
                invocation.progress("compacting " + volume.files().name(), "").withTotal(0, live)) {
            result = vacuum.compact(volume, options, new CompactObserver() {
                @Override
                public void processed(long sourceBytes) {
                    progress.setBytesDone(sourceBytes);
                }

                @Override
                public void dropped(long keyBits, String detail) {
                    dropped.add(detail);
                }
            });
        }
        if (!(result instanceof CompactResult.Compacted compacted)) {
            tool.printMessage(failureReason(volume, result));
            return false;
        }
        boolean commit = invocation.flags().isOn("commit");
        if (commit) {
            CommitResult outcome = vacuum.commit(volume);
            if (!(outcome instanceof CommitResult.Committed)) {
                tool.printMessage("failed to commit the compacted files of " + volume
                        + "; the old files remain in use: " + failureReason(outcome));
                return false;
            }
        }
        if (!commit && !vacuum.abandon(volume))
            throw new IOException("the compacted files of " + volume + " are missing");
        dropped.forEach(detail -> tool.printMessage("dropped: " + detail));
        invocation.context().out().println(report(volume, before, compacted, dropped, commit, format));
        return true;
    }

    private static String failureReason(Volume volume, CompactResult result) {
        return switch (result) {
            case CompactResult.Compacted _ -> throw new IllegalArgumentException("compaction succeeded");
            case CompactResult.Rejected(var reason) ->
                volume.readOnly().has(ReadOnlyCause.CORRUPT)
                        ? reason + "; run weed fix to rebuild the index, or pass -dropUnreadable to skip unreadable"
                                + " records"
                        : reason;
            case CompactResult.NoSpace(var detail) -> detail;
            case CompactResult.Unreadable(var _, var detail) ->
                detail + ". Nothing was changed; restore the volume from another replica, or pass -dropUnreadable to"
                        + " skip such records";
            case CompactResult.AlreadyRunning _, CompactResult.Cancelled _, CompactResult.Unmounted _ ->
                "compaction was aborted by another process; nothing was changed";
        };
    }

    private static String failureReason(CommitResult result) {
        return switch (result) {
            case CommitResult.Committed _ -> throw new IllegalArgumentException("commit succeeded");
            case CommitResult.NothingCompacted(var detail) -> detail;
            case CommitResult.Rejected(var reason) -> reason;
            case CommitResult.Outpaced(var detail) -> detail;
            case CommitResult.Unreadable(var _, var detail) -> detail;
            case CommitResult.NoSpace(var detail) -> detail;
            case CommitResult.StillRunning _ -> "another process is compacting them";
        };
    }

    private static String report(
            Volume volume,
            VolumeStats before,
            CompactResult.Compacted compacted,
            List<String> dropped,
            boolean committed,
            OutputFormat format) {
        VolumeFiles files = volume.files();
        return switch (format) {
            case TEXT ->
                files.name() + ": " + compacted.copied() + " files copied, " + compacted.expired() + " expired and "
                        + compacted.dropped() + " unreadable files dropped; " + before.datBytes() + " -> "
                        + compacted.datBytes() + " bytes\n"
                        + (committed
                                ? files.name() + ": the compacted files are committed"
                                : files.name() + ": the compacted files are " + files.compactedDat() + " and "
                                        + files.compactedIdx()
                                        + "; the old files remain in use until you run with -commit");
            case JSON ->
                JsonObject.of(json -> {
                    json.put("volume", files.name().id().value());
                    json.put("collection", files.name().collection().text());
                    json.put("copied", compacted.copied());
                    json.put("expired", compacted.expired());
                    json.put("dropped", dropped);
                    json.put("datBytesBefore", before.datBytes());
                    json.put("datBytesAfter", compacted.datBytes());
                    json.put("committed", committed);
                    json.put("dat", (committed ? files.dat() : files.compactedDat()).toString());
                    json.put("idx", (committed ? files.idx() : files.compactedIdx()).toString());
                });
        };
    }
}
