package dev.kelpfs.repair.step;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.wire.kelp.FreezeRequest;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the source of a move from accepting writes and deletions, which the copy would miss. Closing stops renewing the
 * freeze without releasing it.
 *
 * <p>Source: docs/protocol/volume-server.md, Copying volumes.
 */
sealed interface SourceFreeze extends AutoCloseable {
    /** Freezes a replica: under a lease on a Kelp server, and with a read-only mark on a SeaweedFS server. */
    static SourceFreeze acquire(VolumeServers servers, Ticker ticker, VolumeId volume, ServerAddress source, long owner)
            throws StepFailedException {
        Leased leased = new Leased(servers, ticker, volume, source, owner);
        try {
            leased.acquire();
            return leased;
        } catch (StepFailedException e) {
            if (Status.fromThrowable(e).getCode() != Status.Code.UNIMPLEMENTED) throw e;
            return Marked.acquire(servers, volume, source);
        }
    }

    /** Fails if the replica may have changed since it was frozen. */
    void confirm() throws StepFailedException;

    /** Lets the replica accept what it accepted before. */
    void release() throws StepFailedException;

    /** Returns whether the freeze has an owner and expires. If not, only the holder of the admin lock may release it. */
    boolean isLeased();

    @Override
    void close();

    /** A freeze that the server ends by itself unless it is renewed. */
    final class Leased implements SourceFreeze {
        private static final Duration LEASE = Duration.ofSeconds(30);
        private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(5);

        private final VolumeServers servers;
        private final VolumeId volume;
        private final ServerAddress source;
        private final long owner;
        private final PeriodicTask renewals;

        private Leased(VolumeServers servers, Ticker ticker, VolumeId volume, ServerAddress source, long owner) {
            this.servers = servers;
            this.volume = volume;
            this.source = source;
            this.owner = owner;
            this.renewals = new PeriodicTask(
                    "renewing the freeze of volume " + volume,
                    Thread.ofVirtual().name("kelp-freeze").factory(),
                    ticker,
                    RENEWAL_INTERVAL,
                    this::renew);
        }

        private void acquire() throws StepFailedException {
            call(FreezeRequest.Action.ACQUIRE, "freeze");
            renewals.start();
        }

        private void renew() throws IOException {
            try {
                confirm();
            } catch (StepFailedException e) {
                throw new IOException(e.getMessage(), e);
            }
        }

        @Override
        public void confirm() throws StepFailedException {
            call(FreezeRequest.Action.RENEW, "renew the freeze of");
        }

        @Override
        public void release() throws StepFailedException {
            close();
            call(FreezeRequest.Action.RELEASE, "release the freeze of");
        }

        private void call(FreezeRequest.Action action, String operation) throws StepFailedException {
            try {
                VolumesGrpc.newBlockingStub(servers.channels().to(source))
                        .withDeadlineAfter(VolumeServers.FILE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .freeze(FreezeRequest.newBuilder()
                                .setAction(action)
                                .setVolumeId(volume.bits())
                                .setOwner(owner)
                                .setLeaseMillis((int) LEASE.toMillis())
                                .build());
            } catch (StatusRuntimeException e) {
                throw new StepFailedException(
                        source + " failed to " + operation + " volume " + volume + ": "
                                + GrpcStatusText.of(e.getStatus()),
                        e);
            }
        }

        @Override
        public boolean isLeased() {
            return true;
        }

        @Override
        public void close() {
            renewals.stop();
        }
    }

    /**
     * A read-only mark, which lasts until the server restarts.
     *
     * @param wasWritable if not, the replica still accepts deletions once it is released
     */
    record Marked(VolumeServers servers, VolumeId volume, ServerAddress source, boolean wasWritable)
            implements SourceFreeze {
        private static Marked acquire(VolumeServers servers, VolumeId volume, ServerAddress source)
                throws StepFailedException {
            VolumeStatusRequest status =
                    VolumeStatusRequest.newBuilder().setVolumeId(volume.bits()).build();
            boolean isReadOnly = servers.invoke(
                            "report the status of volume " + volume,
                            source,
                            VolumeServers.SHORT_TIMEOUT,
                            stub -> stub.volumeStatus(status))
                    .getIsReadOnly();
            Marked marked = new Marked(servers, volume, source, !isReadOnly);
            marked.markReadOnly(false);
            return marked;
        }

        private void markReadOnly(boolean canDelete) throws StepFailedException {
            VolumeMarkReadonlyRequest request = VolumeMarkReadonlyRequest.newBuilder()
                    .setVolumeId(volume.bits())
                    .setCanDelete(canDelete)
                    .build();
            servers.invoke(
                    "mark volume " + volume + " read-only",
                    source,
                    VolumeServers.SHORT_TIMEOUT,
                    stub -> stub.volumeMarkReadonly(request));
        }

        @Override
        public void confirm() {
            // SeaweedFS cannot tell whether the mark was removed in between.
        }

        @Override
        public void release() throws StepFailedException {
            if (!wasWritable) {
                markReadOnly(true);
                return;
            }
            VolumeMarkWritableRequest request = VolumeMarkWritableRequest.newBuilder()
                    .setVolumeId(volume.bits())
                    .build();
            servers.invoke(
                    "mark volume " + volume + " writable",
                    source,
                    VolumeServers.SHORT_TIMEOUT,
                    stub -> stub.volumeMarkWritable(request));
        }

        @Override
        public boolean isLeased() {
            return false;
        }

        @Override
        public void close() {
            // Nothing is renewed.
        }
    }
}
