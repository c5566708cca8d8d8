package dev.kelpfs.volume.ec;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;

/**
 * Keeps this server's shards and regular replica of a volume consistent while both exist, which is the case during
 * encoding and decoding. Thread-safe; methods block.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Generations.
 */
final class LocalCopies {
    private final EcStore shards;
    private final Function<VolumeId, Optional<Volume>> replicas;

    /** Deletions share this lock, so that none is missed while a decoded replica is mounted. */
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

    LocalCopies(EcStore shards, Function<VolumeId, Optional<Volume>> replicas) {
        this.shards = shards;
        this.replicas = replicas;
    }

    /**
     * Deletes files from the shards and the replica, whichever this server has.
     *
     * @throws IOException on a disk error or if the replica rejects deletions
     */
    void delete(VolumeId id, long... keys) throws IOException {
        lock.readLock().lock();
        try {
            Optional<EcVolume> encoded = shards.volume(id);
            if (encoded.isPresent()) encoded.get().delete(keys);
            Optional<Volume> replica = replicas.apply(id);
            if (replica.isEmpty()) return;
            for (long key : keys) delete(replica.get(), new NeedleKey(key));
        } finally {
            lock.readLock().unlock();
        }
    }

    private static void delete(Volume replica, NeedleKey key) throws IOException {
        if (!(replica.find(key) instanceof FindResult.Hit hit)) return;
        hit.close();
        switch (replica.delete(key, Optional.empty(), Durability.PROCESS_DEATH)) {
            case DeleteResult.Deleted _, DeleteResult.NotFound _, DeleteResult.Unmounted _ -> {}
            case DeleteResult rejected ->
                throw new IOException("volume " + replica.id()
                        + " is being converted, and its replica rejected the deletion: " + rejected);
        }
    }

    /** Work that must not miss a deletion. */
    interface Work {
        void run() throws IOException;
    }

    void withoutDeletions(Work work) throws IOException {
        lock.writeLock().lock();
        try {
            work.run();
        } finally {
            lock.writeLock().unlock();
        }
    }
}
