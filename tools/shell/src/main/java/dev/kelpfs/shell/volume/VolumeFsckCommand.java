package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.admin.health.OfflineFiler;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.CollectionTotals;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.orphan.OrphanSearch;
import dev.kelpfs.repair.orphan.OrphanSearch.Found;
import dev.kelpfs.repair.orphan.ReferencedFiles;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.KnownCollections;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.fs.ChunkCheck;
import dev.kelpfs.shell.fs.FileVerification;
import dev.kelpfs.shell.fs.LostFiles;
import dev.kelpfs.wire.kelp.KnownNames;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** The {@code volume.fsck} command. */
final class VolumeFsckCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "volume.fsck", "find orphaned data and files with missing data")
            .description("""
                Compares the metadata of all filers, which must be running, with the contents of the volumes. Data uploaded
                directly by file id has no filer entry and counts as orphaned. Uses about 19 bytes of memory per
                chunk in the checked volumes.
                A file is considered lost if part of its data exists on no server. If a server that should hold it is
                unreachable, the file is kept.
                Examples: volume.fsck; volume.fsck -findMissingChunksInFiler; lock; volume.fsck -volumeId=3 -reallyDeleteFromVolume""")
            .flags(
                    Flag.text("volumeId", "", "comma-separated ids of the volumes to check"),
                    Flag.text("collection", "", "check only this collection; use _default for the unnamed collection"),
                    Flag.toggle("findMissingChunksInFiler", false, "find files with missing data instead of orphans"),
                    Flag.toggle("reallyDeleteFromVolume", false, "delete orphaned data"),
                    Flag.toggle("forcePurging", false, "also delete orphans that exist on only some replicas"),
                    Flag.duration(
                            "cutoffTimeAgo",
                            "5h",
                            "ignore data newer than this, since its upload may still be in progress"),
                    Flag.toggle(
                            "reallyDeleteFilerEntries",
                            false,
                            "with -findMissingChunksInFiler: delete files whose data is permanently lost"),
                    Flag.toggle(
                            "skipEcVolumes",
                            false,
                            "accepted for compatibility; erasure-coded volumes are never scanned for orphans"),
                    Flag.text("tempPath", "", "accepted for compatibility; no temporary files are written"),
                    Flag.duration("modifyTimeAgo", "0", "check only data modified within this duration")
                            .rejected("age filter for orphans"),
                    Flag.toggle("verifyNeedles", false, "also read file data")
                            .rejected("content verification in this command (use volume.scrub)"),
                    Flag.toggle("v", false, "list each orphan"),
                    CommandRun.FORMAT)
            .mutatesOnlyWith("reallyDeleteFromVolume", "reallyDeleteFilerEntries")
            .runs(VolumeFsckCommand::run);

    private VolumeFsckCommand() {}

    private static void run(CommandRun run) throws CommandException, IOException, InterruptedException {
        if (run.flags().isOn("findMissingChunksInFiler")) {
            findMissing(run);
            return;
        }
        if (run.flags().isOn("reallyDeleteFilerEntries")) {
            throw new CommandException("-reallyDeleteFilerEntries requires -findMissingChunksInFiler");
        }
        if (run.flags().isOn("reallyDeleteFromVolume")) run.requireLock();
        checkAllStoresOnline(run, run.admin().masters().filers());
        List<ReplicatedVolume> volumes = volumes(run);
        List<VolumeId> ids = volumes.stream().map(ReplicatedVolume::id).toList();
        try (ReferencedFiles references = new ReferencedFiles(ids, run.admin().random())) {
            long files;
            try (Progress progress = run.progress("scanning metadata", "chunks")
                    .withTotal(CollectionTotals.files(run.admin().masters().cluster()), 0)) {
                files = new FilerReferences(
                                run.admin().filer().client(), RecoveryClient.of(run.admin()), references, progress)
                        .collect();
            }
            if (!run.wantsJson()) run.out().println("the filer has " + files + " files");
            // Check again, since the scan can take hours: a filer that went offline in the meantime would be silently
            // left out of the scan below.
            List<KnownNames> known = run.admin().masters().filers();
            if (run.flags().isOn("reallyDeleteFromVolume")) checkAllStoresOnline(run, known);
            for (ServerAddress other : run.admin().filer().others(known)) {
                try (FilerClient filer = run.admin().filer().connect(other);
                        Progress progress = run.progress("scanning metadata on " + other, "chunks")) {
                    long otherFiles = new FilerReferences(
                                    filer, new RecoveryClient(run.admin(), other), references, progress)
                            .collect();
                    if (!run.wantsJson())
                        run.out().println("filer " + other + " (separate metadata store) has " + otherFiles + " files");
                }
            }
            try (Progress progress = run.progress("comparing", "volumes").withTotal(volumes.size(), 0)) {
                findOrphans(run, volumes, references, progress);
            }
        }
    }

    /**
     * Checks that no filer metadata store is offline, since chunks referenced only by an offline store would look
     * orphaned.
     */
    private static void checkAllStoresOnline(CommandRun run, List<KnownNames> known) throws CommandException {
        List<OfflineFiler> offline = OfflineFiler.of(known);
        if (offline.isEmpty()) return;
        String reason =
                String.join("; ", offline.stream().map(OfflineFiler::toString).toList())
                        + ": its files' data would be treated as orphaned. Restart it, or if it is permanently gone, run"
                        + " cluster.forget -filer=" + offline.getFirst().filer();
        if (run.flags().isOn("reallyDeleteFromVolume")) throw new CommandException(reason);
        run.err().println(reason);
    }

    /** An output row with the orphan statistics for one volume replica. */
    record Row(String dataNode, long volume, long entries, long orphans, long orphanBytes) {
        static Row of(ReplicatedVolume volume, Found found) {
            return new Row(
                    found.server().id(),
                    volume.id().value(),
                    found.files(),
                    found.orphans().size(),
                    found.orphanBytes());
        }

        @Override
        public String toString() {
            double percent = entries == 0 ? 0 : 100.0 * orphans / entries;
            return String.format(
                    Locale.ROOT,
                    "dataNode:%s\tvolume:%d\tentries:%d\torphan:%d\t%.2f%%\t%dB",
                    dataNode,
                    volume,
                    entries,
                    orphans,
                    percent,
                    orphanBytes);
        }
    }

    private static void findOrphans(
            CommandRun run, List<ReplicatedVolume> volumes, ReferencedFiles references, Progress progress)
            throws CommandException, ServerCallException, InterruptedException {
        boolean json = run.wantsJson();
        boolean isDeleting = run.flags().isOn("reallyDeleteFromVolume");
        Instant storedBefore = run.admin().clock().instant().minus(run.flags().duration("cutoffTimeAgo"));
        OrphanSearch search =
                new OrphanSearch(run.admin().channels(), run.admin().random());
        List<String> failures = new ArrayList<>();
        long orphans = 0;
        long deleted = 0;
        for (ReplicatedVolume volume : volumes) {
            try {
                List<Found> found = VolumeRetry.with(
                                run, volume, current -> search.find(current, references, storedBefore))
                        .orElse(List.of());
                for (Found replica : found) {
                    if (replica.orphans().isEmpty()) continue;
                    orphans += replica.orphans().size();
                    if (json) run.json(Row.of(volume, replica));
                    else run.out().println(Row.of(volume, replica));
                    if (run.flags().isOn("v"))
                        replica.orphans().forEach(key -> run.out().println(volume.id() + "," + key));
                }
                if (isDeleting && !run.holdsLock()) throw new CommandException(run.lockLost());
                if (isDeleting)
                    deleted += search.delete(volume.id(), found, !run.flags().isOn("forcePurging"));
            } catch (StepFailedException e) {
                failures.add("volume " + volume.id() + ": " + e.getMessage());
            }
            progress.add(1, 0);
        }
        if (!json && orphans == 0 && failures.isEmpty()) run.out().println("no orphan data");
        if (!json && isDeleting) run.out().println("deleted " + deleted + " orphans");
        CommandException.throwIfAny(failures);
    }

    private static void findMissing(CommandRun run) throws CommandException, IOException {
        boolean json = run.wantsJson();
        boolean isDeleting = run.flags().isOn("reallyDeleteFilerEntries");
        if (isDeleting) run.requireLock();
        FilerClient filer = run.admin().filer().client();
        LostFiles lost = new LostFiles(filer);
        long[] count = new long[3];
        FileVerification.Reporter report = result -> {
            count[0]++;
            if (result.problem().isEmpty()) return;
            count[1]++;
            if (json) run.json(result);
            else run.out().println(result.path() + ": " + result.problem());
            if (isDeleting && tryDelete(run, json, lost, result.path())) count[2]++;
        };
        try (Progress progress = run.progress("checking", "chunks")
                .withTotal(CollectionTotals.files(run.admin().masters().cluster()), 0)) {
            new FileVerification(filer, new ChunkCheck(run.admin()))
                    .below("/", entry -> true, report.countedBy(progress));
        }
        if (!json) run.out().println("checked " + count[0] + " files, " + count[1] + " with missing data");
        if (!json && isDeleting) run.out().println("deleted " + count[2] + " files");
        if (count[1] > count[2]) throw new CommandException((count[1] - count[2]) + " files have missing data");
    }

    private static boolean tryDelete(CommandRun run, boolean json, LostFiles lost, String path) throws IOException {
        if (!run.holdsLock()) throw new IOException(run.lockLost());
        try {
            return lost.delete(path);
        } catch (IOException e) {
            if (!json) run.out().println("keeping " + path + ": " + e.getMessage());
            return false;
        }
    }

    private static List<ReplicatedVolume> volumes(CommandRun run) throws CommandException, ServerCallException {
        List<ReplicatedVolume> all = run.admin().masters().cluster().volumes();
        List<Long> ids = VolumeIdFlags.list(run.flags().text("volumeId"));
        for (long id : ids) {
            if (all.stream().noneMatch(volume -> volume.id().value() == id))
                throw new CommandException("volume " + id + " not found");
        }
        Predicate<CollectionName> collections = KnownCollections.selected(run, "");
        return all.stream()
                .filter(volume -> ids.isEmpty() || ids.contains(volume.id().value()))
                .filter(volume -> collections.test(volume.collection()))
                .toList();
    }
}
