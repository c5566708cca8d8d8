package dev.kelpfs.storage.volume;

import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads any range of a record's data, and returns only bytes that have been verified. Valid until its {@link
 * FoundNeedle} is closed. Methods may block unless noted. Not thread-safe until {@link #isVerified}.
 *
 * <p>A record has a single checksum for all its data. The first read therefore scans the whole record and computes a
 * CRC-32C for each block of {@value #BLOCK_BYTES} bytes. These are used and cached only if the record's checksum matches
 * in the same pass. Every read then checks the blocks that it touches, which also detects corruption that occurs later.
 */
public final class VerifiedData {
    /** The unit of verification. Blocks start at multiples of this size within the data; the last may be shorter. */
    public static final int BLOCK_BYTES = 16 << 10;

    /** Bytes scanned per {@link #verifyNext} call, so that a large record does not monopolize a disk thread. */
    private static final int STEP_BYTES = 2 << 20;

    private static final int SCRATCH_BYTES = 4 * BLOCK_BYTES;

    private final FoundNeedle needle;
    private final NeedleMetadata metadata;
    private final BlockChecksumCache cache;
    private final BlockChecksumCache.Key key;
    private final CRC32C recordChecksum = new CRC32C();
    private int @Nullable [] checksums;
    private long scannedBytes;
    private boolean verified;

    VerifiedData(FoundNeedle needle, NeedleMetadata metadata, BlockChecksumCache cache) {
        this.needle = needle;
        this.metadata = metadata;
        this.cache = cache;
        this.key = new BlockChecksumCache.Key(needle.location(), metadata.dataBytes(), metadata.checksum());
        this.checksums = cache.get(key);
        this.verified = checksums != null;
    }

    /** Returns the record's metadata. */
    public NeedleMetadata metadata() {
        return metadata;
    }

    /** Returns whether the block checksums are known, so that {@link #read} touches only the requested blocks. */
    public boolean isVerified() {
        return verified;
    }

    /**
     * Scans the next part of the record. Repeat until {@link #isVerified}.
     *
     * @param scratch a buffer whose capacity is a multiple of {@link #BLOCK_BYTES}; its content is overwritten
     * @return whether the record is now verified
     * @throws CorruptRecordException if the record fails its checksum
     */
    public boolean verifyNext(ByteBuffer scratch) throws IOException {
        if (verified) return true;
        long total = metadata.dataBytes();
        if (checksums == null) checksums = new int[(int) Math.ceilDiv(total, BLOCK_BYTES)];
        long stop = Math.min(total, scannedBytes + STEP_BYTES);
        while (scannedBytes < stop) {
            int bytes = (int) Math.min(scratch.capacity(), total - scannedBytes);
            needle.readData(scratch.clear().limit(bytes), scannedBytes);
            for (int at = 0; at < bytes; at += BLOCK_BYTES)
                checksums[block(scannedBytes + at)] = NeedleChecksum.of(scratch, at, Math.min(BLOCK_BYTES, bytes - at));
            recordChecksum.update(scratch.flip());
            scannedBytes += bytes;
        }
        if (scannedBytes < total) return false;
        int computed = (int) recordChecksum.getValue();
        if (!NeedleChecksum.matches(metadata.checksum(), computed)) {
            throw needle.corruption("checksum of key " + metadata.key() + " is " + metadata.etag() + ", expected "
                    + NeedleChecksum.etag(computed));
        }
        cache.put(key, checksums);
        verified = true;
        return true;
    }

    /** Returns the start of the block that contains a data offset. */
    public static long blockStart(long offset) {
        return offset - offset % BLOCK_BYTES;
    }

    /** Rounds the exclusive end of a range up to the end of its block. */
    public long blockEnd(long end) {
        return Math.min(metadata.dataBytes(), blockStart(end + BLOCK_BYTES - 1));
    }

    /**
     * Fills the buffer with the data at an offset. Whole blocks are read directly into it; other ranges are copied. On
     * failure, the position is unchanged, the content is undefined, and the next reader scans the whole record again.
     *
     * @throws CorruptRecordException if the record or one of the blocks fails its checksum
     */
    public void read(ByteBuffer target, long from) throws IOException {
        int bytes = target.remaining();
        Objects.checkFromIndexSize(from, bytes, metadata.dataBytes());
        if (!verified) {
            ByteBuffer scratch = ByteBuffer.allocate(SCRATCH_BYTES);
            while (!verified) verifyNext(scratch);
        }
        long start = blockStart(from);
        int span = Math.toIntExact(blockEnd(from + bytes) - start);
        if (span == bytes) {
            readBlocks(target.slice(), start);
            target.position(target.limit());
        } else {
            ByteBuffer blocks = ByteBuffer.allocate(span);
            readBlocks(blocks, start);
            target.put(blocks.slice((int) (from - start), bytes));
        }
    }

    /**
     * Reads whole blocks without blocking.
     *
     * @param blocks a direct buffer at position 0, which is filled to its limit
     * @return false if the caller must use {@link #read}: the record is not verified, or the blocks are not in memory,
     *     unreadable or corrupt
     */
    public boolean readBlocksNow(ByteBuffer blocks, long start) {
        try {
            return verified && needle.readDataNow(blocks, start) && matches(blocks.flip(), start);
        } catch (IOException e) {
            // The blocking read reports the failure, counts it against the device and drops the cached checksums.
            return false;
        }
    }

    private void readBlocks(ByteBuffer blocks, long start) throws IOException {
        try {
            needle.readData(blocks, start);
            if (!matches(blocks.flip(), start)) {
                throw needle.corruption("data of key " + metadata.key() + " fails its block checksums between bytes "
                        + start + " and " + (start + blocks.limit()));
            }
        } catch (IOException e) {
            cache.remove(key);
            throw e;
        }
    }

    /**
     * Returns whether the remaining bytes of a buffer are this record's data, for example when they come from another
     * replica. Requires {@link #isVerified}.
     *
     * @param blocks whole blocks; the position is not changed
     * @param start the data offset of the first block
     */
    public boolean matches(ByteBuffer blocks, long start) {
        if (!verified || checksums == null) throw new IllegalStateException("record has not been verified");
        for (int at = 0; at < blocks.remaining(); at += BLOCK_BYTES) {
            int found =
                    NeedleChecksum.of(blocks, blocks.position() + at, Math.min(BLOCK_BYTES, blocks.remaining() - at));
            if (found != checksums[block(start + at)]) return false;
        }
        return true;
    }

    private static int block(long offset) {
        return (int) (offset / BLOCK_BYTES);
    }
}
