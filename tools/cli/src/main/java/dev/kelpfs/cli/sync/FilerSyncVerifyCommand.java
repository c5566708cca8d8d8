package dev.kelpfs.cli.sync;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.sync.cluster.Difference;
import dev.kelpfs.sync.cluster.Difference.Kind;
import dev.kelpfs.sync.cluster.Verification;
import dev.kelpfs.sync.cluster.Verification.Side;
import dev.kelpfs.sync.cluster.Verification.Summary;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The {@code weed filer.sync.verify} command. Source: docs/protocol/command-line.md, Commands. */
public final class FilerSyncVerifyCommand {
    public static final Command COMMAND = Command.named("filer.sync.verify", "compare two filers")
            .example("-a=filer1:8888 -b=filer2:8888 -modifiedTimeAgo=1m")
            .description("""
                Compares the names, sizes and digests of all files in two clusters without reading data, and prints differences.
                Files still being replicated also show up as differences; use -modifiedTimeAgo to skip recent changes.

                With -repair, differences are reconciled and verified again. The latest change wins, even if it is a deletion;
                filers retain changes for 30 days. With -isActivePassive, files are copied from A to B and nothing is deleted.

                Exits with 0 if the clusters match, 2 if they differ, and 1 if a filer did not respond.""")
            .flags(
                    Flag.text("a", "", "filer address of cluster A"),
                    Flag.text("b", "", "filer address of cluster B"),
                    Flag.text("a.path", "/", "directory to compare on A"),
                    Flag.text("b.path", "/", "directory to compare on B"),
                    Flag.text("a.security", "", "security.toml for A").rejected("per-cluster certificates"),
                    Flag.text("b.security", "", "security.toml for B").rejected("per-cluster certificates"),
                    Flag.toggle("isActivePassive", false, "allow files that exist only on B"),
                    Flag.duration("modifiedTimeAgo", "0s", "skip files modified within this duration"),
                    Flag.toggle("repair", false, "reconcile both sides; the latest change to each path wins"),
                    Flag.toggle("jsonOutput", false, "print one JSON object per line"))
            .quiet()
            .runs(FilerSyncVerifyCommand::run);

    private FilerSyncVerifyCommand() {}

    private static ExitCode run(Invocation invocation) throws StartException {
        ToolRun tool = new ToolRun(invocation);
        return tool.compare(() -> compare(invocation, tool));
    }

    private static boolean compare(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        FlagValues flags = invocation.flags();
        boolean isJson = flags.isOn("jsonOutput");
        PrintStream out = invocation.context().out();
        Duration minAge = flags.duration("modifiedTimeAgo");
        long newest = minAge.isZero()
                ? Long.MAX_VALUE
                : invocation.context().clock().instant().minus(minAge).getEpochSecond();
        try (FilerClient a = FilerAccess.connect(invocation, tool, "a");
                FilerClient b = FilerAccess.connect(invocation, tool, "b")) {
            Side sideA = new Side(a, FilerAccess.path(flags, "a.path"));
            Side sideB = new Side(b, FilerAccess.path(flags, "b.path"));
            boolean repairs = flags.isOn("repair");
            List<Difference> found = new ArrayList<>();
            Consumer<Difference> report = difference -> {
                out.println(isJson ? json(difference) : text(difference));
                if (repairs && found.size() < VerificationRepair.MAX_PATHS) found.add(difference);
            };
            Summary summary =
                    compare(invocation, new Verification(sideA, sideB, flags.isOn("isActivePassive"), newest, report));
            out.println(isJson ? json(summary) : text(summary));
            if (summary.isEqual() || !repairs) return summary.isEqual();
            new VerificationRepair(invocation, tool, sideA, sideB).repair(List.copyOf(found));
            summary =
                    compare(invocation, new Verification(sideA, sideB, flags.isOn("isActivePassive"), newest, report));
            out.println(isJson ? json(summary) : text(summary));
            return summary.isEqual();
        }
    }

    private static Summary compare(Invocation invocation, Verification verification) throws IOException {
        try (Progress progress = invocation.progress("comparing", "entries")) {
            return verification.withProgressListener(() -> progress.add(1, 0)).run();
        }
    }

    private static String text(Difference difference) {
        return "%-16s %s".formatted("[" + difference.kind() + "]", difference.path())
                + difference.a().map(entry -> " " + describe(entry)).orElse("")
                + difference.b().map(entry -> " " + describe(entry)).orElse("");
    }

    private static String describe(Entry entry) {
        if (entry.getIsDirectory()) return "(directory)";
        return "(size=" + EntryContent.storedSize(entry) + ", etag="
                + EntryContent.etag(entry).orElse("") + ")";
    }

    private static String text(Summary summary) {
        StringBuilder text = new StringBuilder("Summary: " + summary.directories() + " directories and "
                + summary.files() + " files exist on both sides");
        if (summary.recent() > 0) text.append(", ").append(summary.recent()).append(" recently modified files skipped");
        for (Kind kind : Kind.values())
            text.append(", ").append(kind).append(' ').append(count(summary, kind));
        return text.toString();
    }

    private static String json(Difference difference) {
        return JsonObject.of(json -> {
            json.put("type", difference.kind().toString())
                    .put("path", difference.path())
                    .put(
                            "isDirectory",
                            difference.a().or(difference::b).orElseThrow().getIsDirectory());
            difference.a().ifPresent(entry -> json.raw("a", side(entry)));
            difference.b().ifPresent(entry -> json.raw("b", side(entry)));
        });
    }

    private static String side(Entry entry) {
        return JsonObject.of(json -> json.put("size", EntryContent.storedSize(entry))
                .put("mtime", entry.getAttributes().getMtime())
                .put("etag", EntryContent.etag(entry).orElse("")));
    }

    private static String json(Summary summary) {
        return JsonObject.of(json -> json.put("type", "SUMMARY")
                .put("directories", summary.directories())
                .put("files", summary.files())
                .put("skippedRecent", summary.recent())
                .put("missing", count(summary, Kind.MISSING))
                .put("sizeMismatch", count(summary, Kind.SIZE_MISMATCH))
                .put("etagMismatch", count(summary, Kind.ETAG_MISMATCH))
                .put("onlyInB", count(summary, Kind.ONLY_IN_B))
                .put(
                        "totalErrors",
                        summary.differences().values().stream()
                                .mapToLong(Long::longValue)
                                .sum()));
    }

    private static long count(Summary summary, Kind kind) {
        return summary.differences().getOrDefault(kind, 0L);
    }
}
