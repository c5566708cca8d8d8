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
 * The erasure-coded volumes of which this server has at least one shard. Missing shards are read from other servers.
 * Safe for all threads.
 */
public final class CodedVolumes {
    private final EcStore store;
    private final ShardLocations locations;
    private final ShardReads reads;
    private final EcDeletions deletions;
    private final JournalSync journals;
    private final ShardHealing healing;
    private final IndexRecovery indexes;

    /**
     * @param hasPlainCopies asks a master whether the volume still has replicas that are not erasure-coded; true if no
     *     master responds
     * @param self {@code host:port} under which the masters list this server
     * @param scrubBytesPerSecond speed at which shards are compared with their checksums; 0 for no limit
     */
    public CodedVolumes(
            EcStore store, RpcChannels channels, FileFetcher files, ShardLocations locations, Predicate<VolumeId> hasPlainCopies,
            Supplier<String> self, Ticker ticker, long scrubBytesPerSecond) {
        ShardCalls calls = new ShardCalls(channels);
        this.store = store;
        this.locations = locations;
        this.reads = new ShardReads(calls, locations, self);
        this.deletions = new EcDeletions(calls, locations, hasPlainCopies, self);
        this.journals = new JournalSync(store, locations, files, self, ticker);
        this.indexes = new IndexRecovery(store, locations, files, self);
        this.healing = new ShardHealing(store, reads, calls, locations, self, ticker, scrubBytesPerSecond);
    }

    /** Empty if this server has no shard of it; never blocks. */
    public Optional<CodedVolume> volume(VolumeId id) {
        return store.volume(id).map(volume -> new CodedVolume(volume, reads, deletions, journals, healing));
    }

    /** Reads the shards of a volume from all servers, without reconstructing damaged or lost ones. */
    ShardSource stored(EcVolume volume) {
        return reads.stored(volume);
    }

    /** Compares the shards of a volume on this server with their checksums, and restores damaged ones. */
    ShardHealing.Result heal(EcVolume volume, BooleanSupplier cancelled) throws IOException {
        return healing.run(volume, cancelled);
    }

    /** Copies the missing index of local shards. @throws IOException if no other server has it */
    void fetchIndex(VolumeName volume, BooleanSupplier cancelled) throws IOException {
        indexes.fetch(volume, cancelled);
    }

    /** Shards of a volume were added or removed: drops the cached state of the volume. */
    void changed(VolumeId volume) {
        locations.forget(volume);
        deletions.forget(volume);
        journals.forget(volume);
    }

    /** Called when a master has accepted this server. It may have missed deletions while it was disconnected. */
    public void reconnected() {
        journals.forgetAll();
    }
}
