package dev.kelpfs.admin.volume;

import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.step.ReplicaReconciler;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.VolumeServers;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCommitRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCompactRequest;
import dev.kelpfs.wire.volume.VolumeCopyRequest;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc.VolumeServerBlockingStub;
import dev.kelpfs.wire.volume.VolumeTierMoveDatFromRemoteRequest;
import dev.kelpfs.wire.volume.VolumeTierMoveDatToRemoteRequest;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Moves all replicas of one volume to a remote tier or back. Every replica is complete after every step, so a change
 * that is interrupted loses nothing, and repeating it finishes it. Not thread-safe; all calls block.
 *
 * <p>Source: docs/tiers.md, What happens to the replicas.
 */
public final class TierChange {
    /** A write that is in flight while the replicas are marked read-only may reach only some of them. */
    private static final int MAX_COMPARISONS = 3;

    private final ReplicatedVolume volume;
    private final VolumeServers servers;
    private final ReplicaReconciler reconciler;
    private final BooleanSupplier mayContinue;
    private final ProgressMeter progress;

    /**
     * Prepares a change.
     *
     * @param mayContinue checked before each call; returns false if the admin lock is lost
     * @param progress counts the bytes that are transferred
     */
    public TierChange(
            ReplicatedVolume volume,
            RpcChannels channels,
            RandomGenerator random,
            BooleanSupplier mayContinue,
            ProgressMeter progress) {
        this.volume = volume;
        this.servers = new VolumeServers(channels);
        this.reconciler = new ReplicaReconciler(channels, random);
        this.mayContinue = mayContinue;
        this.progress = progress;
    }

    /**
     * Uploads the data file of one replica, and makes all replicas refer to that object.
     *
     * @param keepsLocal whether the replicas keep a data file, and read from it
     */
    public void upload(String backend, boolean keepsLocal) throws StepFailedException {
        VolumeReplica source = volume.replicas().stream()
                .max(Comparator.comparing(VolumeReplica::tiered).thenComparingInt(TierChange::revision))
                .orElseThrow();
        whileReadOnly(() -> {
            upload(source, backend, keepsLocal);
            distribute(source);
        });
    }

    /** Downloads the data file to every replica. The last one deletes the object. */
    public void download() throws StepFailedException {
        requireAllReplicas();
        List<VolumeReplica> tiered =
                volume.replicas().stream().filter(VolumeReplica::tiered).toList();
        for (int i = 0; i < tiered.size(); i++) download(tiered.get(i), tiered.subList(i + 1, tiered.size()));
    }

    /**
     * Vacuums one replica on its local disk, uploads it as a new object, and makes all replicas refer to that. The last
     * one deletes the old object. At least one replica must be tiered.
     */
    public void compact() throws StepFailedException {
        String backend = volume.replicas().stream()
                .filter(VolumeReplica::tiered)
                .findFirst()
                .orElseThrow()
                .info()
                .getRemoteStorageName();
        VolumeReplica source = volume.replicas().stream()
                .max(Comparator.comparingInt(TierChange::revision).thenComparing(replica -> !replica.tiered()))
                .orElseThrow();
        whileReadOnly(() -> {
            if (source.tiered()) download(source, others(source));
            // A vacuum needs a writable replica. The others still reject writes, so none is acknowledged that they
            // lack.
            markWritable(source);
            int id = volume.id().bits();
            call("vacuum", source, stub -> {
                stub.vacuumVolumeCompact(VacuumVolumeCompactRequest.newBuilder()
                                .setVolumeId(id)
                                .build())
                        .forEachRemaining(_ -> {});
                stub.vacuumVolumeCommit(
                        VacuumVolumeCommitRequest.newBuilder().setVolumeId(id).build());
            });
            markReadOnly(source, false);
            upload(source, backend, false);
            distribute(source);
        });
    }

    private static int revision(VolumeReplica replica) {
        return replica.info().getCompactRevision();
    }

    private List<VolumeReplica> others(VolumeReplica source) {
        return volume.replicas().stream()
                .filter(replica -> !replica.equals(source))
                .toList();
    }

    private void requireAllReplicas() throws StepFailedException {
        if (!volume.conflict().isEmpty())
            throw new StepFailedException("volume " + volume.id() + " has conflicting replicas: " + volume.conflict());
        if (volume.missingReplicas() == 0) return;
        throw new StepFailedException(
                "volume " + volume.id() + " has " + volume.replicas().size() + " of "
                        + volume.placement().replicaCount() + " replicas; run volume.fix.replication first");
    }

    @FunctionalInterface
    private interface Steps {
        void run() throws StepFailedException;
    }

