package dev.kelpfs.cli.cluster;

import dev.kelpfs.cli.cluster.ClusterVolumes.Coded;
import dev.kelpfs.cli.cluster.SavedNames.Names;
import dev.kelpfs.cli.cluster.SavedNames.Revision;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.volume.ec.ShardBackup;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Backs up the metadata and volumes of a live cluster. Single-use and not thread-safe. */
final class ClusterBackup {
    /** A volume that is erasure-coded, decoded or moved during the copy is found on the second attempt. */
    private static final int TRIES = 2;
    /** Maximum number of times to re-read files that are replaced while their data is being copied. */
    private static final int MOST_REVISIONS = 5;

    private final SavedCluster saved;
    private final FilerClient filer;
    private final ClusterVolumes servers;
    private final ShardBackup shards;
    private final Consumer<String> say;
    private final BiFunction<String, String, Progress> progress;
    private long copiedBytes;

    /**
     * Creates a backup run.
     *
     * @param log prints a message for the operator
     * @param progress starts a progress display, given the task name and the unit being counted
     */
    ClusterBackup(
            SavedCluster saved, FilerClient filer, ClusterVolumes servers, ShardBackup shards, Consumer<String> say,
            BiFunction<String, String, Progress> progress) {
        this.saved = saved;
        this.filer = filer;
        this.servers = servers;
        this.shards = shards;
        this.say = say;
        this.progress = progress;
    }

    /**
     * Result of a backup run.
     *
     * @param isComplete whether a restore would recover everything
     */
    record Report(long names, int volumes, long copiedBytes, boolean isComplete) {}

    Report run() throws IOException {
        String cluster = servers.clusterId();
        saved.claim(cluster);
        Names names = saveNames();
        if (names.volumes().isEmpty() && saved.names().haveFiles()) {
            throw new IOException("the filer has no files with data, but the existing backup does;" + " nothing was saved. If the filer lost its metadata, restore names.meta.gz with fs.meta.load" + " in weed shell. If all files were deleted on purpose, use another directory");
        }
        ClusterTopology topology = servers.topology();
        Set<Long> present = new TreeSet<>(ClusterVolumes.holders(topology).keySet());
        present.addAll(ClusterVolumes.coded(topology).keySet());
        saved.begin();
        Set<Long> failed = save(present);
        if (!failed.isEmpty()) {
            say.accept("failed to save these volumes, so the backup lacks data written to them since the last run: " + failed);
        }
        // A master forgets the volumes of an offline server, and knows no volumes right after it starts.
        Set<Long> away = new TreeSet<>(names.volumes());
        away.removeAll(present);
        if (!away.isEmpty()) {
            say.accept("these volumes are referenced by files but are not on any live server: " + away + "; start the missing servers and run the backup again");
        }
        int copied = present.size() - failed.size();
        if (copied == 0 && !(failed.isEmpty() && away.isEmpty())) {
            // The previous backup's metadata matches only its own volumes: data replaced since then is deleted in newer
            // copies.
            say.accept("no volume was saved; keeping the previous backup");
            return new Report(names.count(), copied, copiedBytes, false);
        }
        present.removeAll(failed);
        boolean isWhole = revise(present);
        saved.complete();
        // SeaweedFS masters do not distinguish volumes on offline servers from deleted volumes.
        if (!cluster.isEmpty()) deleteUnneeded(names.volumes());
        return new Report(names.count(), copied, copiedBytes, failed.isEmpty() && away.isEmpty() && isWhole);
    }

    /**
     * Deletes the backups of volumes that the cluster has deleted.
     *
     * @param referenced volumes that files reference; if the cluster has lost one, the backup is the only copy left
     */
    private void deleteUnneeded(Set<Long> named) {
        Set<Long> absent = saved.volumes().volumes().stream().map(copy -> copy.name().id().value()).collect(Collectors.toSet());
        absent.removeAll(named);
        try {
            for (long id : servers.deleted(absent)) saved.volumes().delete(id(id));
        } catch (IOException failed) {
            say.accept("keeping backups of deleted volumes until the next run: " + failed.getMessage());
        }
    }

    private Names saveNames() throws IOException {
        try (Progress shown = progress.apply("saving metadata", "entries")) {
            return saved.names().save(filer, () -> shown.add(1, 0));
        }
    }

    /**
     * Saves volumes, whether regular or erasure-coded.
     *
     * @return the volumes that could not be saved
     */
    private Set<Long> save(Set<Long> volumes) throws IOException {
        Set<Long> open = new TreeSet<>(volumes);
        try (Progress shown = progress.apply("saving volumes", "volumes").of(volumes.size(), 0)) {
            for (int tries = 1; tries <= TRIES && !open.isEmpty(); tries++) {
                ClusterTopology topology = servers.topology();
                Map<Long, List<ServerAddress>> holders = ClusterVolumes.holders(topology);
                Map<Long, Coded> coded = ClusterVolumes.coded(topology);
                open.removeIf(id -> {
                    boolean isSaved = (holders.containsKey(id) && savePlain(id, holders.get(id), shown))
                            || (coded.containsKey(id) && saveCoded(id, coded.get(id)));
                    if (isSaved) shown.add(1, 0);
                    return isSaved;
                });
            }
        }
        return open;
    }

    private boolean savePlain(long id, List<ServerAddress> holders, Progress shown) {
        for (ServerAddress holder : holders) {
            long[] received = new long[1];
            try {
                copiedBytes += saved.volumes().update(id(id), holder, (bytes, _) -> {
                    shown.add(0, bytes - received[0]);
                    received[0] = bytes;
                }).copiedBytes();
                return true;
            } catch (IOException failed) {
                say.accept(String.valueOf(failed.getMessage()));
            }
        }
        return false;
    }

    private boolean saveCoded(long number, Coded coded) {
        try {
            VolumeId id = id(number);
            VolumeName name = new VolumeName(new CollectionName(coded.collection()), id);
            ShardBackup.Copy copy = shards.copy(name, coded.shards(), saved.volumes().encoderRun(id));
            if (copy.plain().isPresent()) copiedBytes += saved.volumes().take(copy.plain().get()).copiedBytes();
            saved.volumes().delete(id, copy.deletedKeys());
            return true;
        } catch (IOException failed) {
            say.accept("volume " + number + ": " + failed.getMessage());
            return false;
        }
    }

    private static VolumeId id(long number) {
        return VolumeId.parse(Long.toString(number));
    }

    /**
     * Re-reads entries that changed during the backup.
     *
     * @param volumes the volumes that have been saved
     * @return whether the backup has the data for all entries
     */
    private boolean revise(Set<Long> volumes) throws IOException {
        Revision revision = saved.names().revise(filer, volumes);
        Set<Long> failed = new TreeSet<>();
        for (int i = 1; i < MOST_REVISIONS && !revision.newVolumes().isEmpty(); i++) {
            volumes.addAll(revision.newVolumes());
            failed.removeAll(revision.newVolumes());
            failed.addAll(save(revision.newVolumes()));
            // Entries with data in these volumes are not re-read, so only this set records that their data is missing.
            volumes.removeAll(failed);
            revision = saved.names().revise(filer, volumes);
        }
        revision.lost().forEach(path -> say.accept("data for " + path + " is missing in the cluster itself"));
        if (!revision.newVolumes().isEmpty()) say.accept("some files were replaced faster than they could be saved; run the backup again");
        if (!failed.isEmpty()) say.accept("failed to save these volumes, which replaced files reference: " + failed + "; run the backup again");
        return revision.lost().isEmpty() && revision.newVolumes().isEmpty() && failed.isEmpty();
    }
}
