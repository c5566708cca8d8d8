package dev.kelpfs.volume.ec;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ShardBits;
import dev.kelpfs.storage.ec.ShardSource;
import dev.kelpfs.storage.ec.StripeLayout;
import dev.kelpfs.storage.ec.StripedRecords;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.volume.BlockChecksumCache;
import dev.kelpfs.storage.volume.DeviceWatch;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.VerifiedData;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Reads and deletes files in one erasure-coded volume. Thread-safe. */
public final class ErasureCodedVolume {
    private final EcVolume volume;
    private final ShardReads reads;
    private final EcDeletions deletions;
    private final JournalSync journals;
    private final ShardHealing healing;

    ErasureCodedVolume(
            EcVolume volume, ShardReads reads, EcDeletions deletions, JournalSync journals, ShardHealing healing) {
        this.volume = volume;
        this.reads = reads;
        this.deletions = deletions;
        this.journals = journals;
        this.healing = healing;
    }

    /**
     * Deletes a file; may block. Does nothing if it does not exist.
     *
     * @throws IOException if too few servers recorded the deletion
     */
    public void delete(NeedleKey key) throws IOException {
        deletions.delete(volume, key.bits());
    }

    /** Like {@link #delete(NeedleKey)}, but with one journal write and one call to each server for all files. */
    public void delete(List<NeedleKey> keys) throws IOException {
        deletions.delete(volume, keys.stream().mapToLong(NeedleKey::bits).toArray());
    }

    /**
     * Handles a delete request for a file that was not found. If the file is already deleted locally, the deletion is
     * resent to the other servers, since the first attempt may not have reached them. May block.
     *
     * @throws IOException if too few servers recorded the deletion
     */
    public void resendDeletion(NeedleKey key) throws IOException {
        if (volume.isDeleted(key.bits())) delete(key);
    }

    /** Returns the local shards and index. */
    public EcVolume local() {
        return volume;
    }

    /**
     * Looks up a file without blocking; reading its record may still block.
     *
     * @return empty if the caller must use {@link #find}: the file is missing, or the lookup would block or has failed
     */
    public Optional<FoundNeedle> findNow(NeedleKey key) {
        if (!journals.isDone(volume.id()) || volume.isSuperseded()) return Optional.empty();
        try {
            long entry = volume.findNow(key.bits());
            return entry == EcVolume.WOULD_BLOCK ? Optional.empty() : lookup(key, entry);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Opens a large record that {@link #findNow} has returned, for {@link VerifiedData#readBlocksNow} only. Never blocks.
     *
     * @return empty unless the record has been read and verified recently
     */
    public Optional<VerifiedData> verifiedNow(FoundNeedle needle, BlockChecksumCache checksums) {
        try {
            return Optional.of(needle.in(new StripedRecords(volume, reads.cachedMetadata(volume)))
                            .data(checksums))
                    .filter(VerifiedData::isVerified);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns false if the file is known to be missing or deleted. Never blocks. */
    public boolean mayHave(NeedleKey key) throws IOException {
        long entry = volume.findNow(key.bits());
        return entry == EcVolume.WOULD_BLOCK || IndexEntry.isLive(entry);
    }

    /**
     * Returns the {@code host:port} of the server that stores a byte of the data file. Never blocks.
     *
     * @return empty if this server stores it, or no holder is known without a lookup
     */
    public Optional<String> remoteHolder(long offset) {
        int shard = volume.layout().ranges(offset, 1).getFirst().shard();
        return ShardBits.has(volume.shardBits(), shard) ? Optional.empty() : reads.cachedHolder(volume.id(), shard);
    }

    /** Looks up a file; may block. Returns empty if it does not exist or was deleted. */
    public Optional<FoundNeedle> find(NeedleKey key) throws IOException {
        if (!journals.isDone(volume.id())) journals.await(volume);
        if (volume.isSuperseded()) throw new IOException("the local shards of volume " + volume.id() + " are stale");
        return lookup(key, volume.find(key.bits()));
    }

    /**
     * Like {@link #find}, but for a file with a corrupt record: reads it without the corrupt shards and schedules their
     * repair.
     *
     * @throws CorruptRecordException if the record cannot be reconstructed
     */
    public Optional<FoundNeedle> findReconstructed(NeedleKey key) throws IOException {
        long entry = volume.find(key.bits());
        if (!IndexEntry.isLive(entry)) return Optional.empty();
        FoundNeedle.Location location =
                lookup(key, entry, reads.stored(volume)).orElseThrow().location();
        reads.forgetMetadata();
        healing.requireRecoverable(location);
        long bytes = volume.parameters().version().recordBytes(IndexEntry.bodyBytes(entry));
        int recordShards = 0;
        for (StripeLayout.Range range : volume.layout().ranges(IndexEntry.offset(entry), bytes))
            recordShards |= 1 << range.shard();
        CorruptRecordException failure = null;
        int suspects = recordShards;
        try {
            for (int excluded : exclusions(recordShards)) {
                Optional<FoundNeedle> found = lookup(key, entry, reads.without(volume, key.bits(), excluded));
                try {
                    found.orElseThrow().verify();
                    suspects = excluded;
                    return found;
                } catch (CorruptRecordException e) {
                    failure = e;
                } catch (DeletedElsewhereException e) {
                    throw e;
                } catch (IOException e) {
                    // If no single shard can be spared, further attempts would only repeat the timeouts.
                    if (failure == null || Integer.bitCount(excluded) == 1) throw e;
                }
            }
            healing.markUnrecoverable(location, Objects.requireNonNull(failure));
            throw failure;
        } finally {
            healing.suspect(volume, suspects);
        }
    }

    /**
     * Returns the sets of shards to try a read without, most likely first. The record's checksum does not identify the
     * corrupt shard, and reconstructing an intact shard from a corrupt one spreads the corruption. Shards outside the
     * record are candidates too, because they are used to reconstruct a missing or corrupt one.
     */
    private List<Integer> exclusions(int recordShards) {
        ShardRatio ratio = volume.parameters().ratio();
        int parity = ratio.total() - ratio.data();
        Set<Integer> masks = new LinkedHashSet<>();
        for (int shard : ShardBits.numbers(recordShards)) masks.add(1 << shard);
        if (Integer.bitCount(recordShards) <= parity) masks.add(recordShards);
        int base = Integer.bitCount(recordShards) < parity ? recordShards : 0;
        for (int shard : ShardBits.numbers(ratio.allBits() & ~recordShards)) masks.add(base | 1 << shard);
        return List.copyOf(masks);
    }

    private Optional<FoundNeedle> lookup(NeedleKey key, long entry) {
        return lookup(key, entry, reads.source(volume, key.bits(), IndexEntry.bodyBytes(entry)));
    }

    private Optional<FoundNeedle> lookup(NeedleKey key, long entry, ShardSource source) {
        if (!IndexEntry.isLive(entry)) return Optional.empty();
        return Optional.of(new FoundNeedle(DeviceWatch.NONE, new StripedRecords(volume, source), key.bits(), entry));
    }
}