    /** Runs the steps once the replicas are in sync and reject changes. Converting a replica clears its mark. */
    private void whileReadOnly(Steps steps) throws StepFailedException {
        requireAllReplicas();
        try {
            for (int comparison = 1; ; comparison++) {
                for (VolumeReplica replica : volume.replicas()) allowChanges(replica);
                reconciler.reconcile(volume.id(), volume.addresses(), ReplicaReconciler.Mode.RECONCILE);
                for (VolumeReplica replica : volume.replicas()) markReadOnly(replica, false);
                ReplicaReconciler.Result result =
                        reconciler.reconcile(volume.id(), volume.addresses(), ReplicaReconciler.Mode.COMPARE);
                if (result.equal()) break;
                if (comparison == MAX_COMPARISONS)
                    throw new StepFailedException(result.text() + "; run volume.check.disk to reconcile the replicas");
            }
            steps.run();
        } catch (StepFailedException failure) {
            for (VolumeReplica replica : volume.replicas()) {
                try {
                    allowChanges(replica);
                } catch (StepFailedException e) {
                    failure.addSuppressed(e);
                }
            }
            throw failure;
        }
    }

    /** Lets a replica accept deletions, and also writes if the whole volume did so before. */
    private void allowChanges(VolumeReplica replica) throws StepFailedException {
        if (volume.isWritable()) markWritable(replica);
        else markReadOnly(replica, true);
    }

    private void markWritable(VolumeReplica replica) throws StepFailedException {
        VolumeMarkWritableRequest request = VolumeMarkWritableRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .build();
        call("clear the read-only mark of", replica, stub -> stub.volumeMarkWritable(request));
    }

    private void markReadOnly(VolumeReplica replica, boolean canDelete) throws StepFailedException {
        VolumeMarkReadonlyRequest request = VolumeMarkReadonlyRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setCanDelete(canDelete)
                .build();
        call("set the read-only mark of", replica, stub -> stub.volumeMarkReadonly(request));
    }

    private void upload(VolumeReplica replica, String backend, boolean keepsLocal) throws StepFailedException {
        VolumeTierMoveDatToRemoteRequest request = VolumeTierMoveDatToRemoteRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setCollection(volume.collection().text())
                .setDestinationBackendName(backend)
                .setKeepLocalDatFile(keepsLocal)
                .build();
        long[] counted = {0};
        call(
                "upload",
                replica,
                stub -> stub.volumeTierMoveDatToRemote(request)
                        .forEachRemaining(response -> count(counted, response.getProcessed())));
        // A replica that was already tiered is not remounted, so it still has the mark.
        markReadOnly(replica, true);
    }

    /**
     * Downloads one replica.
     *
     * @param remaining the replicas that are not downloaded yet. A SeaweedFS server does not check whether they need the object
     */
    private void download(VolumeReplica replica, List<VolumeReplica> remaining) throws StepFailedException {
        String key = replica.info().getRemoteStorageKey();
        VolumeTierMoveDatFromRemoteRequest request = VolumeTierMoveDatFromRemoteRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setCollection(volume.collection().text())
                .setKeepRemoteDatFile(remaining.stream()
                        .anyMatch(other -> other.tiered()
                                && other.info().getRemoteStorageKey().equals(key)))
                .build();
        long[] counted = {0};
        call(
                "download",
                replica,
                stub -> stub.volumeTierMoveDatFromRemote(request)
                        .forEachRemaining(response -> count(counted, response.getProcessed())));
        // SeaweedFS 4.18 goes on reading from an object that it is told to keep, which the last replica would then
        // delete.
        ReadVolumeFileStatusRequest status = ReadVolumeFileStatusRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .build();
        int objects = servers.invoke(
                        "report the status of volume " + volume.id(),
                        replica.address(),
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.readVolumeFileStatus(status))
                .getVolumeInfo()
                .getFilesCount();
        if (objects > 0)
            throw new StepFailedException(
                    replica.address() + " downloaded volume " + volume.id() + " but still refers to its object");
    }

    private void count(long[] counted, long bytes) {
        progress.add(0, bytes - counted[0]);
        counted[0] = bytes;
    }

    /** Replaces the other replicas with the source's index and info file, since their own offsets may differ. */
    private void distribute(VolumeReplica source) throws StepFailedException {
        ServerAddress from = source.address();
        for (VolumeReplica replica : others(source)) {
            VolumeCopyRequest request = VolumeCopyRequest.newBuilder()
                    .setVolumeId(volume.id().bits())
                    .setSourceDataNode(from.withBothPorts())
                    .setDiskType(replica.diskType().readable())
                    .build();
            call("copy the index of", replica, stub -> stub.volumeCopy(request).forEachRemaining(_ -> {}));
        }
    }

    private void call(String verb, VolumeReplica replica, Consumer<VolumeServerBlockingStub> call)
            throws StepFailedException {
        if (!mayContinue.getAsBoolean())
            throw new StepFailedException(
                    "admin lock lost while changing volume " + volume.id() + ". Run the command again");
        servers.invoke(verb + " volume " + volume.id(), replica.address(), VolumeServers.LONG_TIMEOUT, stub -> {
            call.accept(stub);
            return true;
        });
    }
}
