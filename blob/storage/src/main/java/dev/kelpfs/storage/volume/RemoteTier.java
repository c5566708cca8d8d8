package dev.kelpfs.storage.volume;

import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Access to the objects that hold the data of tiered volumes. Implementations are thread-safe. */
public interface RemoteTier {
    /** For stores that cannot serve tiered volumes, such as those of offline tools. */
    RemoteTier NONE = new RemoteTier() {
        @Override
        public Optional<ByteBuffer> superblock(VolumeName volume, TierObject object) {
            return Optional.empty();
        }

        @Override
        public void read(TierObject object, ByteBuffer target, long offset) throws IOException {
            throw new IOException("cannot read " + object);
        }

        @Override
        public Executor threads() {
            return Runnable::run;
        }

        @Override
        public void abandoned(VolumeName volume, TierObject object) {}
    };

    /**
     * Returns the first eight bytes of an object without blocking, so that an unreachable tier never delays a start or
     * a mount.
     *
     * @return empty if they have not been fetched yet; the tier then fetches them and mounts the volume
     */
    Optional<ByteBuffer> superblock(VolumeName volume, TierObject object);

    /** Fills the buffer from a range that is within the object. Blocks for a bounded time. */
    void read(TierObject object, ByteBuffer target, long offset) throws IOException;

    /** Returns the bounded pool for work that may wait for the tier, which must not occupy the threads of a disk. */
    Executor threads();

    /** Reports that a replica was deleted with its collection or has expired. Never blocks. */
    void abandoned(VolumeName volume, TierObject object);
}
