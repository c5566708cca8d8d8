package dev.kelpfs.admin.backup;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.backup.VolumeUpload.TargetDisk;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Polling;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FullEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Restores a cluster backup: validates it, uploads the volumes, then recreates the metadata. Single-use and not
 * thread-safe.
 */
public final class ClusterRestore {
    /** Directories that filers and gateways create automatically. Files in them are overwritten. */
    private static final Set<String> SYSTEM_DIRECTORIES = Set.of("/etc", "/topics", "/buckets");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofMinutes(5);

    private final SavedCluster saved;
    private final FilerClient filer;
    private final RecoveryClient recovery;
    private final MasterRpc masters;
    private final VolumeUpload upload;
    private final Ticker ticker;
    private final Reporter reporter;
    private long entryCount;
    private long restored;
    private long lost;

    public ClusterRestore(
            SavedCluster saved,
            FilerClient filer,
            RecoveryClient recovery,
            MasterRpc masters,
            StoreEnvironment environment,
            Reporter reporter) {
        this.saved = saved;
        this.filer = filer;
        this.recovery = recovery;
        this.masters = masters;
        this.upload = new VolumeUpload(environment.disk(), masters.servers().channels());
        this.ticker = environment.ticker();
        this.reporter = reporter;
    }

    /**
     * Runs the restore, or resumes an interrupted one.
     *
     * @return false if file data is missing from the backup and {@code skipsLost} is false. In that case the cluster is
     *     unchanged, unless the missing data is referenced only by a chunk manifest, which cannot be read until the
     *     volumes are restored
     */
    public boolean run(boolean skipsLost) throws IOException {
        ClusterView topology = masters.cluster();
        ByteString backup = saved.metadata().digest();
        Optional<RestoreProgress> checkpoint = RestoreProgress.load(filer);
        if (checkpoint.isPresent() && !checkpoint.get().backup().equals(backup)) {
            throw new IOException("this cluster holds a partial restore of a different backup;"
                    + " resume that restore, or use a new cluster");
        }
        if (checkpoint.isEmpty()) requireEmpty(topology);
        if (saved.rollBack())
            reporter.warning("the last cluster.backup run did not complete; restoring the previous backup");
        try (ProgressMeter progress = reporter.progress("verifying the backup", "volumes")) {
            saved.volumes().findCorruptFiles(bytes -> progress.add(1, bytes));
        }
        saved.metadata().read(record -> {
            entryCount++;
            if (!saved.hasAll(record.getEntry().getChunksList())) reportLost(path(record));
        });
        saved.snapshots().read((snapshot, preserved) -> {
            if (!saved.hasAll(preserved.getEntry().getChunksList()))
                reportLost(SavedSnapshots.describe(snapshot, preserved));
        });
        if (lost > 0 && !skipsLost) {
            reporter.warning("the data of these " + lost
                    + " files is missing from the backup; nothing was restored. Use -skipLost to restore the other"
                    + " files");
            return false;
        }
        if (checkpoint.isPresent()) reporter.warning("resuming a partial restore of this backup");
        // Refresh the topology, because reading the metadata can take a while: the cluster may now be in use, or more
        // volumes from an earlier run may have registered.
        ClusterView now = masters.cluster();
        if (checkpoint.isEmpty()) {
            requireEmpty(now);
            RestoreProgress.store(filer, backup, 0);
        }
        int volumes = sendVolumes(now);
        lost = 0;
        try (ProgressMeter progress =
                reporter.progress("restoring metadata", "entries").withTotal(entryCount, 0)) {
            createEntries(backup, checkpoint, skipsLost, progress);
        }
        int snapshots = new SnapshotRestore(saved, filer, recovery, reporter, this::reportLost).run();
        reporter.message("restored " + restored + " entries" + (snapshots > 0 ? ", " + snapshots + " snapshots" : "")
                + " and " + volumes + " volumes" + (lost > 0 ? ", skipped " + lost + " files without data" : ""));
        if (lost > 0 && !skipsLost) return false;
        saved.assign(masters.clusterId());
        RestoreProgress.clear(filer);
        return true;
    }

    /** Creates the entries that an earlier run has not already created. */
    private void createEntries(
            ByteString backup, Optional<RestoreProgress> checkpoint, boolean skipsLost, ProgressMeter progress)
            throws IOException {
        long done = checkpoint.map(RestoreProgress::entries).orElse(0L);
        Set<String> touched =
                checkpoint.isPresent() ? checkpoint.get().modifiedPaths(saved.metadata(), filer) : Set.of();
        long[] number = new long[1];
        saved.metadata().read(record -> {
            long index = number[0]++;
            progress.add(1, 0);
            boolean isDone = index < done || touched.contains(path(record));
            if (isDone) {
                restored++;
                return;
            }
            // Unless lost files are being skipped, do not checkpoint past one, so that the next run reports it again.
            boolean isCheckpoint = index % RestoreProgress.CHECKPOINT_INTERVAL == 0 && index > done;
            if (isCheckpoint && (lost == 0 || skipsLost)) RestoreProgress.store(filer, backup, index);
            create(record, checkpoint.isPresent());
        });
    }

    private static String path(FullEntry record) {
        return EntryWalk.join(record.getDir(), record.getEntry().getName());
    }

