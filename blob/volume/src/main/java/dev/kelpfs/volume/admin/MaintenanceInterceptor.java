package dev.kelpfs.volume.admin;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusException;
import java.util.Set;

/**
 * Rejects calls that modify volumes while the server is in maintenance mode. Source: docs/protocol/volume-server.md,
 * Maintenance.
 */
public final class MaintenanceInterceptor implements ServerInterceptor {
    /**
     * RPCs that are rejected in maintenance mode. RPCs that mark volumes read-only or writable, including scrubs, are
     * not listed: their handlers check for maintenance mode after checking that the volume exists.
     */
    private static final Set<String> MUTATING_METHODS = Set.of(
            "BatchDelete",
            "VacuumVolumeCompact",
            "VacuumVolumeCommit",
            "VacuumVolumeCleanup",
            "AllocateVolume",
            "VolumeConsolidateIndex",
            "VolumeDelete",
            "VolumeConfigure",
            "VolumeCopy",
            "VolumeEcShardsGenerate",
            "VolumeEcShardsRebuild",
            "VolumeEcShardsCopy",
            "VolumeEcShardsDelete",
            "VolumeEcShardsToVolume",
            "VolumeTierMoveDatToRemote",
            "FetchAndWriteNeedle",
            "ReceiveFile",
            "WriteNeedleBlob",
            "VolumeEcBlobDelete",
            "Encode",
            "Decode",
            "Delete");

    private final MaintenanceState state;

    public MaintenanceInterceptor(MaintenanceState state) {
        this.state = state;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (MUTATING_METHODS.contains(call.getMethodDescriptor().getBareMethodName())) {
            try {
                state.checkNotInMaintenance();
            } catch (StatusException e) {
                call.close(e.getStatus(), new Metadata());
                return new ServerCall.Listener<>() {};
            }
        }
        return next.startCall(call, headers);
    }
}
