package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.tool.OutputForm;
import dev.kelpfs.cli.tool.ToolRun;
import dev.kelpfs.cli.tool.WrongArgumentsException;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactObserver;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeNumbers;
import dev.kelpfs.storage.volume.VolumeOpener;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * {@code weed compact}: a vacuum of one volume without a server. Source: docs/protocol/command-line.md, Tools for a stopped
 * server.
 */
public final class CompactCommand implements Command {
    private static final int BYTES_OF_MIB_SHIFT = 20;
    private static final long MAX_PREALLOCATE_MIB = 1L << 24;
    private static final Set<String> METHODS = Set.of("data", "index");

    private static final FlagTable FLAGS = FlagTable.of(Stream.concat(VolumeFileFlags.ONE.stream(), Stream.of(
            Flag.text("method", "data", "data or index; both look up live records in the index and verify them in the data file"),
            Flag.integer("preallocateMB", 0, "bytes to preallocate for the new data file"),
            Flag.toggle("dropUnreadable", false, "leave live records out that cannot be read, instead of stopping; they are lost"),
            Flag.toggle("commit", false, "replace the old files by the new ones"),
            OutputForm.FLAG)).toList());

    @Override
    public String name() {
        return "compact";
    }

    @Override
    public String example() {
        return "-dir=/data -volumeId=234 -commit";
    }

    @Override
    public String summary() {
        return "compact the files of one volume";
    }