    /**
     * Uploads the volumes that the cluster does not have yet.
     *
     * @return the total number of volumes
     */
    private int sendVolumes(ClusterView topology) throws IOException {
        // Upload the highest id first. The master then allocates new volume ids above it, so they cannot collide with
        // the volumes still to be uploaded.
        List<VolumeFiles> volumes = saved.volumes().volumes().stream()
                .sorted(Comparator.comparing((VolumeFiles files) -> files.name().id())
                        .reversed())
                .toList();

        List<VolumeFiles> missing = new ArrayList<>();
        for (VolumeFiles volume : volumes) {
            List<VolumeReplica> replicas = topology.replicas(volume.name().id());
            if (replicas.isEmpty()) missing.add(volume);
            else requireSent(volume.name().id(), replicas.getFirst().address());
        }
        List<TargetDisk> targets = VolumeUpload.targetDisks(topology, missing.size());
        long bytes = 0;
        for (VolumeFiles volume : missing) bytes += upload.bytes(volume);
        try (ProgressMeter progress =
                reporter.progress("uploading volumes", "volumes").withTotal(missing.size(), bytes)) {
            for (int i = 0; i < missing.size(); i++) {
                send(missing.get(i), targets.get(i), progress);
                progress.add(1, 0);
                if (i == 0) awaitVolumes(missing.subList(0, 1));
            }
        }
        awaitVolumes(volumes);
        return volumes.size();
    }

    private void send(VolumeFiles files, TargetDisk target, ProgressMeter progress) throws IOException {
        try {
            upload.send(files, target, bytes -> progress.add(0, bytes));
        } catch (IOException failure) {
            // An earlier run may have uploaded this volume just before exiting, without the master having registered it
            // yet.
            if (!isOn(target.server(), files.name().id(), failure)) throw failure;
        }
    }

    private boolean isOn(ServerAddress server, VolumeId volume, IOException failure) {
        try {
            return saved.volumes().isHostedOn(server, volume);
        } catch (IOException e) {
            failure.addSuppressed(e);
            return false;
        }
    }

    private void requireSent(VolumeId volume, ServerAddress holder) throws IOException {
        if (saved.volumes().isHostedOn(holder, volume)) return;
        throw new IOException("volume " + volume + " on " + holder
                + " does not match the backup: the cluster was used before the restore completed;"
                + " restore into a new cluster");
    }

    /**
     * Checks that the cluster is empty. Volume and file ids start over in a new cluster, so any existing data could
     * collide with ids in the backup.
     */
    private void requireEmpty(ClusterView topology) throws IOException {
        if (!topology.plain().isEmpty() || !topology.ecVolumes().isEmpty()) {
            throw new IOException("the cluster already has volumes, whose ids could collide with the backup;"
                    + " restore into a new cluster");
        }
        for (Entry entry : filer.list("/", "", "", 10)) {
            String path = "/" + entry.getName();
            boolean isSystem = SYSTEM_DIRECTORIES.contains(path)
                    && (path.equals("/etc")
                            || filer.list(path, "", "", 2).stream()
                                    .allMatch(child -> child.getName().equals(".system")));
            if (!isSystem)
                throw new IOException("the filer already has files, such as " + path + "; restore into a new cluster");
        }
    }

    private void reportLost(String file) {
        lost++;
        reporter.message("lost: " + file);
    }

    /**
     * Waits until these volumes are registered with the master. The master allocates new ids above the highest
     * registered one, so nothing else may be stored until then.
     */
    private void awaitVolumes(List<VolumeFiles> volumes) throws IOException {
        List<VolumeId> expected =
                volumes.stream().map(files -> files.name().id()).toList();
        try {
            if (new Polling(ticker, REGISTRATION_TIMEOUT, POLL_INTERVAL)
                    .until(() -> masters.cluster().plain().keySet().containsAll(expected))) return;
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted before the metadata was restored");
        }
        throw new IOException("timed out after " + REGISTRATION_TIMEOUT.toMinutes()
                + " minutes waiting for the restored volumes to register with the master");
    }

    private void create(FullEntry record, boolean isResumed) throws IOException {
        List<FileChunk> chunks = record.getEntry().getChunksList();
        String path = path(record);
        if (path.equals(SecretDirectories.KEY_SETTINGS)) return;
        boolean hasData = saved.hasAll(chunks);
        // Very large files store their chunk lists in manifest chunks, which could not be read until now.
        if (hasData && chunks.stream().anyMatch(FileChunk::getIsChunkManifest)) {
            hasData = saved.hasAll(new ChunkManifests(filer.data().chunks(path)).resolve(chunks, 0, Long.MAX_VALUE));
        }
        if (!hasData) {
            reportLost(path);
            return;
        }
        CreateEntryRequest.Builder request =
                CreateEntryRequest.newBuilder().setDirectory(record.getDir()).setEntry(record.getEntry());
        // Keep entries that an earlier run restored, including any changes made since.
        boolean keepsExisting = isResumed && !SYSTEM_DIRECTORIES.contains(path) && !path.startsWith("/etc/");
        try {
            filer.create(request.setOExcl(keepsExisting).build());
        } catch (FilerException failure) {
            if (!keepsExisting || failure.reason() != Reason.ALREADY_EXISTS) throw failure;
        }
        restored++;
    }
}
