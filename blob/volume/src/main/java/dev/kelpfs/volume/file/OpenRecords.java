package dev.kelpfs.volume.file;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.ErasureCodedVolume;
import dev.kelpfs.volume.ec.ErasureCodedVolumes;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.scrub.RecordHealing;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens local files in regular and erasure-coded volumes, for threads that may block. Thread-safe. */
final class OpenRecords {
    private static final Logger LOG = LoggerFactory.getLogger(OpenRecords.class);
    /** Records up to this size are verified before any data is sent; larger ones are verified while streaming. */
    private static final int MAX_EAGER_VERIFY_BYTES = 1 << 20;

    private final Store store;
    private final ErasureCodedVolumes ecVolumes;
    private final RecordHealing healing;
    private final ByteBufAllocator buffers;
    private final InstantSource clock;
    private final VolumeMetrics metrics;

    OpenRecords(FileServices services) {
        this.store = services.volumes().store();
        this.ecVolumes = services.volumes().ecVolumes();
        this.healing = services.volumes().healing();
        this.buffers = services.environment().buffers();
        this.clock = services.environment().clock();
        this.metrics = services.metrics();
    }

    /**
     * Opens a file, or returns empty if it does not exist or cannot be read locally.
     *
     * @param onClose runs exactly once, when the content is closed or when no content is returned
     */
    Optional<UncompressedContent> open(FileId id, Runnable onClose) {
        Optional<Volume> volume = store.volume(id.volume());
        Optional<ErasureCodedVolume> shards = volume.isPresent() ? Optional.empty() : ecVolumes.volume(id.volume());
        Optional<UncompressedContent> content = Optional.empty();
        try {
            if (volume.isPresent()) content = open(volume.get(), id, onClose);
            else if (shards.isPresent()) content = open(shards.get(), id, onClose);
        } catch (HttpException e) {
            LOG.debug("{}: {}", id, e.reason());
        } catch (IOException e) {
            failed(id, e);
        } finally {
            if (content.isEmpty()) onClose.run();
        }
        return content;
    }

    private Optional<UncompressedContent> open(Volume volume, FileId id, Runnable onClose) throws IOException {
        if (!(volume.find(id.key()) instanceof FindResult.Hit(var needle))) return Optional.empty();
        return open(needle, id, new DiskThreadPool(store.diskExecutor(volume)), onClose);
    }

    private Optional<UncompressedContent> open(ErasureCodedVolume volume, FileId id, Runnable onClose)
            throws IOException {
        DiskThreadPool sameThread = new DiskThreadPool(Runnable::run);
        try {
            Optional<FoundNeedle> found = volume.find(id.key());
            return found.isPresent() ? open(found.get(), id, sameThread, onClose) : Optional.empty();
        } catch (CorruptRecordException | CorruptDataException e) {
            failed(id, e);
            Optional<FoundNeedle> rebuilt = volume.findReconstructed(id.key());
            return rebuilt.isPresent() ? open(rebuilt.get(), id, sameThread, onClose) : Optional.empty();
        }
    }

    /**
     * Opens the content of a needle.
     *
     * @param needle closed along with the content, or immediately if no content is returned
     */
    private Optional<UncompressedContent> open(FoundNeedle needle, FileId id, DiskThreadPool disk, Runnable onClose)
            throws IOException {
        if (needle.isEmpty()) {
            needle.close();
            return Optional.empty();
        }
        NeedleContent file = RecordReads.open(needle, NeedleReads.MAX_BUFFERED_RECORD_BYTES, disk, buffers, () -> {});
        boolean isOpen = false;
        try {
            if (!isServable(file.metadata(), id)) return Optional.empty();
            if (file.bytes() <= MAX_EAGER_VERIFY_BYTES) file.verify();
            UncompressedContent content =
                    file.isGzip() ? new GzippedContent(file, onClose) : new PlainContent(file, onClose);
            isOpen = true;
            return Optional.of(content);
        } finally {
            if (!isOpen) file.close();
        }
    }

    /** Returns whether the record matches the file id's cookie, has not expired and is not a chunk manifest. */
    boolean isServable(NeedleMetadata record, FileId id) {
        return record.hasCookie(id.cookie()) && !record.isManifest() && !record.isExpired(EpochNanos.now(clock));
    }

    /**
     * Returns whether the file exists and is not a chunk manifest, so that deleting it leaves no orphaned chunks. Reads
     * the record.
     */
    boolean isDeletable(Volume volume, FileId id) throws IOException {
        if (!(volume.find(id.key()) instanceof FindResult.Hit(var needle))) return false;
        if (needle.isEmpty()) {
            needle.close();
            return false;
        }
        try (NeedleContent file = RecordReads.open(
                needle,
                NeedleReads.MAX_BUFFERED_RECORD_BYTES,
                new DiskThreadPool(store.diskExecutor(volume)),
                buffers,
                () -> {})) {
            return isServable(file.metadata(), id);
        }
    }

    /** Counts and logs a failed read, and requests repair of a corrupt record from another replica. */
    void failed(FileId id, IOException reason) {
        metrics.readFailed();
        if (isCorruption(reason)) metrics.corruptRecord();
        LOG.error("failed to read {}: {}", id, reason.getMessage());
        Optional<Volume> volume = store.volume(id.volume());
        if (isCorruption(reason)
                && volume.isPresent()
                && volume.get().placement().replicaCount() > 1) healing.request(id.volume(), id.key());
    }

    private static boolean isCorruption(IOException failure) {
        return failure instanceof CorruptRecordException || failure instanceof CorruptDataException;
    }
}
