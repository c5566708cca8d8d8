package dev.kelpfs.volume.admin;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.VolumeReport;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.VolumeMarkReadonlyRequest;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the master when a volume becomes read-only or writable, so that it adjusts assignments before the next
 * heartbeat. The change still takes effect locally if no master responds.
 *
 * @param self the address under which the master lists this server; empty before registration
 */
public record MasterReadOnlyNotifier(
        Store store,
        Supplier<Optional<ServerAddress>> master,
        Supplier<Optional<ServerAddress>> self,
        RpcChannels channels) {
    private static final Logger LOG = LoggerFactory.getLogger(MasterReadOnlyNotifier.class);
    private static final int DEADLINE_SECONDS = 5;

    void notifyMaster(VolumeId id, boolean readOnly) {
        Optional<ServerAddress> current = master.get();
        Optional<ServerAddress> own = self.get();
        Optional<VolumeReport> volume = store.report().volumes().stream()
                .filter(report -> report.id().equals(id))
                .findFirst();
        if (current.isEmpty() || own.isEmpty() || volume.isEmpty()) return;
        VolumeReport report = volume.get();
        try {
            SeaweedGrpc.newBlockingStub(channels.to(current.get()))
                    .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                    .volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                            .setIp(own.get().host())
                            .setPort(own.get().httpPort())
                            .setVolumeId(id.bits())
                            .setCollection(report.collection().text())
                            .setReplicaPlacement(report.placement().toByte())
                            .setVersion(report.version())
                            .setTtl(report.ttl().toWire())
                            .setDiskType(report.diskType().tag())
                            .setIsReadonly(readOnly)
                            .build());
        } catch (StatusRuntimeException e) {
            LOG.warn(
                    "failed to notify master {} that volume {} is {}; the next heartbeat will report it: {}",
                    current.get(),
                    id,
                    readOnly ? "read-only" : "writable",
                    GrpcStatusText.of(e.getStatus()));
        }
    }
}
