package dev.kelpfs.volume.ec;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ShardSource;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.volume.copy.FileFetcher;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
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

    /**
     * Creates the volume registry.
     *
     * @param hasPlainReplicas asks a master whether the volume still has regular (non-EC) replicas; returns true if no
     *     master responds
     * @param self supplies the {@code host:port} under which the masters list this server
     * @param scrubBytesPerSecond the rate limit for verifying shard checksums; 0 for no limit
     */
    public ErasureCodedVolumes(
            EcStore store,
            RpcChannels channels,
            FileFetcher files,
            ShardLocations locations,
            Predicate<VolumeId> hasPlainReplicas,
            Supplier<String> self,
            Ticker ticker,
            long scrubBytesPerSecond) {
        ShardCalls calls = new ShardCalls(channels);
        this.store = store;
        this.locations = locations;
        this.reads = new ShardReads(calls, locations, self);
        this.deletions = new EcDeletions(calls, locations, hasPlainReplicas, self);
        this.journals = new JournalSync(store, locations, files, self, ticker);
        this.indexes = new IndexRecovery(store, locations, files, self);
        this.healing = new ShardHealing(store, reads, calls, locations, self, ticker, scrubBytesPerSecond);
    }

    /** Returns the volume, or empty if this server has none of its shards. Never blocks. */
    public Optional<ErasureCodedVolume> volume(VolumeId id) {
        return store.volume(id).map(volume -> new ErasureCodedVolume(volume, reads, deletions, journals, healing));
    }

    /** Returns a source that reads a volume's shards from all servers without reconstructing corrupt or lost ones. */
    ShardSource stored(EcVolume volume) {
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
