package dev.kelpfs.volume.scrub;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.location.LocationResult;
import dev.kelpfs.volume.location.ReplicaLocation;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.volume.metrics.ScrubMetrics;
import dev.kelpfs.wire.volume.CopyFileRequest;
import dev.kelpfs.wire.volume.CopyFileResponse;
import dev.kelpfs.wire.volume.ReadNeedleBlobRequest;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusRequest;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeServerGrpc.VolumeServerBlockingStub;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs corrupt records from other replicas of the volume. A record is stored only if its checksum is valid, it is
 * the same version of the file, and the file was not modified or deleted in the meantime. Records that stay corrupt are
 * added to {@link CorruptRecords}. Thread-safe.
 */
public final class RecordHealing implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RecordHealing.class);
    /**
     * Maximum length of the repair queue. Corrupt records that do not fit are rediscovered by the next read or scrub.
     */
    private static final int MAX_QUEUED = 1_000;

    private static final int RPC_TIMEOUT_MINUTES = 5;

    private final Store store;
    private final ReplicaLocator locations;
    private final Supplier<String> self;
    private final RpcChannels channels;
    private final ScrubMetrics metrics;
    private final CorruptRecords unrepaired;
    private final BlockingQueue<CorruptRecords.Id> queue = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final Thread worker = Thread.ofVirtual().name("kelp-healing").unstarted(this::work);

    /**
     * Creates a healer.
     *
     * @param self this server's {@code host:port} as registered with the master
     */
    public RecordHealing(
            Store store,
            CorruptRecords unrepaired,
            ReplicaLocator locations,
            Supplier<String> self,
            RpcChannels channels,
            ScrubMetrics metrics) {
        this.store = store;
        this.unrepaired = unrepaired;
        this.locations = locations;
        this.self = self;
        this.channels = channels;
        this.metrics = metrics;
    }

    /** Starts processing the repairs queued by {@link #request}, and retries those that failed before a restart. */
    public RecordHealing start() {
        unrepaired.listed().forEach(id -> request(id.volume(), id.key()));
        worker.start();
        return this;
    }

    /** Queues the repair of a record that a read found to be corrupt. Never blocks. */
    public void request(VolumeId volume, NeedleKey key) {
        if (!queue.offer(new CorruptRecords.Id(volume, key)))
            LOG.debug("repair queue is full; dropping corrupt record {},{}", volume, key);
    }

    /**
     * Lists the corrupt records of a replica that was just copied to this server, and queues their repair. Blocks.
     *
     * @param keys the keys of the corrupt records
     */
    public void received(VolumeId volume, Collection<Long> keys) {
        unrepaired.verify(volume, keys);
        keys.forEach(key -> request(volume, new NeedleKey(key)));
    }

    private void work() {
        try {
            while (true) {
                Set<CorruptRecords.Id> found = new HashSet<>(Set.of(queue.take()));
                queue.drainTo(found);
                Map<VolumeId, Set<Long>> byVolume = new HashMap<>();
                for (CorruptRecords.Id record : found)
                    byVolume.computeIfAbsent(record.volume(), _ -> new HashSet<>())
                            .add(record.key().bits());
                try {
                    byVolume.forEach((id, keys) -> store.volume(id).ifPresent(volume -> restore(volume, keys)));
                    unrepaired.update(found, false);
                } catch (RuntimeException e) {
                    LOG.error("failed to repair corrupt records", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Repairs the corrupt records that a scrub found, and updates the list of unrepaired records. Blocks.
     *
     * @param keys the keys of the corrupt records
     * @return the number of records that are now intact or were deleted in the meantime
     */
    public int heal(Volume volume, Collection<Long> keys) {
        // The scrub may precede the deletion of a replica, which the cache may not list.
        if (!keys.isEmpty()) locations.invalidate(volume.id());
        int healed = restore(volume, keys);
        unrepaired.verify(volume.id(), keys);
        return healed;
    }

    private int restore(Volume volume, Collection<Long> keys) {
        if (keys.isEmpty() || !(locations.locate(volume.id()) instanceof LocationResult.Found(var holders))) return 0;
        Set<Long> remaining = new HashSet<>(keys);
        for (ReplicaLocation holder : holders) {
            if (remaining.isEmpty()) break;
            if (holder.url().equals(self.get())) continue;
            try {
                healFrom(holder.address(), volume, remaining);
            } catch (StatusRuntimeException e) {
                LOG.warn(
                        "{}: failed to read the replica on {}: {}",
                        volume,
                        holder.url(),
                        GrpcStatusText.of(e.getStatus()));
            } catch (IOException e) {
                LOG.warn("{}: failed to repair corrupt records from {}: {}", volume, holder.url(), e.getMessage());
            }
        }
        int healed = new HashSet<>(keys).size() - remaining.size();
        metrics.healed(healed);
        if (healed > 0) LOG.info("{}: repaired {} corrupt records from other replicas", volume, healed);
        if (!remaining.isEmpty())
            LOG.error("{}: {} corrupt records remain; no other replica has an intact copy", volume, remaining.size());
        return healed;
    }

    /**
     * Repairs records from one replica.
     *
     * @param remaining the keys to repair; repaired keys are removed
     */
    private void healFrom(ServerAddress holder, Volume volume, Set<Long> remaining) throws IOException {
        VolumeServerBlockingStub stub = VolumeServerGrpc.newBlockingStub(channels.to(holder));
        Path source = Path.of(holder.http());
        for (Map.Entry<Long, Long> found : find(stub, volume, remaining).entrySet()) {
            int bodyBytes = IndexEntry.bodyBytes(found.getValue());
            ReadNeedleBlobRequest request = ReadNeedleBlobRequest.newBuilder()
                    .setVolumeId(volume.id().bits())
                    .setOffset(IndexEntry.offset(found.getValue()))
                    .setSize(bodyBytes)
                    .build();
            ByteBuffer blob;
            try {
                blob = stub.withDeadlineAfter(RPC_TIMEOUT_MINUTES, TimeUnit.MINUTES)
                        .readNeedleBlob(request)
                        .getNeedleBlob()
                        .asReadOnlyByteBuffer();
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNKNOWN) throw e;
                // The record is corrupt there too, but the remaining records may be intact.
                LOG.warn("{}: {} returned no record: {}", volume, holder, GrpcStatusText.of(e.getStatus()));
                continue;
            }
            RawRecord record =
                    RawRecord.of(blob, volume.version(), bodyBytes, source, IndexEntry.offset(found.getValue()));
            // After a concurrent vacuum, another file of the same length may be stored at this offset.
            if (record.metadata().key().bits() != found.getKey()) continue;
            NeedleKey key = new NeedleKey(found.getKey());
            Optional<AppendResult> result = volume.records().restore(key, record);
            boolean stored = result.isPresent()
                    && (result.get() instanceof AppendResult.Stored || result.get() instanceof AppendResult.Unchanged);
            if (stored || !isCorrupt(volume, key)) remaining.remove(key.bits());
            else
                LOG.warn(
                        "{}: failed to replace the corrupt record of key {}: {}",
                        volume,
                        key,
                        result.map(String::valueOf).orElse(holder + " has a different version"));
        }
    }

    private static boolean isCorrupt(Volume volume, NeedleKey key) throws IOException {
        if (!(volume.find(key) instanceof FindResult.Hit hit)) return false;
        try (hit) {
            hit.needle().verify();
            return false;
        } catch (CorruptRecordException | DeviceErrorException e) {
            return true;
        }
    }

    /**
     * Looks up the given keys in another replica's index.
     *
     * @return the index entries of live files, by key
     */
    private static Map<Long, Long> find(VolumeServerBlockingStub stub, Volume volume, Set<Long> keys) {
        ReadVolumeFileStatusResponse status = stub.withDeadlineAfter(RPC_TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .readVolumeFileStatus(ReadVolumeFileStatusRequest.newBuilder()
                        .setVolumeId(volume.id().bits())
                        .build());
        CopyFileRequest request = CopyFileRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setExt(".idx")
                .setCollection(volume.collection().text())
                .setCompactionRevision(status.getCompactionRevision())
                .setStopOffset(status.getIdxFileSize())
                .build();
        Map<Long, Long> entries = new HashMap<>();
        ByteString rest = ByteString.EMPTY;
        Iterator<CopyFileResponse> pieces =
                stub.withDeadlineAfter(RPC_TIMEOUT_MINUTES, TimeUnit.MINUTES).copyFile(request);
        while (pieces.hasNext()) {
            ByteString known = rest.concat(pieces.next().getFileContent());
            ByteBuffer rows = known.asReadOnlyByteBuffer();
            int completeBytes = known.size() / IndexRow.BYTES * IndexRow.BYTES;
            for (int at = 0; at < completeBytes; at += IndexRow.BYTES) {
                long keyBits = IndexRow.keyBits(rows, at);
                if (keys.contains(keyBits)) entries.put(keyBits, IndexRow.entry(rows, at));
            }
            rest = known.substring(completeBytes);
        }
        entries.values().removeIf(entry -> !IndexEntry.isLive(entry));
        return entries;
    }

    @Override
    public void close() {
        worker.interrupt();
    }
}
