package dev.kelpfs.volume.file;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ExpectedChunk;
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
import dev.kelpfs.volume.ec.MissedDeletions;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens local files in regular and erasure-coded volumes, for threads that may block. Thread-safe. */
final class OpenRecords {
    private static final Logger LOG = LoggerFactory.getLogger(OpenRecords.class);
    private static final int BUFFERED_BYTES = NeedleReads.MAX_BUFFERED_RECORD_BYTES;

    private final Store store;
    private final MissedDeletions missedDeletions;
    private final ErasureCodedVolumes ecVolumes;
    private final RecordContents contents;
    private final InstantSource clock;

    OpenRecords(FileServices services) {
        this.store = services.volumes().store();
        this.missedDeletions = services.volumes().missedDeletions();
        this.ecVolumes = services.volumes().ecVolumes();
        this.contents = new RecordContents(services);
        this.clock = services.environment().clock();
    }

    /**
     * Opens a file, or returns empty if it does not exist or cannot be read locally.
     *
     * @param onClose runs exactly once, when the content is closed or when no content is returned
     */
    Optional<UncompressedContent> open(FileId id, ExpectedChunk expected, Runnable onClose) {
        Optional<Volume> volume = store.volume(id.volume());
        Optional<ErasureCodedVolume> shards = volume.isPresent() ? Optional.empty() : ecVolumes.volume(id.volume());
        Optional<UncompressedContent> content = Optional.empty();
        try {
            if (volume.isPresent()) content = open(volume.get(), id, expected, onClose);
            else if (shards.isPresent()) content = open(shards.get(), id, expected, onClose);
        } catch (HttpException e) {
            LOG.debug("{}: {}", id, e.reason());
        } catch (IOException e) {
            failed(id, e);
        } finally {
            if (content.isEmpty()) onClose.run();
        }
        return content;
    }

    private Optional<UncompressedContent> open(Volume volume, FileId id, ExpectedChunk expected, Runnable onClose)
            throws IOException {
        if (!(missedDeletions.find(volume, id.key()) instanceof FindResult.Hit(var needle))) return Optional.empty();
        if (needle.isEmpty()) {
            needle.close();
            return Optional.empty();
        }
        return uncompressed(contents.open(volume, id, needle, BUFFERED_BYTES, () -> {}), id, expected, onClose);
    }

    private Optional<UncompressedContent> open(
            ErasureCodedVolume volume, FileId id, ExpectedChunk expected, Runnable onClose) throws IOException {
        try {
            return open(volume, volume.find(id.key()), id, expected, onClose);
        } catch (CorruptRecordException e) {
            failed(id, e);
            return open(volume, volume.findReconstructed(id.key()), id, expected, onClose);
        }
    }

    private Optional<UncompressedContent> open(
            ErasureCodedVolume volume, Optional<FoundNeedle> found, FileId id, ExpectedChunk expected, Runnable onClose)
            throws IOException {
        if (found.isEmpty() || found.get().isEmpty()) return Optional.empty();
        return uncompressed(contents.open(volume, id, found.get(), BUFFERED_BYTES, () -> {}), id, expected, onClose);
    }

    /**
     * Verifies a record and opens its uncompressed content.
     *
     * @param file closed along with the content, or immediately if no content is returned
     */
    private Optional<UncompressedContent> uncompressed(
            NeedleContent file, FileId id, ExpectedChunk expected, Runnable onClose) throws IOException {
        boolean isOpen = false;
        try {
            NeedleMetadata record = NeedleContent.asExpected(file.metadata(), expected);
            if (!isServable(record, id)) return Optional.empty();
            file.verify();
            UncompressedContent content =
                    file.isGzip(record) ? new GzippedContent(file, onClose) : new PlainContent(file, onClose);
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
        try (NeedleContent file = contents.open(volume, id, needle, BUFFERED_BYTES, () -> {})) {
            return isServable(file.metadata(), id);
        }
    }

    /** Counts and logs a failed read, and requests repair of a corrupt record from another replica. */
    void failed(FileId id, IOException reason) {
        contents.failed(id, reason);
    }
}
