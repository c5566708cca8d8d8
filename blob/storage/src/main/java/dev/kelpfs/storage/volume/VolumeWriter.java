package dev.kelpfs.storage.volume;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.VolumeCounters;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.TtlStart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Implements writes and deletions (docs/protocol/disk-format.md, Writing to a volume, Deleting from a volume, Appending
 * a raw record). Callers must hold the volume's write lock. If {@code mayBlock} is false, only cached data is read, and
 * the result is {@code Busy} on a cache miss.
 */
final class VolumeWriter {
    private final Ttl volumeTtl;
    private final VolumeContext context;
    private final InstantSource clock;
    private final VolumeCounters counters;
    private final AppendLog log;
    private final PriorRecord prior;
    private volatile DataHashes dataHashes;
    private volatile long lastWriteEpochSeconds;
    private volatile long lastStoredEpochSeconds;
    /** The clock's time when a file was last stored, which is earlier than its timestamp if the clock was set back. */
    private volatile long lastStoredByClockEpochSeconds;

    VolumeWriter(
            Ttl volumeTtl,
            VolumeContext context,
            VolumeCounters counters,
            DataHashes dataHashes,
            AppendLog log,
            long modifiedEpochSeconds,
            long storedEpochSeconds) {
        this.volumeTtl = volumeTtl;
        this.context = context;
        this.clock = context.clock();
        this.counters = counters;
        this.dataHashes = dataHashes;
        this.log = log;
        this.prior = new PriorRecord(log.generation);
        this.lastWriteEpochSeconds = modifiedEpochSeconds;
        this.lastStoredEpochSeconds = storedEpochSeconds;
        this.lastStoredByClockEpochSeconds = storedEpochSeconds;
    }

    /** Returns a successor writer for rewritten volume files that contain the same needles. */
    VolumeWriter continueWith(AppendLog nextLog, VolumeCounters nextCounters) {
        // Reuse the hashes only if the content is unchanged; a vacuum also drops files whose TTL has expired.
        boolean same = dataHashes.end() == log.datEnd()
                && nextCounters.live() == counters.live()
                && nextCounters.hash() == counters.hash();
        DataHashes nextHashes = same ? dataHashes.movedTo(nextLog.datEnd()) : new DataHashes(0);
        VolumeWriter next = new VolumeWriter(
                volumeTtl, context, nextCounters, nextHashes, nextLog, lastWriteEpochSeconds, lastStoredEpochSeconds);
        next.lastStoredByClockEpochSeconds = lastStoredByClockEpochSeconds;
        return next;
    }

    AppendLog log() {
        return log;
    }

    VolumeCounters counters() {
        return counters;
    }

    /** Returns the data hashes. May be called from any thread. */
    DataHashes dataHashes() {
        return dataHashes;
    }

    /** Returns a digest of the current content. May be called from any thread. */
    VolumeDigest digest() {
        return new VolumeDigest(counters.live(), counters.hash(), dataHashes.all(log.datEnd()));
    }

    /** Returns when the data file was last written. May be called from any thread. */
    long lastWriteEpochSeconds() {
        return lastWriteEpochSeconds;
    }

    /** Returns when a file was last stored. May be called from any thread. */
    long lastStoredEpochSeconds() {
        long stamped = lastStoredEpochSeconds;
        long byClock = lastStoredByClockEpochSeconds;
        if (volumeTtl.isNone()) return stamped;
        return TtlStart.of(stamped * EpochNanos.PER_SECOND, byClock, EpochNanos.now(clock)) / EpochNanos.PER_SECOND;
    }

    AppendResult append(NeedleDraft original, boolean mayBlock) throws IOException {
        NeedleDraft draft = original.inheriting(volumeTtl);
        FileGeneration generation = log.generation;
        long keyBits = draft.key().bits();
        Cookie cookie = draft.cookie();
        long before = generation.index.find(keyBits);
        if (before != IndexEntry.ABSENT) {
            if (!prior.load(generation, keyBits, before, mayBlock)) return AppendResult.Busy.INSTANCE;
            // A file with a TTL is always rewritten, which restarts its TTL.
            if (draft.ttl().isNone() && IndexEntry.isLive(before) && IndexEntry.bodyBytes(before) > 0) {
                switch (prior.compareTo(draft, mayBlock)) {
                    case YES -> {
                        return new AppendResult.Unchanged(draft.dataBytes(), draft.checksum());
                    }
                    case WOULD_BLOCK -> {
                        return AppendResult.Busy.INSTANCE;
                    }
                    case NO -> {}
                }
            }
            if (draft.isCookieAdopted() && cookie.bits() == 0) cookie = prior.cookie();
            if (!cookie.equals(prior.cookie())) return new AppendResult.WrongCookie();
        }
        long clockNanos = EpochNanos.now(clock);
        long nanos = log.nextEpochNanos(clockNanos);
        // The TTL will run from the modification time, so it cannot be the client's.
        if (!draft.ttl().isNone() && TtlStart.isAhead(nanos, clockNanos))
            draft = draft.modifiedAt(clockNanos / EpochNanos.PER_SECOND);
        int bodyBytes = draft.bodyBytes(generation.version);
        AppendSpace.Admission admission = context.space().begin(bodyBytes, mayBlock);
        if (admission == AppendSpace.Admission.WOULD_BLOCK) return AppendResult.Busy.INSTANCE;
        if (admission == AppendSpace.Admission.REJECTED) {
            return new AppendResult.ReadOnly(
                    "no space left on the disk holding " + generation.datPath + " except what a vacuum needs");
        }
        try {
            AppendResult rejection =
                    store(keyBits, bodyBytes, log.encoder.encode(draft, cookie, nanos), nanos, draft.checksum());
            return rejection != null ? rejection : new AppendResult.Stored(draft.dataBytes(), draft.checksum(), nanos);
        } finally {
            context.space().end(bodyBytes);
        }
    }

