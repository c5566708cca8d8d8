package dev.kelpfs.volume.file;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.DamagedRecordException;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.CodedVolume;
import dev.kelpfs.volume.ec.CodedVolumes;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.scrub.RecordHealing;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens files of this server for threads that may wait, in plain and in erasure-coded volumes. Safe for all threads. */
final class OpenRecords {
    private static final Logger LOG = LoggerFactory.getLogger(OpenRecords.class);
    /** Records up to this size are verified before anything of them is sent, larger ones while they are sent. */
    private static final int VERIFIED_FIRST_BYTES = 1 << 20;

    private final Store store;
    private final CodedVolumes coded;
    private final RecordHealing healing;
    private final ByteBufAllocator buffers;
    private final InstantSource clock;
    private final VolumeMetrics metrics;

    OpenRecords(FileServices services) {
        this.store = services.volumes().store();
        this.coded = services.volumes().coded();
        this.healing = services.volumes().healing();
        this.buffers = services.environment().buffers();
        this.clock = services.environment().clock();
        this.metrics = services.metrics();
    }

    /**
     * Opens a file; empty if there is none, or it cannot be read here.
     *
     * @param closing runs once: when the content is closed, or if there is none
     */
    Optional<UncompressedContent> open(FileId id, Runnable closing) {
        Optional<Volume> volume = store.volume(id.volume());
        Optional<CodedVolume> shards = volume.isPresent() ? Optional.empty() : coded.volume(id.volume());
        Optional<UncompressedContent> content = Optional.empty();
        try {
            if (volume.isPresent()) content = open(volume.get(), id, closing);
            else if (shards.isPresent()) content = open(shards.get(), id, closing);
        } catch (HttpException busy) {
            LOG.debug("{}: {}", id, busy.reason());
        } catch (IOException failed) {
            failed(id, failed);
        } finally {
            if (content.isEmpty()) closing.run();
        }
        return content;
    }

    private Optional<UncompressedContent> open(Volume volume, FileId id, Runnable closing) throws IOException {
        if (!(volume.find(id.key()) instanceof FindResult.Hit(var needle))) return Optional.empty();
        return open(needle, id, new DiskThreadPool(store.diskExecutor(volume)), closing);
    }

    private Optional<UncompressedContent> open(CodedVolume volume, FileId id, Runnable closing) throws IOException {
        DiskThreadPool here = new DiskThreadPool(Runnable::run);
        try {
            Optional<FoundNeedle> found = volume.find(id.key());
            return found.isPresent() ? open(found.get(), id, here, closing) : Optional.empty();
        } catch (DamagedRecordException | DamagedDataException damaged) {
            failed(id, damaged);
            Optional<FoundNeedle> rebuilt = volume.findRebuilt(id.key());
            return rebuilt.isPresent() ? open(rebuilt.get(), id, here, closing) : Optional.empty();
        }
    }

    /** @param needle closed with the content, or if there is none */
    private Optional<UncompressedContent> open(FoundNeedle needle, FileId id, DiskThreadPool disk, Runnable closing) throws IOException {
        if (needle.isEmpty()) {
            needle.close();
            return Optional.empty();
        }
        NeedleContent file = RecordReads.open(needle, NeedleReads.WHOLE_RECORD_BYTES, disk, buffers, () -> { });
        boolean isOpen = false;
        try {
            if (!isServed(file.metadata(), id)) return Optional.empty();
            if (file.bytes() <= VERIFIED_FIRST_BYTES) file.verify();
            UncompressedContent content = file.isGzip() ? new PackedContent(file, closing) : new PlainContent(file, closing);
            isOpen = true;
            return Optional.of(content);
        } finally {
            if (!isOpen) file.close();
        }
    }

    /** Whether the record is the file of this id, and has its data itself. */
    boolean isServed(NeedleMetadata record, FileId id) {
        return record.hasCookie(id.cookie()) && !record.isManifest()
                && !record.isExpired(EpochNanos.now(clock));
    }

    /** Whether a file exists and has its data itself, so that its deletion leaves nothing behind. Reads the record. */
    boolean isDeletable(Volume volume, FileId id) throws IOException {
        if (!(volume.find(id.key()) instanceof FindResult.Hit(var needle))) return false;
        if (needle.isEmpty()) {
            needle.close();
            return false;
        }
        try (NeedleContent file = RecordReads.open(
                needle, NeedleReads.WHOLE_RECORD_BYTES, new DiskThreadPool(store.diskExecutor(volume)), buffers, () -> { })) {
            return isServed(file.metadata(), id);
        }
    }

    /** Counts and logs a read that failed, and has a damaged record restored from another copy. */
    void failed(FileId id, IOException reason) {
        metrics.readFailed();
        if (isDamage(reason)) metrics.damagedRecord();
        LOG.error("failed to read {}: {}", id, reason.getMessage());
        Optional<Volume> volume = store.volume(id.volume());
        if (isDamage(reason) && volume.isPresent() && volume.get().placement().copies() > 1) healing.request(id.volume(), id.key());
    }

    private static boolean isDamage(IOException failure) {
        return failure instanceof DamagedRecordException || failure instanceof DamagedDataException;
    }
}
