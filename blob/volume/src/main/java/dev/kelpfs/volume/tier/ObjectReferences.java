package dev.kelpfs.volume.tier;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.volume.location.MasterLookups;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.VolumeHolders;
import dev.kelpfs.wire.kelp.VolumeHoldersRequest;
import dev.kelpfs.wire.volume.CopyFileRequest;
import dev.kelpfs.wire.volume.CopyFileResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/**
 * Determines whether any replica in the cluster refers to an object. It reads the info files themselves, so replicas
 * that are not mounted count too. Thread-safe.
 */
record ObjectReferences(MasterLookups masters) {
    private static final int TIMEOUT_SECONDS = 10;
    private static final int MAX_INFO_BYTES = 1 << 20;

    /**
     * Queries every server that has files of the volume; may block.
     *
     * @throws IOException if a server that may have a replica cannot be queried, or the master is not a Kelp master
     */
    boolean isReferenced(VolumeName volume, TierObject object) throws IOException {
        ServerAddress master = masters.current().get().orElseThrow(() -> new IOException("no master is available"));
        try {
            VolumeHolders holders = MastersGrpc.newBlockingStub(
                            masters.channels().to(master))
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .listHolders(VolumeHoldersRequest.newBuilder()
                            .setVolumeId(volume.id().bits())
                            .build());
            for (String server : holders.getConnectedList()) {
                if (refersTo(ServerAddress.parse(server), volume, object)) return true;
            }
            if (holders.getUnavailableCount() == 0) return false;
            throw new IOException("the replicas on " + holders.getUnavailableList() + " are unavailable");
        } catch (StatusRuntimeException e) {
            throw new IOException("failed to query the replicas: " + GrpcStatusText.of(e.getStatus()), e);
        }
    }

    private boolean refersTo(ServerAddress server, VolumeName volume, TierObject object) throws IOException {
        // As a file of an erasure-coded volume, it is found whether or not the volume is mounted.
        CopyFileRequest request = CopyFileRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setCollection(volume.collection().text())
                .setExt(".vif")
                .setIsEcVolume(true)
                .setIgnoreSourceFileNotFound(true)
                .setStopOffset(MAX_INFO_BYTES)
                .build();
        Iterator<CopyFileResponse> pieces = VolumeServerGrpc.newBlockingStub(
                        masters.channels().to(server))
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .copyFile(request);
        ByteString json = ByteString.EMPTY;
        while (pieces.hasNext()) json = json.concat(pieces.next().getFileContent());
        if (json.isEmpty()) return false;
        TierObject other = VolumeInfoFile.parse(json.toByteArray(), Path.of(volume + ".vif"))
                .tierObject();
        return other != null && other.key().equals(object.key());
    }
}
