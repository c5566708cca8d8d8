package dev.kelpfs.storage.files;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * The first 8 bytes of a data file: version u8, replica placement u8, TTL (count u8, unit u8), compaction revision u16,
 * extra length u16. In versions 2 and 3, the extra bytes follow and are skipped; Kelp never writes any.
 *
 * <p>Source: docs/protocol/disk-format.md, Superblock.
 */
public record Superblock(RecordVersion version, ReplicaPlacement placement, Ttl ttl, int revision, int extraBytes) {
    public static final int BYTES = 8;

    private static final int MAX_U16 = 0xffff;

    public Superblock {
        if (revision < 0 || revision > MAX_U16)
            throw new IllegalArgumentException("revision must fit in 16 bits, got " + revision);
        if (extraBytes < 0 || extraBytes > MAX_U16)
            throw new IllegalArgumentException("extra length must fit in 16 bits, got " + extraBytes);
    }

    /** Returns the superblock for a new volume. */
    public static Superblock fresh(ReplicaPlacement placement, Ttl ttl) {
        return new Superblock(RecordVersion.CURRENT, placement, ttl, 0, 0);
    }

    /**
     * Reads a data file's superblock.
     *
     * @throws VolumeRejectedException if the file is too short or the version is unknown
     */
    public static Superblock read(DiskFile dat, Path file) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(BYTES);
        if (!dat.fill(head, 0)) {
            throw new VolumeRejectedException(file + " is too short for a superblock (" + dat.size()
                    + " bytes); delete it if the volume was never used, otherwise restore it from a copy");
        }
        return decode(head, file);
    }

    /**
     * Decodes a superblock.
     *
     * @throws VolumeRejectedException if the version is unknown
     */
    public static Superblock decode(ByteBuffer in, Path file) throws VolumeRejectedException {
        int number = in.get(0) & 0xff;
        RecordVersion version = RecordVersion.of(number)
                .orElseThrow(() -> new VolumeRejectedException(file + ": invalid superblock version " + number
                        + ", expected 1, 2 or 3; restore the file from a copy"));
        return new Superblock(
                version,
                ReplicaPlacement.fromByte(in.get(1)),
                Ttl.fromBytes(in.get(2), in.get(3)),
                in.getShort(4) & MAX_U16,
                in.getShort(6) & MAX_U16);
    }

    /** Returns the superblock for the volume's files after the next vacuum. */
    public static Superblock vacuumed(RecordVersion version, ReplicaPlacement placement, Ttl ttl, int revisionBefore) {
        return new Superblock(version, placement, ttl, revisionBefore + 1 & MAX_U16, 0);
    }

    /** Durably updates the placement byte of an open data file. The rest of the file may be written concurrently. */
    public static void replacePlacement(DiskFile dat, ReplicaPlacement placement) throws IOException {
        dat.write(ByteBuffer.wrap(new byte[] {(byte) placement.toByte()}), 1);
        dat.sync();
    }

    public ByteBuffer encode() {
        return ByteBuffer.allocate(BYTES)
                .put((byte) version.number())
                .put((byte) placement.toByte())
                .put((byte) ttl.count())
                .put((byte) ttl.unitCode())
                .putShort((short) revision)
                .putShort((short) 0)
                .flip();
    }

    /** Returns the offset of the first record. */
    public long firstRecordAt() {
        return firstRecordAt(version);
    }

    /**
     * Returns the offset of the first record for the given record version, which may differ from the superblock's
     * version.
     */
    public long firstRecordAt(RecordVersion recordVersion) {
        return recordVersion == RecordVersion.V1 ? BYTES : BYTES + (long) extraBytes;
    }
}
