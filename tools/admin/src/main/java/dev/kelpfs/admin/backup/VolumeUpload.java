package dev.kelpfs.admin.backup;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.wire.volume.ReceiveFileInfo;
import dev.kelpfs.wire.volume.ReceiveFileRequest;
import dev.kelpfs.wire.volume.ReceiveFileResponse;
import dev.kelpfs.wire.volume.VolumeEcShardsToVolumeRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;

/** Uploads a volume's files to a server, which starts serving the volume once all have arrived. */
final class VolumeUpload {
    private static final int MESSAGE_BYTES = 1 << 20;
    private static final int MAX_HOURS = 24;
    private static final int IDLE_TIMEOUT_MINUTES = 5;

    private final Disk disk;
    private final RpcChannels channels;

    VolumeUpload(Disk disk, RpcChannels channels) {
        this.disk = disk;
        this.channels = channels;
    }

    /**
     * Returns the volume's existing files, keyed by suffix. The {@code .dat} file, which is the largest, comes first,
     * so that the server reserves enough space.
     */
    private List<Map.Entry<String, Path>> present(VolumeFiles files) {
        return Map.of(".dat", files.dat(), ".idx", files.idx(), ".vif", files.vif()).entrySet().stream()
                .filter(file -> disk.exists(file.getValue()))
                .sorted(Map.Entry.comparingByKey())
                .toList();
    }

    /** Returns the number of bytes to upload. */
    long bytes(VolumeFiles files) throws IOException {
        long sum = 0;
        for (Map.Entry<String, Path> file : present(files)) sum += disk.size(file.getValue());
        return sum;
    }

    /**
     * Uploads a volume.
     *
     * @param listener called with the size of each piece that is sent
     * @throws IOException if the server rejects the volume or is out of space
     */
    void send(VolumeFiles files, TargetDisk target, LongConsumer listener) throws IOException {
        for (Map.Entry<String, Path> file : present(files))
            send(files, file.getKey(), file.getValue(), target, listener);
        try {
            VolumeServerGrpc.newBlockingStub(channels.to(target.server()))
                    .withDeadlineAfter(MAX_HOURS, TimeUnit.HOURS)
                    .volumeEcShardsToVolume(VolumeEcShardsToVolumeRequest.newBuilder()
                            .setVolumeId(files.name().id().bits())
                            .setCollection(files.name().collection().text())
                            .setFromStaged(true)
                            .setDiskType(target.diskType())
                            .build());
        } catch (StatusRuntimeException e) {
            throw rejected(files, target, GrpcStatusText.of(e.getStatus()));
        }
    }

    private static IOException rejected(VolumeFiles files, TargetDisk target, String reason) {
        return new IOException(
                target.server() + " rejected volume " + files.name().id() + ": " + reason);
    }

    private void send(VolumeFiles files, String suffix, Path path, TargetDisk target, LongConsumer listener)
            throws IOException {
        UploadCall call = new UploadCall();
        VolumeServerGrpc.newStub(channels.to(target.server()))
                .withDeadlineAfter(MAX_HOURS, TimeUnit.HOURS)
                .receiveFile(call);
        try (DiskFile file = disk.open(path, Open.READ)) {
            long size = file.size();
            call.send(ReceiveFileRequest.newBuilder()
                    .setInfo(ReceiveFileInfo.newBuilder()
                            .setVolumeId(files.name().id().bits())
                            .setCollection(files.name().collection().text())
                            .setExt(suffix)
                            .setFileSize(size)
                            .setDiskType(target.diskType()))
                    .build());
            for (long sent = 0; sent < size; ) {
                ByteBuffer piece = ByteBuffer.allocate((int) Math.min(MESSAGE_BYTES, size - sent));
                if (!file.fill(piece, sent)) throw new IOException(path + " was truncated during the upload");
                call.send(ReceiveFileRequest.newBuilder()
                        .setFileContent(ByteString.copyFrom(piece.flip()))
                        .build());
                sent += piece.limit();
                listener.accept(piece.limit());
            }
            ReceiveFileResponse response = call.end();
            if (!response.getError().isEmpty()) throw rejected(files, target, response.getError());
        } catch (ExecutionException | TimeoutException e) {
            throw rejected(files, target, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while uploading " + path);
        } finally {
            call.cancel();
        }
    }

    /** One streaming call that respects the server's backpressure. */
    private static final class UploadCall implements ClientResponseObserver<ReceiveFileRequest, ReceiveFileResponse> {
        private final CompletableFuture<ReceiveFileResponse> response = new CompletableFuture<>();
        private final Semaphore changes = new Semaphore(0);
        private final CompletableFuture<ClientCallStreamObserver<ReceiveFileRequest>> requests =
                new CompletableFuture<>();

        @Override
        public void beforeStart(ClientCallStreamObserver<ReceiveFileRequest> call) {
            call.setOnReadyHandler(changes::release);
            requests.complete(call);
        }

        void send(ReceiveFileRequest message) throws InterruptedException, ExecutionException, TimeoutException {
            while (!requests.join().isReady()) {
                if (response.isDone()) {
                    String error = response.get().getError();
                    throw new ExecutionException(error.isEmpty() ? "the server ended the call early" : error, null);
                }
                if (!changes.tryAcquire(IDLE_TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                    throw new TimeoutException("the server accepted no data for " + IDLE_TIMEOUT_MINUTES + " minutes");
                }
            }
            requests.join().onNext(message);
        }

        ReceiveFileResponse end() throws InterruptedException, ExecutionException, TimeoutException {
            requests.join().onCompleted();
            return response.get(IDLE_TIMEOUT_MINUTES, TimeUnit.MINUTES);
        }

        void cancel() {
            if (!response.isDone()) requests.join().cancel("the upload was aborted", null);
        }

        @Override
        public void onNext(ReceiveFileResponse result) {
            response.complete(result);
            changes.release();
        }

        @Override
        public void onError(Throwable failure) {
            response.completeExceptionally(failure);
            changes.release();
        }

        @Override
        public void onCompleted() {
            response.completeExceptionally(new IOException("the server ended the call without a response"));
            changes.release();
        }
    }

    /** The target disk for a volume. */
    record TargetDisk(ServerAddress server, String diskType) {}

    /**
     * Spreads volumes across the disks with the most free slots.
     *
     * @throws IOException if there are not enough slots
     */
    static List<TargetDisk> targetDisks(ClusterView topology, int volumes) throws IOException {
        Map<TargetDisk, Long> free = new LinkedHashMap<>();
        topology.servers()
                .forEach(server -> server.slots()
                        .forEach((type, slots) ->
                                free.put(new TargetDisk(server.address(), type.readable()), slots.free())));
        List<TargetDisk> targetDisks = new ArrayList<>();
        while (targetDisks.size() < volumes) {
            TargetDisk best = free.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .filter(disk -> disk.getValue() > 0)
                    .map(Map.Entry::getKey)
                    .orElseThrow(
                            () -> new IOException("the backup has " + volumes + " volumes, but the servers have only "
                                    + targetDisks.size() + " free slots; start another volume server, or raise -max"));
            free.merge(best, -1L, Long::sum);
            targetDisks.add(best);
        }
        return targetDisks;
    }
}
