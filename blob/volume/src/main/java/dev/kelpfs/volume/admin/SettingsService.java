package dev.kelpfs.volume.admin;

import static dev.kelpfs.volume.grpc.CallResponses.respond;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.Store;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.wire.volume.GetStateRequest;
import dev.kelpfs.wire.volume.GetStateResponse;
import dev.kelpfs.wire.volume.SetStateRequest;
import dev.kelpfs.wire.volume.SetStateResponse;
import dev.kelpfs.wire.volume.VolumeConfigureRequest;
import dev.kelpfs.wire.volume.VolumeConfigureResponse;
import dev.kelpfs.wire.volume.VolumeConsolidateIndexRequest;
import dev.kelpfs.wire.volume.VolumeConsolidateIndexResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.stub.StreamObserver;
import java.io.IOException;

/**
 * gRPC calls that change server and volume settings. Source: docs/protocol/volume-server.md, gRPC interface,
 * Maintenance.
 */
public final class SettingsService extends VolumeServerGrpc.VolumeServerImplBase {
    private final Store store;
    private final MaintenanceState state;
    private final HeartbeatUpdates updates;
    private final ReplicaLocator locations;

    public SettingsService(Store store, MaintenanceState state, HeartbeatUpdates updates, ReplicaLocator locations) {
        this.store = store;
        this.state = state;
        this.updates = updates;
        this.locations = locations;
    }

    @Override
    public void getState(GetStateRequest request, StreamObserver<GetStateResponse> out) {
        respond(
                out,
                () -> GetStateResponse.newBuilder().setState(state.current()).build());
    }

    @Override
    public void setState(SetStateRequest request, StreamObserver<SetStateResponse> out) {
        respond(
                out,
                () -> SetStateResponse.newBuilder()
                        .setState(request.hasState() ? state.change(request.getState()) : state.current())
                        .build());
    }

    @Override
    public void volumeConsolidateIndex(
            VolumeConsolidateIndexRequest request, StreamObserver<VolumeConsolidateIndexResponse> out) {
        respond(out, () -> {
            VolumeId id = new VolumeId(request.getVolumeId());
            if (!store.moveIndex(id)) throw volumeNotFound("volume " + id + " not found on disk");
            return VolumeConsolidateIndexResponse.getDefaultInstance();
        });
    }

    /** Changes a volume's replication. Errors are reported in the response, as in SeaweedFS. */
    @Override
    public void volumeConfigure(VolumeConfigureRequest request, StreamObserver<VolumeConfigureResponse> out) {
        respond(
                out,
                () -> VolumeConfigureResponse.newBuilder()
                        .setError(configure(request))
                        .build());
    }

    private String configure(VolumeConfigureRequest request) {
        VolumeId id = new VolumeId(request.getVolumeId());
        try {
            boolean found = store.configure(id, ReplicaPlacement.parse(request.getReplication()));
            return found ? "" : "volume " + id + " not found on disk; failed to restore mount: nothing to mount";
        } catch (IllegalArgumentException e) {
            return "replication: " + e.getMessage();
        } catch (IOException e) {
            return "failed to change the replication of volume " + id + ": " + e.getMessage();
        } finally {
            locations.invalidate(id);
            updates.volumesChanged();
        }
    }
}
