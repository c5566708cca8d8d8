package dev.kelpfs.volume.file;

import dev.kelpfs.core.FileId;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.volume.BlockChecksumCache;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.VerifiedData;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.ErasureCodedVolume;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.scrub.RecordHealing;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the data of local records for threads that may block, and handles their read failures. Thread-safe.
 *
 * <p>Every {@code open} method closes the needle along with the content or on failure, and runs {@code onClose} exactly
 * once at the same time. Records up to {@code maxBufferedBytes} are read eagerly; larger ones are streamed.
 */
final class RecordContents {
    private static final Logger LOG = LoggerFactory.getLogger(RecordContents.class);

    /** Shard reads choose their own threads. */
    private static final DiskThreadPool INLINE = new DiskThreadPool(Runnable::run);

    private final Store store;
    private final BlockChecksumCache checksums;
    private final RecordHealing healing;
    private final PeerChunks peers;
    private final ByteBufAllocator buffers;
    private final VolumeMetrics metrics;

    RecordContents(FileServices services) {
        this.store = services.volumes().store();
        this.checksums = services.volumes().checksums();
        this.healing = services.volumes().healing();
        this.peers = services.cluster().chunkHolders();
        this.buffers = services.environment().buffers();
        this.metrics = services.metrics();
    }

    /** Opens a record in a regular volume. */
    NeedleContent open(Volume volume, FileId id, FoundNeedle needle, int maxBufferedBytes, Runnable onClose)
            throws IOException {
        NeedleStream.Recovery replicas = (data, blocks, start, failure) -> {
            failed(id, failure);
            return volume.placement().replicaCount() > 1
                    && peers.readStored(id, start, blocks, () -> data.matches(blocks, start));
        };
        return open(needle, maxBufferedBytes, replicas, new DiskThreadPool(store.diskExecutor(volume)), onClose);
    }

    /** Opens a record in an erasure-coded volume. */
    NeedleContent open(ErasureCodedVolume volume, FileId id, FoundNeedle needle, int maxBufferedBytes, Runnable onClose)
            throws IOException {
        return open(needle, maxBufferedBytes, new Reconstruction(volume, id), INLINE, onClose);
    }

    private NeedleContent open(
            FoundNeedle needle,
            int maxBufferedBytes,
            NeedleStream.Recovery recovery,
            DiskThreadPool disk,
            Runnable onClose)
            throws IOException {
        boolean isOpen = false;
        try {
            NeedleContent content = needle.recordBytes() <= maxBufferedBytes
                    ? RecordReads.readFully(needle, disk, buffers, onClose)
                    : new NeedleStream(needle, checksums, recovery, disk, buffers, onClose);
            isOpen = true;
            return content;
        } finally {
            if (!isOpen) {
                needle.close();
                onClose.run();
            }
        }
    }

    /** Counts and logs a failed read, and requests the repair of a corrupt or unreadable record. Never blocks. */
    void failed(FileId id, IOException reason) {
        metrics.readFailed();
        LOG.error("failed to read {}: {}", id, reason.getMessage());
        if (reason instanceof CorruptRecordException) metrics.corruptRecord();
        if (reason instanceof CorruptRecordException || reason instanceof DeviceErrorException)
            healing.request(id.volume(), id.key());
    }

    /** Reads corrupt blocks from the other shards. Searches for the corrupt shard only once per stream. */
    private final class Reconstruction implements NeedleStream.Recovery {
        private final ErasureCodedVolume volume;
        private final FileId id;
        private @Nullable VerifiedData reconstructed;

        Reconstruction(ErasureCodedVolume volume, FileId id) {
            this.volume = volume;
            this.id = id;
        }

        @Override
        public boolean read(VerifiedData data, ByteBuffer blocks, long start, IOException failure) throws IOException {
            if (!(failure instanceof CorruptRecordException)) return false;
            if (reconstructed == null) {
                failed(id, failure);
                Optional<FoundNeedle> found = volume.findReconstructed(id.key());
                if (found.isEmpty()) return false;
                reconstructed = found.get().data(checksums);
            }
            reconstructed.read(blocks, start);
            return true;
        }
    }
}
