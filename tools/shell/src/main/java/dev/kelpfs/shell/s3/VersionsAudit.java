package dev.kelpfs.shell.s3;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The {@code s3.versions.audit} command, which checks each versions directory against its latest-version pointer.
 *
 * <p>Source: docs/protocol/s3.md, Versions on the filer.
 */
final class VersionsAudit {
    private static final String SUFFIX = ".versions";
    private static final String LATEST = "Seaweed-X-Amz-Latest-Version-";
    private static final String NULL_IS_LATEST = "Seaweed-X-Amz-Null-Version-Is-Latest";
    /** Attributes that mark a directory entry as an S3 object. */
    private static final List<String> OBJECT_ATTRIBUTES = List.of("Kelp-Folder-Marker", "Seaweed-X-Amz-ETag");

    private final Buckets buckets;
    private final boolean heals;
    private final Map<State, Integer> counts = new EnumMap<>(State.class);
    private final List<Map<String, Object>> found = new ArrayList<>();

    private VersionsAudit(Buckets buckets, boolean heals) {
        this.buckets = buckets;
        this.heals = heals;
    }

    /** The state of an object's latest-version pointer. */
    private enum State {
        CLEAN,
        /** The pointer refers to a version that no longer exists. */
        STRANDED,
        /** Versions exist, but there is no pointer. Readers fall back to the newest version. */
        UNNAMED,
        /** The directory contains no versions. */
        EMPTY;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static ShellCommand command() {
        return ShellCommand.named("s3.versions.audit", "find objects with an invalid latest-version pointer")
                .description("""
                Checks the latest-version pointer of each versioned object. A crashed SeaweedFS gateway can leave it invalid;
                the newest version is then used, and listings are slower. -heal clears dangling pointers (stranded) and deletes
                directories with no versions (empty). A missing pointer (unnamed) is set by the next write.
                Example: s3.versions.audit -prefix=pictures/2026 -heal""")
                .flags(
                        Flag.text("prefix", "", "bucket, or a directory within it; defaults to all buckets"),
                        Flag.toggle("v", false, "also list clean objects"),
                        Flag.toggle("heal", false, "repair the problems found"),
                        CommandRun.FORMAT)
                .mutatesOnlyWith("heal")
                .runs(VersionsAudit::run);
    }

    private static void run(CommandRun run) throws CommandException, IOException {
        VersionsAudit audit =
                new VersionsAudit(Buckets.of(run.admin()), run.flags().isOn("heal"));
        boolean showsAll = run.flags().isOn("v");
        String prefix = run.flags().text("prefix").replaceAll("^/+|/+$", "");
        String directory = prefix.isEmpty() ? audit.buckets.directory() : audit.buckets.path(prefix);
        if (audit.buckets.filer().find(directory).filter(Entry::getIsDirectory).isEmpty()) {
            throw new CommandException("directory " + directory + " not found");
        }
        try (Progress progress = run.progress("scanning", "entries")) {
            new EntryWalk(audit.buckets.filer(), progress).below(directory, (parent, entry) -> {
                if (audit.isVersionsDirectory(parent, entry)) audit.check(parent, entry, showsAll);
            });
        }
        Map<String, Integer> totals = new TreeMap<>();
        for (State state : State.values()) totals.put(state.text(), audit.counts.getOrDefault(state, 0));
        if (run.wantsJson()) {
            run.json(Map.of("directories", audit.found, "totals", totals));
            return;
        }
        audit.found.forEach(row -> run.out()
                .println(row.get("path") + "\t" + row.get("state")
                        + (Boolean.TRUE.equals(row.get("healed")) ? "\thealed" : "")));
        totals.forEach((state, count) -> run.out().println(state + ": " + count));
    }

    /**
     * Returns whether an entry is a versions directory. The suffix alone is not enough, because buckets and some
     * objects are also directories.
     */
    private boolean isVersionsDirectory(String parent, Entry entry) {
        boolean isObject = entry.getChunksCount() > 0
                || !entry.getContent().isEmpty()
                || !entry.getAttributes().getMime().isEmpty()
                || OBJECT_ATTRIBUTES.stream().anyMatch(entry::containsExtended);
        return entry.getIsDirectory()
                && entry.getName().endsWith(SUFFIX)
                && !isObject
                && !parent.equals(buckets.directory());
    }

    private void check(String parent, Entry folder, boolean showsAll) throws IOException {
        String path = EntryWalk.join(parent, folder.getName());
        State state = state(path, folder);
        boolean isHealed = heals && heal(parent, folder, state);
        counts.merge(state, 1, Integer::sum);
        if (state != State.CLEAN || showsAll)
            found.add(Map.of("path", path, "state", state.text(), "healed", isHealed));
    }

    private State state(String path, Entry folder) throws IOException {
        if (buckets.filer().list(path, "", "", 1).isEmpty()) return State.EMPTY;
        if (folder.containsExtended(NULL_IS_LATEST)) return State.CLEAN;
        String latest = Buckets.text(folder, LATEST + "File-Name");
        if (latest.isEmpty()) return State.UNNAMED;
        return buckets.filer().find(EntryWalk.join(path, latest)).isPresent() ? State.CLEAN : State.STRANDED;
    }

    /**
     * Repairs a versions directory.
     *
     * @return false if there was nothing to repair, or a gateway modified the versions concurrently
     */
    private boolean heal(String parent, Entry folder, State state) throws IOException {
        try {
            switch (state) {
                // Delete non-recursively, so that a concurrently written version is not lost.
                case EMPTY ->
                    buckets.filer()
                            .delete(DeleteEntryRequest.newBuilder()
                                    .setDirectory(parent)
                                    .setName(folder.getName())
                                    .build());
                case STRANDED -> buckets.filer().update(withoutLatest(parent, folder));
                case CLEAN, UNNAMED -> {
                    return false;
                }
            }
            return true;
        } catch (FilerException e) {
            if (e.reason() != Reason.NOT_EMPTY && e.reason() != Reason.PRECONDITION_FAILED) throw e;
            return false;
        }
    }

    private static UpdateEntryRequest withoutLatest(String parent, Entry folder) {
        Map<String, ByteString> pointer = new TreeMap<>();
        folder.getExtendedMap().forEach((name, value) -> {
            if (name.startsWith(LATEST)) pointer.put(name, value);
        });
        Entry.Builder changed = folder.toBuilder();
        pointer.keySet().forEach(changed::removeExtended);
        return UpdateEntryRequest.newBuilder()
                .setDirectory(parent)
                .setEntry(changed)
                .putAllExpectedExtended(pointer)
                .build();
    }
}
