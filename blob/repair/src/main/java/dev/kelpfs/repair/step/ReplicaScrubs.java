package dev.kelpfs.repair.step;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.wire.kelp.CorruptionRequest;
import dev.kelpfs.wire.kelp.CorruptionResponse;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import dev.kelpfs.wire.volume.ScrubVolumeRequest;
import dev.kelpfs.wire.volume.ScrubVolumeResponse;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Verifies the replicas that are kept before another copy of a volume is deleted. Equal indexes and digests do not show
 * that records are intact. A scrub also repairs what it finds, from all replicas, including one that is about to be
 * deleted. Thread-safe.
 *
 * <p>Source: docs/corruption.md, Deleting a copy.
 */
record ReplicaScrubs(VolumeServers servers, VolumeId volume) {
    /**
     * Checks that a replica has no file that is corrupt in all the others. Usually reads only the first of those.
     *
     * @throws StepFailedException if it has, or may have
     */
    void requireDispensable(ServerAddress surplus, List<ServerAddress> kept) throws StepFailedException {
        Optional<Set<Long>> lost = Optional.empty();
        for (ServerAddress server : kept) {
            Optional<Set<Long>> corrupt = scrub(server);
            if (lost.isEmpty()) lost = corrupt;
            else if (corrupt.isPresent()) lost.get().retainAll(corrupt.get());
            if (lost.isPresent() && lost.get().isEmpty()) return;
        }
        if (lost.isPresent()) {
            lost.get().removeAll(scrub(surplus).orElse(Set.of()));
            if (lost.get().isEmpty()) return;
        }
        throw new StepFailedException("not removing volume " + volume + " from " + surplus + ": " + describe(lost)
                + " corrupt in the other replicas and could not be repaired; remove a corrupt replica instead");
    }

    /**
     * Checks that all files of a replica are intact.
     *
     * @throws StepFailedException if they are not
     */
    void requireIntact(ServerAddress replica) throws StepFailedException {
        Optional<Set<Long>> corrupt = scrub(replica);
        if (corrupt.isPresent() && corrupt.get().isEmpty()) return;
        throw new StepFailedException("not removing the shards of volume " + volume + ": " + describe(corrupt)
                + " corrupt in the replica on " + replica + "; remove that replica instead");
    }

    private static String describe(Optional<Set<Long>> keys) {
        return keys.map(known -> known.size() + " files (for example key "
                        + new NeedleKey(known.iterator().next()) + ") are")
                .orElse("files are");
    }

    /** Returns the keys of the files that remain corrupt, or empty if some are and the server cannot name them. */
    private Optional<Set<Long>> scrub(ServerAddress server) throws StepFailedException {
        ScrubVolumeRequest request = ScrubVolumeRequest.newBuilder()
                .addVolumeIds(volume.bits())
                .setMode(VolumeScrubMode.FULL)
                .build();
        ScrubVolumeResponse found = servers.invoke(
                "scrub volume " + volume, server, VolumeServers.LONG_TIMEOUT, stub -> stub.scrubVolume(request));
        if (found.getTotalVolumes() == 0)
            throw new StepFailedException("volume " + volume + " was unmounted from " + server + " during its scrub");
        if (found.getBrokenVolumeIdsCount() == 0) return Optional.of(new TreeSet<>());
        // No file was read, so the index is unreadable.
        if (found.getTotalFiles() == 0) return Optional.empty();
        try {
            CorruptionResponse listed = VolumesGrpc.newBlockingStub(
                            servers.channels().to(server))
                    .withDeadlineAfter(VolumeServers.SHORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .corruption(CorruptionRequest.getDefaultInstance());
            Set<Long> keys = new TreeSet<>();
            listed.getRecordsList().stream()
                    .filter(record -> record.getVolumeId() == volume.bits())
                    .forEach(record -> keys.add(record.getKey()));
            // A full list may omit files of this volume.
            return listed.getIncomplete() ? Optional.empty() : Optional.of(keys);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) return Optional.empty();
            throw new StepFailedException(
                    server + " failed to list its corrupt files: " + GrpcStatusText.of(e.getStatus()), e);
        }
    }
}