    @Override
    public String description() {
        return """
                Writes the live files of a volume to new files beside the old ones, <volume>.cpd for the data and <volume>.cpx
                for the index, and reads them back. With -commit they take the place of the old ones, so that a crash at any
                moment leaves either; without it the volume stays as it is, and the next start of its server, or the next
                compact, removes the new files. Stop the volume server first: the directory's lock is taken.

                A live record that cannot be read stops the work and nothing is changed, and so does a whole record that is not
                dead and that the index does not lead to (weed fix helps there). With -dropUnreadable it is left out, and each
                one is named. If the index is damaged too, run weed fix first.

                Ends with 0 if the new files are complete, and in place with -commit; else with 1.""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public boolean isQuiet() {
        return true;
    }

    @Override
    public ExitCode run(Invocation invocation) throws StartException {
        ToolRun tool = new ToolRun(invocation, name());
        return tool.run(() -> compact(invocation, tool));
    }

    private static boolean compact(Invocation invocation, ToolRun tool) throws IOException, WrongArgumentsException {
        OutputForm form = OutputForm.of(invocation);
        CompactOptions options = options(invocation);
        VolumeFiles files = VolumeFileFlags.one(invocation);
        try (OfflineDirectory locked = OfflineDirectory.lock(invocation.context(), files.dataDirectory())) {
            Volume volume = VolumeOpener.open(locked.context(), files)
                    .orElseThrow(() -> new IOException(files.dat() + " is gone: it was an unfinished copy; copy it again"));
            try {
                return compact(invocation, tool, volume, options, form);
            } finally {
                volume.unmount(true);
            }
        }
    }

    private static CompactOptions options(Invocation invocation) throws WrongArgumentsException {
        String method = invocation.flags().text("method");
        if (!METHODS.contains(method)) throw new WrongArgumentsException("-method must be data or index, got \"" + method + "\"");
        long preallocateMib = invocation.flags().integer("preallocateMB");
        if (preallocateMib < 0 || preallocateMib > MAX_PREALLOCATE_MIB) {
            throw new WrongArgumentsException("-preallocateMB must be 0 to " + MAX_PREALLOCATE_MIB + ", got " + preallocateMib);
        }
        CompactOptions options = CompactOptions.DEFAULT.preallocating(preallocateMib << BYTES_OF_MIB_SHIFT).includingMarkedReadOnly();
        return invocation.flags().isOn("dropUnreadable") ? options.droppingUnreadable() : options;
    }

    private static boolean compact(
            Invocation invocation, ToolRun tool, Volume volume, CompactOptions options, OutputForm form) throws IOException {
        Vacuum vacuum = new Vacuum(invocation.context().ticker(), Sleeper.sleeping());
        VolumeNumbers before = volume.numbers();
        List<String> dropped = new ArrayList<>();
        CompactResult result;
        long live = Math.round(before.datBytes() * Math.clamp(1 - before.garbageRatio(), 0.0, 1.0));
        try (Progress progress = invocation.progress("compacting " + volume.files().name(), "").of(0, live)) {
            result = vacuum.compact(volume, options, new CompactObserver() {
                @Override
                public void processed(long sourceBytes) {
                    progress.reached(sourceBytes);
                }

                @Override
                public void dropped(long keyBits, String detail) {
                    dropped.add(detail);
                }
            });
        }
        if (!(result instanceof CompactResult.Compacted made)) {
            tool.say(failureReason(volume, result));
            return false;
        }
        boolean commit = invocation.flags().isOn("commit");
        if (commit) {
            CommitResult outcome = vacuum.commit(volume);
            if (!(outcome instanceof CommitResult.Committed)) {
                tool.say("the new files of " + volume + " could not be put in place, the old ones stay in use: " + failureReason(outcome));
                return false;
            }
        }
        if (!commit && !vacuum.leave(volume)) throw new IOException("the new files of " + volume + " are gone");
        dropped.forEach(detail -> tool.say("dropped: " + detail));
        invocation.context().out().println(report(volume, before, made, dropped, commit, form));
        return true;
    }

    private static String failureReason(Volume volume, CompactResult result) {
        return switch (result) {
            case CompactResult.Compacted _ -> throw new IllegalArgumentException("it was compacted");
            case CompactResult.Refused(var reason) -> volume.readOnly().has(ReadOnlyCause.DAMAGED)
                    ? reason + "; weed fix makes the index anew, -dropUnreadable goes on without what cannot be read"
                    : reason;
            case CompactResult.NoSpace(var detail) -> detail;
            case CompactResult.Unreadable(var _, var detail) -> detail + ". Nothing is changed; restore the volume from another copy, or "
                    + "give -dropUnreadable to go on without such records";
            case CompactResult.AlreadyRunning _, CompactResult.Cancelled _, CompactResult.Unmounted _ ->
                "the work was ended by another process; nothing is changed";
        };
    }

    private static String failureReason(CommitResult result) {
        return switch (result) {
            case CommitResult.Committed _ -> throw new IllegalArgumentException("it was committed");
            case CommitResult.NothingCompacted(var detail) -> detail;
            case CommitResult.Refused(var reason) -> reason;
            case CommitResult.Outpaced(var detail) -> detail;
            case CommitResult.Unreadable(var _, var detail) -> detail;
            case CommitResult.NoSpace(var detail) -> detail;
            case CommitResult.StillRunning _ -> "another process is working on them";
        };
    }

    private static String report(
            Volume volume, VolumeNumbers before, CompactResult.Compacted made, List<String> dropped, boolean committed,
            OutputForm form) {
        VolumeFiles files = volume.files();
        return switch (form) {
            case TEXT -> files.name() + ": " + made.copied() + " files copied, " + made.expired() + " expired and "
                    + made.dropped() + " unreadable ones left out; " + before.datBytes() + " -> " + made.datBytes() + " bytes\n"
                    + (committed
                            ? files.name() + ": the new files are in place"
                            : files.name() + ": the new files are " + files.compactedDat() + " and " + files.compactedIdx()
                                    + "; the old ones stay in use until -commit");
            case JSON -> JsonObject.of(json -> {
                json.put("volume", files.name().id().value());
                json.put("collection", files.name().collection().text());
                json.put("copied", made.copied());
                json.put("expired", made.expired());
                json.put("dropped", dropped);
                json.put("datBytesBefore", before.datBytes());
                json.put("datBytesAfter", made.datBytes());
                json.put("committed", committed);
                json.put("dat", (committed ? files.dat() : files.compactedDat()).toString());
                json.put("idx", (committed ? files.idx() : files.compactedIdx()).toString());
            });
        };
    }
}
