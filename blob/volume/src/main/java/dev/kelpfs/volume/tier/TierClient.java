package dev.kelpfs.volume.tier;

import dev.kelpfs.core.config.TierBackend;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.remote.ObjectUpload;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.storage.files.Superblock;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.throttle.WorkCancelledException;
import dev.kelpfs.storage.volume.RemoteTier;
import dev.kelpfs.volume.location.MasterLookups;
import dev.kelpfs.volume.tier.TierBackends.Bucket;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Reads, stores and deletes the objects of tiered volumes. It also collects the work that the store cannot wait for,
 * which {@link TieredVolumes} carries out. Thread-safe.
 */
public final class TierClient implements RemoteTier, AutoCloseable {
    private static final int THREADS = 64;
    private static final int MAX_QUEUED = 4096;
    private static final int IDLE_SECONDS = 10;
    private static final int BUFFER_BYTES = 64 << 10;

    /** Volumes that can be mounted once their object has been reached. */
    final Map<VolumeName, TierObject> pending = new ConcurrentHashMap<>();

    /** Objects of deleted replicas, which other replicas may still need. */
    final Map<TierObject, VolumeName> abandoned = new ConcurrentHashMap<>();

    /** The error of each object whose last request failed. */
    final Map<TierObject, String> failures = new ConcurrentHashMap<>();

    final TierBackends backends;

    private final Map<TierObject, ByteBuffer> superblocks = new ConcurrentHashMap<>();

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_QUEUED),
            Thread.ofPlatform().name("kelp-tier-", 0).daemon().factory());

    /**
     * Creates the client, which connects on first use.
     *
     * @param own the backends in this server's configuration, which take precedence over those of the masters
     */
    public TierClient(List<TierBackend> own, MasterLookups masters) {
        this.backends = new TierBackends(own, masters);
        threads.allowCoreThreadTimeOut(true);
    }

    @Override
    public Optional<ByteBuffer> superblock(VolumeName volume, TierObject object) {
        ByteBuffer known = superblocks.get(object);
        if (known == null) pending.put(volume, object);
        return Optional.ofNullable(known);
    }

    /**
     * Checks that an object exists with the right length and is readable, after which its volume can be mounted; may block.
     *
     * @throws IOException if it is not
     */
    public void check(TierObject object) throws IOException {
        try {
            Bucket bucket =
                    failures.containsKey(object) ? backends.refresh(object.backend()) : backends.get(object.backend());
            RemoteObject found = bucket.storage()
                    .find(bucket.name(), object.key())
                    .orElseThrow(() -> new IOException(object + " does not exist"));
            if (found.bytes() != object.bytes())
                throw new IOException(object + " has " + found.bytes() + " bytes, expected " + object.bytes());
        } catch (IOException e) {
            failures.put(object, String.valueOf(e.getMessage()));
            throw e;
        }
        ByteBuffer superblock = ByteBuffer.allocate(Superblock.BYTES);
        read(object, superblock, 0);
        superblocks.put(object, superblock.flip());
    }

    @Override
    public void read(TierObject object, ByteBuffer target, long offset) throws IOException {
        try {
            Bucket bucket = backends.get(object.backend());
            try (InputStream in = bucket.storage().open(bucket.name(), object.key(), "", offset, target.remaining())) {
                byte[] buffer = new byte[Math.min(BUFFER_BYTES, target.remaining())];
                while (target.hasRemaining()) {
                    int bytes = in.read(buffer, 0, Math.min(buffer.length, target.remaining()));
                    if (bytes < 0) throw new IOException("the response for " + object + " ended early");
                    target.put(buffer, 0, bytes);
                }
            }
            failures.remove(object);
        } catch (IOException e) {
            failures.put(object, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    /** Stores a data file as an object; blocks until it is readable. */
    void put(TierObject object, DiskFile dat, BooleanSupplier cancelled) throws IOException {
        Bucket bucket = backends.get(object.backend());
        ObjectUpload.put(
                bucket.storage(),
                bucket.name(),
                object.key(),
                (offset, length) -> new FileRange(dat, offset, offset + length, cancelled),
                object.bytes(),
                "");
        check(object);
    }

    void delete(TierObject object) throws IOException {
        Bucket bucket = backends.get(object.backend());
        bucket.storage().delete(bucket.name(), object.key());
    }

    /** Drops what is known about an object that no local replica refers to. */
    void forget(TierObject object) {
        superblocks.remove(object);
        failures.remove(object);
    }

    @Override
    public Executor threads() {
        return threads;
    }

    @Override
    public void abandoned(VolumeName volume, TierObject object) {
        abandoned.put(object, volume);
    }

    @Override
    public void close() {
        threads.shutdown();
        backends.close();
    }

    private static final class FileRange extends InputStream {
        private final DiskFile file;
        private final long end;
        private final BooleanSupplier cancelled;
        private long at;

        FileRange(DiskFile file, long at, long end, BooleanSupplier cancelled) {
            this.file = file;
            this.at = at;
            this.end = end;
            this.cancelled = cancelled;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int from, int count) throws IOException {
            if (cancelled.getAsBoolean()) throw new WorkCancelledException();
            if (at >= end) return -1;
            int got = file.read(ByteBuffer.wrap(bytes, from, (int) Math.min(count, end - at)), at);
            at += Math.max(0, got);
            return got;
        }
    }
}