    /**
     * Stores a record from another replica, even if the key's existing record has a different cookie or is corrupt. May
     * block. Source: docs/protocol/disk-format.md, Appending a raw record.
     */
    AppendResult append(NeedleKey key, RawRecord record) throws IOException {
        int dataBytes = record.metadata().dataBytes();
        int checksum = record.metadata().checksum();
        long before = log.generation.index.find(key.bits());
        boolean replaces = IndexEntry.isLive(before);
        boolean intact = replaces && isIntact(key.bits(), before);
        if (intact && prior.matches(record)) return new AppendResult.Unchanged(dataBytes, checksum);
        long nanos = now();
        AppendResult rejection =
                store(key.bits(), record.bodyBytes(), log.encoder.encode(record, key.bits(), nanos), nanos, checksum);
        if (rejection != null) return rejection;
        // The old record's checksum is unreadable and cannot be removed from the hashes, so reset them.
        if (replaces && !intact) dataHashes = new DataHashes(0);
        return new AppendResult.Stored(dataBytes, checksum, nanos);
    }

    private boolean isIntact(long keyBits, long entry) throws IOException {
        FileGeneration generation = log.generation;
        try {
            int bodyBytes = IndexEntry.bodyBytes(entry);
            if (bodyBytes > 0) {
                RecordReader.verify(
                        generation.dat,
                        generation.datPath,
                        generation.version,
                        IndexEntry.offset(entry),
                        keyBits,
                        bodyBytes);
            }
            return prior.load(generation, keyBits, entry, true);
        } catch (CorruptRecordException | DeviceErrorException e) {
            return false;
        }
    }

    /** Stores a record. Returns null on success, otherwise the failure result. */
    private @Nullable AppendResult store(long keyBits, int bodyBytes, ByteBuffer[] record, long nanos, int checksum)
            throws IOException {
        FileGeneration generation = log.generation;
        long offset = log.datEnd();
        // The limit also applies to empty records, whose index row would otherwise point to the wrong record.
        if (offset >= IndexEntry.OFFSET_LIMIT_BYTES) {
            return new AppendResult.VolumeFull(
                    "the volume has reached " + offset + " bytes, the maximum that its index can address");
        }
        long entry = IndexEntry.of(offset, bodyBytes);
        try {
            log.append(record, generation.version.recordBytes(bodyBytes), keyBits, entry, nanos);
        } catch (DiskFullException e) {
            return new AppendResult.DiskFull(String.valueOf(e.getMessage()));
        }
        long before = generation.index.put(keyBits, entry);
        counters.put(keyBits, bodyBytes, before);
        dataHashes.removed(keyBits, before, prior.checksum());
        dataHashes.stored(keyBits, entry, checksum, log.datEnd());
        written(nanos);
        if (!volumeTtl.isNone()) lastStoredByClockEpochSeconds = clock.instant().getEpochSecond();
        lastStoredEpochSeconds = Math.max(lastStoredEpochSeconds, nanos / EpochNanos.PER_SECOND);
        return null;
    }

    DeleteResult delete(NeedleKey key, Optional<Cookie> requiredCookie, boolean mayBlock) throws IOException {
        FileGeneration generation = log.generation;
        long keyBits = key.bits();
        long before = generation.index.find(keyBits);
        if (!IndexEntry.isLive(before)) return DeleteResult.NotFound.INSTANCE;
        int bodyBytes = IndexEntry.bodyBytes(before);
        // As in SeaweedFS, a needle without data is deleted without reading its record.
        // A tiered volume needs the record only for its cookie.
        if (bodyBytes > 0 && (requiredCookie.isPresent() || !generation.isTiered)) {
            if (!prior.load(generation, keyBits, before, mayBlock)) return DeleteResult.Busy.INSTANCE;
            if (requiredCookie.isPresent() && !requiredCookie.get().equals(prior.cookie()))
                return new DeleteResult.WrongCookie();
        }
        long nanos = now();
        ByteBuffer marker = log.encoder.encodeMarker(
                keyBits, requiredCookie.orElse(new Cookie(0)), bodyBytes > 0 ? prior.checksum() : 0, nanos);
        long markerOffset = log.datEnd();
        long row = IndexEntry.of(markerOffset, IndexEntry.DELETED_BODY_BYTES);
        try {
            if (generation.isTiered) log.appendTombstoneRow(keyBits);
            else log.append(new ByteBuffer[] {marker}, generation.version.recordBytes(0), keyBits, row, nanos);
        } catch (DiskFullException e) {
            return new DeleteResult.DiskFull(String.valueOf(e.getMessage()));
        }
        generation.index.put(keyBits, IndexEntry.deleted(before));
        counters.delete(keyBits, before);
        if (generation.isTiered) return new DeleteResult.Deleted(bodyBytes);
        dataHashes.removed(keyBits, before, prior.checksum());
        dataHashes.marked(markerOffset, log.datEnd());
        written(nanos);
        return new DeleteResult.Deleted(bodyBytes);
    }

    private long now() {
        return log.nextEpochNanos(EpochNanos.now(clock));
    }

    private void written(long nanos) {
        long seconds = nanos / EpochNanos.PER_SECOND;
        if (seconds > lastWriteEpochSeconds) lastWriteEpochSeconds = seconds;
    }
}
