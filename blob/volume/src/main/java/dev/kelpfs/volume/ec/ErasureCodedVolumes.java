package dev.kelpfs.volume.ec;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ShardSource;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.copy.FileFetcher;
import dev.kelpfs.wire.kelp.DecodeRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The erasure-coded volumes that have at least one shard on this server. Shards that are not local are read from other
 * servers. Thread-safe.
 */
public final class ErasureCodedVolumes {
    private final EcStore store;
    private final ShardLocations locations;
    private final ShardReads reads;
    private final EcDeletions deletions;
    private final JournalSync journals;
    private final ShardHealing healing;
    private final IndexRecovery indexes;
    private final LocalCopies local;
    private final ReplicaDecoding decoding;

    /**
     * Creates the volume registry.
     *
     * @param self supplies the {@code host:port} under which the masters list this server
     * @param scrubBytesPerSecond the rate limit for verifying shard checksums; 0 for no limit
     */
    public ErasureCodedVolumes(
            Store volumes,
            RpcChannels channels,
            FileFetcher files,
            ShardLocations locations,
            ReplicaLookup replicas,
            Supplier<String> self,
            Ticker ticker,
            long scrubBytesPerSecond) {
        ShardCalls calls = new ShardCalls(channels);
        this.store = volumes.shards();
        this.local = new LocalCopies(store, volumes::volume);
        this.locations = locations;
        this.reads = new ShardReads(calls, locations, self, ticker);
        this.deletions = new EcDeletions(calls, locations, local, replicas, self);
        this.journals = new JournalSync(store, locations, replicas, files, self, ticker);
        this.decoding = new ReplicaDecoding(volumes, reads, local, ticker, scrubBytesPerSecond);
        this.indexes = new IndexRecovery(store, locations, files, self);
        this.healing = new ShardHealing(store, reads, calls, locations, self, ticker, scrubBytesPerSecond);
    }

    /** Returns the volume, or empty if this server has none of its shards or only stale ones. Never blocks. */
    public Optional<ErasureCodedVolume> volume(VolumeId id) {
        return store.volume(id)
                .filter(volume -> !volume.isSuperseded())
                .map(volume -> new ErasureCodedVolume(volume, reads, deletions, journals, healing));
    }

    /** Returns the shards to which a file's deletion from the local replica must be passed on, if there are any; may block. */
    public Optional<ErasureCodedVolume> alsoHolding(Volume replica, NeedleKey key) throws IOException {
        // A writable replica has replaced any shards.
        Optional<ErasureCodedVolume> volume = replica.readOnly().isWritable() ? Optional.empty() : volume(replica.id());
        return volume.isPresent() && volume.get().local().find(key.bits()) != IndexEntry.ABSENT
                ? volume
                : Optional.empty();
    }

    /** Applies deletions that another server has sent. */
    void deleteLocally(VolumeId volume, long... keys) throws IOException {
        local.delete(volume, keys);
    }

    /** See {@link ReplicaDecoding#run}. */
    void decode(EcVolume volume, DecodeRequest request, BooleanSupplier cancelled) throws IOException {
        decoding.run(volume, request, cancelled);
    }

    /** Returns a source that reads a volume's shards from all servers without reconstructing corrupt or lost ones. */
    ShardSource stored(EcVolume volume) {
        // Without reconstruction, an outdated location would look like a lost shard.
        locations.holdersNow(volume.id());
        return reads.stored(volume);
    }

    /** Verifies a volume's local shards against their checksums and repairs corrupt ones. */
    ShardHealing.Result heal(EcVolume volume, BooleanSupplier cancelled) throws IOException {
        return healing.run(volume, cancelled);
    }

    /**
     * Fetches the missing index for local shards.
     *
     * @throws IOException if no other server has it
     */
    void fetchIndex(VolumeName volume, BooleanSupplier cancelled) throws IOException {
        indexes.fetch(volume, cancelled);
    }

    /** Invalidates a volume's cached state after shards were added or removed. */
    void changed(VolumeId volume) {
        locations.invalidate(volume);
        deletions.invalidate(volume);
        journals.invalidate(volume);
    }

    /**
     * Resyncs the deletion journals. Called when a master accepts this server, because the server may have missed
     * deletions while disconnected.
     */
    public void reconnected() {
        journals.resyncAll();
    }
}
