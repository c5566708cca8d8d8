package dev.kelpfs.volume.ec;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ShardSource;
import dev.kelpfs.storage.ec.StripedRecords;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.volume.DeviceWatch;
import dev.kelpfs.storage.volume.FoundNeedle;
import java.io.IOException;
import java.util.Optional;

/** Reads and deletes files of one erasure-coded volume. Safe for all threads. */
public final class CodedVolume {
    private final EcVolume volume;
    private final ShardReads reads;
    private final EcDeletions deletions;
    private final JournalSync journals;
    private final ShardHealing healing;

    CodedVolume(EcVolume volume, ShardReads reads, EcDeletions deletions, JournalSync journals, ShardHealing healing) {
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

    /**
     * For a deletion of a file that is not found: if it was deleted here, the other servers are told again, as the first try may have
     * reached none of them. May block.
     *
     * @throws IOException if too few servers recorded the deletion
     */
    public void repeatDeletion(NeedleKey key) throws IOException {
        if (volume.isDeleted(key.bits())) delete(key);
    }

    /** The shards and index on this server. */
    public EcVolume local() {
        return volume;
    }

    /**
     * Looks a file up without blocking; reading its record may block all the same.
     *
     * @return {@link Lookup.Later} if the lookup would block
     */
    public Lookup findNow(NeedleKey key) throws IOException {
        if (!journals.isDone(volume.id())) return new Lookup.Later();
        long entry = volume.findNow(key.bits());
        return entry == EcVolume.WOULD_BLOCK ? new Lookup.Later() : lookup(key, entry, reads.source(volume, key.bits()));
    }

    /** Looks a file up; may block. Empty if it does not exist or was deleted. */
    public Optional<FoundNeedle> find(NeedleKey key) throws IOException {
        if (!journals.isDone(volume.id())) journals.await(volume);
        return found(lookup(key, volume.find(key.bits()), reads.source(volume, key.bits())));
    }

    /** The same for a file whose record is damaged: it is reconstructed from the other shards, and the damaged one is restored soon. */
    public Optional<FoundNeedle> findRebuilt(NeedleKey key) throws IOException {
        long entry = volume.find(key.bits());
        if (IndexEntry.isLive(entry)) {
            healing.suspect(volume, IndexEntry.offset(entry), volume.parameters().version().recordBytes(IndexEntry.bodyBytes(entry)));
        }
        return found(lookup(key, entry, reads.rebuilt(volume, key.bits(), 0)));
    }

    private static Optional<FoundNeedle> found(Lookup lookup) {
        return lookup instanceof Lookup.Found(var needle) ? Optional.of(needle) : Optional.empty();
    }

    private Lookup lookup(NeedleKey key, long entry, ShardSource source) {
        if (!IndexEntry.isLive(entry)) return new Lookup.Missing();
        return new Lookup.Found(new FoundNeedle(DeviceWatch.NONE, new StripedRecords(volume, source), key.bits(), entry));
    }

    /** The result of {@link #findNow}. */
    public sealed interface Lookup {
        record Found(FoundNeedle needle) implements Lookup {}

        /** The file does not exist or was deleted. */
        record Missing() implements Lookup {}

        /** The lookup would block; call {@link #find}. */
        record Later() implements Lookup {}
    }
}
