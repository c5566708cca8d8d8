package dev.kelpfs.volume.copy;

import static dev.kelpfs.volume.grpc.CallResponses.failed;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.IncomingVolume;
import dev.kelpfs.storage.ReceiveResult;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.scrub.Scrub;
import dev.kelpfs.storage.scrub.ScrubDepth;
import dev.kelpfs.storage.scrub.ScrubResult;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.throttle.WorkCancelledException;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.tier.TieredVolumes;
import dev.kelpfs.wire.volume.CopyFileRequest;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusRequest;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a volume from another server to this one. The copy is mounted after it has been verified against its source.
 * Any existing local replica is served until then, and is kept if the copy fails.
 *
 * <p>Source: docs/protocol/volume-server.md, Copying volumes.
 */
final class VolumeCopier {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeCopier.class);
    private static final int STATUS_TIMEOUT_SECONDS = 60;
    /** Maximum number of attempts. The copy is retried if the source vacuums the volume during the transfer. */
    private static final int MAX_ATTEMPTS = 3;

    private final Store store;
    private final RpcChannels channels;
    private final Disk disk;
    private final FileFetcher files;
    private final Optional<TieredVolumes> tiered;
    private final Ticker ticker;

    /**
     * Creates a copier.
     *
     * @param tiered if empty, the copy of a tiered volume is a regular volume that does not depend on the tier
     */
    VolumeCopier(Store store, RpcChannels channels, Disk disk, Optional<TieredVolumes> tiered, Ticker ticker) {
        this.store = store;
        this.channels = channels;
        this.disk = disk;
        this.files = new FileFetcher(disk, channels, ticker);
        this.tiered = tiered;
        this.ticker = ticker;
    }

    /**
     * The parameters of a copy.
     *
     * @param diskType empty to use the source's disk type
     * @param bytesPerSecond 0 for no limit
     */
    record CopyParameters(VolumeId id, ServerAddress source, Optional<DiskType> diskType, long bytesPerSecond) {}

    /** Decides what happens to a copy whose source has corrupt records. */
    @FunctionalInterface
    interface CorruptionHandler {
        /**
         * Called after each transfer, before the copy is mounted.
         *
         * @param keys the keys of the live files with corrupt records; usually empty
         * @throws IOException to discard the copy
         */
        void found(List<Long> keys) throws IOException;
    }

    /**
     * Copies and mounts the volume.
     *
     * @param progress called with the number of data file bytes received
     * @param cancelled polled during the copy; true aborts it and deletes the partial data
     */
    Volume copy(
            CopyParameters parameters, LongConsumer progress, BooleanSupplier cancelled, CorruptionHandler corruption)
            throws StatusException, IOException {
        FileFetcher.Transfer transfer = files.transfer(parameters.bytesPerSecond, cancelled, progress);
        for (int attempt = 1; ; attempt++) {
            ReadVolumeFileStatusResponse status = status(parameters);
            try (IncomingVolume incoming = reserve(parameters, status)) {
                List<Long> corruptKeys = sharesObject(status)
                        ? fetchTiered(parameters, incoming, transfer)
                        : fetch(parameters, status, incoming, transfer);
                requireNoneIntactHere(parameters, corruptKeys);
                corruption.found(corruptKeys);
                // Recheck the source: this fails if the volume was deleted during the copy, so that the copy does not
                // resurrect it.
                status(parameters);
                if (cancelled.getAsBoolean()) throw new WorkCancelledException();
                Optional<Volume> replaced = store.volume(parameters.id);
                boolean isFirst = replaced.isEmpty();
                Volume copy = store.accept(incoming);
                if (tiered.isPresent()) replaced.ifPresent(tiered.get()::release);
                // Mounting a large volume takes seconds. A caller that cancelled in the meantime will not run the
                // catch-up, so discard the new replica, which could be missing files.
                if (!isFirst || !cancelled.getAsBoolean()) return copy;
                store.delete(parameters.id, false);
                throw new WorkCancelledException();
            } catch (WorkCancelledException e) {
                throw Status.CANCELLED
                        .withDescription("copy of volume " + parameters.id + " was cancelled")
                        .asException();
            } catch (IOException failure) {
                boolean vacuumed = status(parameters).getCompactionRevision() != status.getCompactionRevision();
                if (attempt == MAX_ATTEMPTS || !vacuumed) throw failure;
            }
            LOG.info("volume {} was vacuumed on {} during the copy; restarting", parameters.id, parameters.source);
        }
    }

    /** Keeps a copy with corrupt files from replacing a local replica in which they are intact. */
    private void requireNoneIntactHere(CopyParameters parameters, List<Long> corruptKeys) throws IOException {
        Optional<Volume> local = store.volume(parameters.id);
        if (local.isEmpty()) return;
        for (long key : corruptKeys) {
            if (!(local.get().find(new NeedleKey(key)) instanceof FindResult.Hit(var needle))) continue;
            try (needle) {
                needle.verify();
            } catch (CorruptRecordException | DeviceErrorException e) {
                continue;
            }
            throw new IOException("key " + new NeedleKey(key) + " of volume " + parameters.id + " is corrupt on "
                    + parameters.source + " and intact here, so this replica was not replaced");
        }
    }

    private ReadVolumeFileStatusResponse status(CopyParameters parameters) throws StatusException {
        try {
            return VolumeServerGrpc.newBlockingStub(channels.to(parameters.source))
                    .withDeadlineAfter(STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .readVolumeFileStatus(ReadVolumeFileStatusRequest.newBuilder()
                            .setVolumeId(parameters.id.bits())
                            .build());
        } catch (StatusRuntimeException e) {
            throw ErrorCode.of(e)
                    .asException(Status.UNKNOWN.withDescription("cannot copy volume " + parameters.id + " from "
                            + parameters.source + ": " + GrpcStatusText.of(e.getStatus())));
        }
    }

    private IncomingVolume reserve(CopyParameters parameters, ReadVolumeFileStatusResponse status)
            throws StatusException, IOException {

        VolumeName name;
        DiskType type;
        try {
            name = new VolumeName(new CollectionName(status.getCollection()), parameters.id);
            type = parameters.diskType.orElseGet(() -> new DiskType(status.getDiskType()));
        } catch (IllegalArgumentException e) {
            throw failed(parameters.source + " returned an invalid status for volume " + parameters.id + ": "
                    + e.getMessage());
        }
        long bytes = (sharesObject(status) ? 0 : status.getDatFileSize()) + status.getIdxFileSize();
        return switch (store.receive(name, type, bytes)) {
            case ReceiveResult.Receiving(var incoming) -> incoming;
            case ReceiveResult.Conflict(var reason) -> throw failed(reason);
            case ReceiveResult.NoSpace(var detail) -> throw failed(detail);
        };
    }

    private boolean sharesObject(ReadVolumeFileStatusResponse status) {
        return tiered.isPresent() && status.getVolumeInfo().getFilesCount() > 0;
    }

    /**
     * Fetches the files of a tiered volume, including its data file only if the source keeps one, and checks that this
     * server can read the object.
     *
     * @return the keys of the corrupt live records in that data file
     */
    private List<Long> fetchTiered(CopyParameters parameters, IncomingVolume incoming, FileFetcher.Transfer transfer)
            throws IOException, StatusException {
        // A replica here has rejected deletions since the reservation, so this index has all that it acknowledged.
        ReadVolumeFileStatusResponse status = status(parameters);
        CopyFileRequest.Builder request = request(parameters, status);
        VolumeFiles staged = incoming.files();
        fetch(parameters, request.setExt(".idx").setStopOffset(status.getIdxFileSize()), staged.idx(), transfer);
        request.setStopOffset(Long.MAX_VALUE).setIgnoreSourceFileNotFound(true);
        files.fetch(parameters.source, request.setExt(".vif").build(), staged.vif(), transfer);
        files.fetch(parameters.source, request.setExt(Tombstones.SUFFIX).build(), staged.tombstones(), transfer);
        files.fetch(parameters.source, request.setExt(".dat").build(), staged.dat(), transfer);
        TierObject object = VolumeInfoFile.read(disk, staged.vif())
                .map(VolumeInfo::tierObject)
                .orElseThrow(() -> new IOException("volume " + parameters.id + " was downloaded during the copy"));
        tiered.orElseThrow().client().check(object);
        if (disk.exists(staged.dat()) && disk.size(staged.dat()) != object.bytes()) disk.delete(staged.dat());
        return scrub(incoming, disk.exists(staged.dat()) ? ScrubDepth.RECORDS : ScrubDepth.INDEX, transfer.cancelled())
                .corruptKeys();
    }

    private static CopyFileRequest.Builder request(CopyParameters parameters, ReadVolumeFileStatusResponse status) {
        return CopyFileRequest.newBuilder()
                .setVolumeId(parameters.id.bits())
                .setCollection(status.getCollection())
                .setCompactionRevision(status.getCompactionRevision());
    }

    /** Fetches and verifies the files, and returns the keys of the corrupt live records. */
    private List<Long> fetch(
            CopyParameters parameters,
            ReadVolumeFileStatusResponse status,
            IncomingVolume incoming,
            FileFetcher.Transfer transfer)
            throws IOException {
        CopyFileRequest.Builder request = request(parameters, status);
        FileFetcher.Fetched dat = fetch(
                parameters,
                request.setExt(".dat").setStopOffset(status.getDatFileSize()),
                incoming.files().dat(),
                transfer);
        CopyFileRequest datRequest = request.build();
        FileFetcher.Transfer quiet = new FileFetcher.Transfer(transfer.rate(), transfer.cancelled(), bytes -> {});
        FileFetcher.Fetched idx = fetch(
                parameters,
                request.setExt(".idx").setStopOffset(status.getIdxFileSize()),
                incoming.files().idx(),
                quiet);
        files.fetch(
                parameters.source,
                request.setExt(".vif")
                        .setStopOffset(Long.MAX_VALUE)
                        .setIgnoreSourceFileNotFound(true)
                        .build(),
                incoming.files().vif(),
                quiet);
        files.fetch(
                parameters.source,
                request.setExt(Tombstones.SUFFIX).build(),
                incoming.files().tombstones(),
                quiet);
        if (status.getVolumeInfo().getFilesCount() > 0) {
            VolumeInfo info = VolumeInfoFile.read(disk, incoming.files().vif()).orElse(VolumeInfo.NONE);
            VolumeInfoFile.write(disk, incoming.files().vif(), info.withTierObject(null));
        }
        ScrubResult.Scrubbed records = scrub(incoming, ScrubDepth.RECORDS, transfer.cancelled());
        if (records.problems() == 0) return List.of();
        String corruption = records.details().getFirst();
        // A SeaweedFS source sends no whole-file checksums, so read it again to rule out a faulty transfer.
        boolean isFaithful = (dat.compared() && idx.compared())
                || files.checksum(parameters.source, datRequest, quiet).equals(dat.checksum());
        if (!isFaithful) {
            throw new IOException("the copy of volume " + parameters.id + " from " + parameters.source + " is corrupt: "
                    + corruption);
        }
        LOG.warn(
                "volume {} is corrupt on {}, and therefore in the new copy too: {}",
                parameters.id,
                parameters.source,
                corruption);
        return records.corruptKeys();
    }

    private FileFetcher.Fetched fetch(
            CopyParameters parameters, CopyFileRequest.Builder request, Path target, FileFetcher.Transfer transfer)
            throws IOException {
        FileFetcher.Fetched fetched = files.fetch(parameters.source, request.build(), target, transfer)
                .orElseThrow(() -> new IOException(
                        parameters.source + " has no " + request.getExt() + " file for volume " + parameters.id));
        if (fetched.bytes() == request.getStopOffset()) return fetched;
        throw new IOException(parameters.source + " sent " + fetched.bytes() + " of " + request.getStopOffset()
                + " bytes of " + target.getFileName());
    }

    private ScrubResult.Scrubbed scrub(IncomingVolume incoming, ScrubDepth depth, BooleanSupplier cancelled)
            throws IOException {
        Volume copy = incoming.open();
        try {
            return switch (new Scrub(ticker, Sleeper.sleeping()).run(copy, depth, 0, cancelled)) {
                case ScrubResult.Cancelled _, ScrubResult.Unmounted _ -> throw new WorkCancelledException();
                case ScrubResult.Scrubbed scrubbed -> scrubbed;
            };
        } finally {
            copy.unmount(false);
        }
    }
}
