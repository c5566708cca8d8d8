package dev.kelpfs.storage.files;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * The keys of deleted files whose records and index rows were removed by vacuuming. Without them, a replica comparison
 * cannot tell a deleted file from one that was never stored. Immutable.
 *
 * <p>Source: docs/protocol/disk-format.md, Tombstones.
 */
public final class Tombstones {
    /** File name suffix. */
    public static final String SUFFIX = ".tombstones";

    /** Maximum number of keys. A volume with more tombstones than this keeps no tombstone file. */
    public static final int MAX_KEYS = 4_000_000;

    /** The tombstones of a volume that has never been vacuumed. */
    public static final Tombstones NONE = new Tombstones(new long[0], 0);

    private static final int MAGIC = 0x4b54_4d31;
    private static final int HEADER_BYTES = 32;
    private static final int FINGERPRINT_BYTES = 4096;
    private static final int BUFFER_BYTES = 1 << 20;

    private final long[] keys;
    private final long vacuumEpochNanos;

    private Tombstones(long[] sortedKeys, long vacuumEpochNanos) {
        this.keys = sortedKeys;
        this.vacuumEpochNanos = vacuumEpochNanos;
    }

    /**
     * Returns whether the key was deleted before the last vacuum. A key that is also in the index has been rewritten
     * since.
     */
    public boolean contains(long keyBits) {
        return Arrays.binarySearch(keys, keyBits) >= 0;
    }

    /** Calls the consumer with each key. */
    public void forEach(LongConsumer consumer) {
        for (long key : keys) consumer.accept(key);
    }

    /**
     * Returns the start time of the last vacuum, in nanoseconds since the epoch. The tombstones do not apply to files
     * stored later.
     */
    public long vacuumEpochNanos() {
        return vacuumEpochNanos;
    }

    /**
     * Reads a volume's tombstones.
     *
     * @param dat the volume's data file
     * @param revision the volume's compaction revision
     * @return empty if no tombstone file matches the data file, for example because other software vacuumed the volume
     */
    public static Optional<Tombstones> read(Disk disk, VolumeFiles files, DiskFile dat, int revision)
            throws IOException {
        if (revision == 0) return Optional.of(NONE);
        try (DiskFile file = disk.open(files.tombstones(), Open.READ)) {
            long size = file.size();
            if (size > HEADER_BYTES + (long) Long.BYTES * MAX_KEYS + Integer.BYTES) return Optional.empty();
            ByteBuffer content = ByteBuffer.allocate((int) size);
            RecordReader.readFully(file, files.tombstones(), content, 0, 0);
            Optional<Tombstones> found = parse(content.flip(), revision);
            if (found.isEmpty()) return found;
            long datBytes = content.getLong(8);
            boolean matches = datBytes <= dat.size() && fingerprint(dat, files.dat(), datBytes) == content.getInt(16);
            return matches ? found : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses a tombstone file.
     *
     * @param revision the volume's compaction revision
     * @return empty if the content is corrupt or belongs to another revision
     */
    public static Optional<Tombstones> parse(ByteBuffer content, int revision) {
        int keyBytes = content.remaining() - HEADER_BYTES - Integer.BYTES;
        if (keyBytes < 0 || keyBytes % Long.BYTES != 0) return Optional.empty();
        ByteBuffer bytes = content.slice();
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(0, HEADER_BYTES + keyBytes));
        if (bytes.getInt(0) != MAGIC
                || bytes.getInt(4) != revision
                || bytes.getInt(HEADER_BYTES + keyBytes) != (int) crc.getValue()) {
            return Optional.empty();
        }
        long[] keys = new long[keyBytes / Long.BYTES];
        bytes.slice(HEADER_BYTES, keyBytes).asLongBuffer().get(keys);
        return Optional.of(new Tombstones(keys, bytes.getLong(20)));
    }

    /**
     * Atomically and durably replaces the tombstones of a volume that was just vacuumed.
     *
     * @param sortedKeys distinct keys in ascending signed order
     * @param revision the compaction revision after the vacuum
     * @param datBytes length of the data file at the end of the vacuum
     */
    public static void write(
            Disk disk, VolumeFiles files, long[] sortedKeys, int revision, long datBytes, long vacuumEpochNanos)
            throws IOException {
        Path staged = files.stagedTombstones();
        disk.delete(staged);
        try (DiskFile dat = disk.open(files.dat(), Open.READ);
                DiskFile file = disk.open(staged, Open.CREATE_NEW)) {
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            buffer.putInt(MAGIC)
                    .putInt(revision)
                    .putLong(datBytes)
                    .putInt(fingerprint(dat, files.dat(), datBytes))
                    .putLong(vacuumEpochNanos)
                    .putInt(0);
            CRC32C crc = new CRC32C();
            long written = 0;
            for (long key : sortedKeys) {
                if (buffer.remaining() < Long.BYTES) written += flush(buffer, crc, file, written);
                buffer.putLong(key);
            }
            written += flush(buffer, crc, file, written);
            file.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, (int) crc.getValue()), written);
            file.sync();
        }
        disk.rename(staged, files.tombstones());
        disk.syncDirectory(files.dataDirectory());
    }

    private static int flush(ByteBuffer buffer, CRC32C crc, DiskFile file, long at) throws IOException {
        buffer.flip();
        int bytes = buffer.remaining();
        crc.update(buffer.duplicate());
        file.write(buffer, at);
        buffer.clear();
        return bytes;
    }

    /**
     * Returns a fingerprint of the data file: the checksum of the last bytes written by the vacuum, which later appends
     * do not change.
     */
    private static int fingerprint(DiskFile dat, Path path, long datBytes) throws IOException {
        ByteBuffer end = ByteBuffer.allocate((int) Math.min(FINGERPRINT_BYTES, datBytes));
        RecordReader.readFully(dat, path, end, datBytes - end.capacity(), datBytes - end.capacity());
        CRC32C crc = new CRC32C();
        crc.update(end.flip());
        return (int) crc.getValue();
    }
}
