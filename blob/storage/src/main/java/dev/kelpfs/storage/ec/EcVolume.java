package dev.kelpfs.storage.ec;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.ec.StripeLayout.BlockSizes;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * An erasure-coded volume on this server: a subset of its shards on any of the disks, the complete index, and the known
 * deletions. Thread-safe; methods named {@code ...Now} never wait for disk I/O.
 */
public final class EcVolume {
    private final VolumeName name;
    private final EcParameters parameters;
    private final StripeLayout layout;
    private final ShardIndex index;
    private final DeletionJournal journal;
    private final LiveCounter live;
    private volatile boolean superseded;
    private final Object identity = new Object();
    private final AtomicReferenceArray<@Nullable ShardFile> shards = new AtomicReferenceArray<>(ShardRatio.MAX_SHARDS);

    EcVolume(
            VolumeName name,
            EcParameters parameters,
            long shardBytes,
            BlockSizes blocks,
            ShardIndex index,
            DeletionJournal journal) {
        this.name = name;
        this.parameters = parameters;
        this.layout = parameters.layout(shardBytes, blocks);
        this.index = index;
        this.journal = journal;
        this.live = new LiveCounter(index, journal, parameters.version());
    }

    public VolumeId id() {
        return name.id();
    }

    public VolumeName name() {
        return name;
    }

    public EcParameters parameters() {
        return parameters;
    }

    public StripeLayout layout() {
        return layout;
    }

    /** Returns a bit mask of the mounted shards. */
    public int shardBits() {
        int bits = 0;
        for (int number = 0; number < shards.length(); number++) {
            if (shards.get(number) != null) bits |= 1 << number;
        }
        return bits;
    }

    /**
     * Looks up a key; may block.
     *
     * @return the data file offset and body length, packed as in {@link IndexEntry}; the length is negative for a
     *     deleted file
     */
    public long find(long keyBits) throws IOException {
        return asDeleted(keyBits, index.find(keyBits));
    }

    /** Like {@link #find}, but returns {@link #WOULD_BLOCK} instead of blocking. */
    public long findNow(long keyBits) throws IOException {
        long entry = index.findNow(keyBits);
        return entry == ShardIndex.WOULD_BLOCK ? WOULD_BLOCK : asDeleted(keyBits, entry);
    }

    /** Returned by {@link #findNow} if it would have to wait for the disk; never a valid entry. */
    public static final long WOULD_BLOCK = ShardIndex.WOULD_BLOCK;

    private long asDeleted(long keyBits, long entry) {
        return IndexEntry.isLive(entry) && journal.contains(keyBits) ? IndexEntry.deleted(entry) : entry;
    }

    /** Returns whether a key is known to be deleted; may block. */
    public boolean isDeleted(long keyBits) throws IOException {
        if (journal.contains(keyBits)) return true;
        long entry = index.find(keyBits);
        return entry != IndexEntry.ABSENT && !IndexEntry.isLive(entry);
    }

    /** Records deletions durably; unknown keys are allowed. May block. */
    public void delete(long... keys) throws IOException {
        journal.add(keys);
    }

    /** Returns the keys deleted since encoding, as known to this server. */
    public long[] deletedKeys() {
        return journal.keys();
    }

    /**
     * The files that are not deleted.
     *
     * @param bytes the total length of their records
     */
    public record Live(long files, long bytes) {}

    /** Counts the files that are not deleted; may block. */
    public Live live() throws IOException {
        return live.count();
    }

    /** Returns a hash of the known deletions, for comparison with other servers. */
    public long deletionsDigest() {
        return journal.digest();
    }

    /** Records whether the volume was decoded or encoded again while this server was down, so that these shards are stale. */
    public void setSuperseded(boolean isSuperseded) {
        superseded = isSuperseded;
    }

    /** Returns whether the shards are known to be stale, in which case they must not serve files. */
    public boolean isSuperseded() {
        return superseded;
    }

    /** Returns the number of files at encoding time. */
    public long files() {
        return index.rows();
    }

    /** Returns the number of files deleted since encoding. */
    public int deletedFiles() {
        return journal.size();
    }

    /**
     * Visits all index rows in ascending key order, including files that were deleted later; see {@link #isDeleted}.
     */
    public void forEachRow(IndexFile.Rows action) throws IOException {
        index.forEach(action);
    }

    /**
     * Fills the buffer from a local shard; may block.
     *
     * @return false if this server does not have the shard
     * @throws IOException if the shard cannot be read
     */
    public boolean readShard(int number, long offset, ByteBuffer target) throws IOException {
        ShardFile shard = acquire(number);
        if (shard == null) return false;
        try {
            int start = target.position();
            // Handing the read to a disk thread costs more than copying from the page cache.
            if (target.isDirect() && shard.readNow(target, offset)) return true;
            return DiskTask.run(shard.directory().context().diskThreads(), () -> {
                shard.read(target, offset + target.position() - start);
                return true;
            });
        } finally {
            shard.release();
        }
    }

    /**
     * Like {@link #readShard}, but never waits for the disk and also returns false if the data is not fully in memory.
     */
    public boolean readShardNow(int number, long offset, ByteBuffer target) throws IOException {
        ShardFile shard = acquire(number);
        if (shard == null) return false;
        try {
            return shard.readNow(target, offset);
        } finally {
            shard.release();
        }
    }

    @Nullable
    ShardFile acquire(int number) {
        ShardFile shard = shards.get(number);
        return shard != null && shard.acquire() ? shard : null;
    }

    /** Returns a mounted shard without incrementing its reference count. Intended for mount and unmount operations. */
    @Nullable
    ShardFile shard(int number) {
        return shards.get(number);
    }

    Object identity() {
        return identity;
    }

    DeletionJournal journal() {
        return journal;
    }

    ShardIndex index() {
        return index;
    }

    void put(ShardFile shard) {
        ShardFile before = shards.getAndSet(shard.number(), shard);
        if (before != null) before.release();
    }

    /**
     * Unmounts a shard, allowing in-flight reads to finish.
     *
     * @return the shard, if it was mounted
     */
    @Nullable
    ShardFile remove(int number) {
        ShardFile shard = shards.getAndSet(number, null);
        if (shard != null) shard.release();
        return shard;
    }

    /** Closes the volume once all its shards have been unmounted. */
    void close() throws IOException {
        index.close();
    }

    @Override
    public String toString() {
        return "erasure-coded volume " + name;
    }
}
