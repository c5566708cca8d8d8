package dev.kelpfs.storage.files;

import dev.kelpfs.storage.needle.RecordVersion;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a volume info file ({@code .vif}).
 *
 * @param tierObject the object that holds the data file; null unless the volume is tiered
 * @param version the record version, which overrides the superblock's; 0 if unspecified
 * @param replication overrides the superblock's placement if not empty
 * @param offsetBytes width of an index offset, 4 or 5; 0 if unspecified
 * @param datFileBytes length of the data file when it was erasure-coded
 * @param expireAtEpochSeconds the expiry time; 0 for never
 * @param coding the erasure coding settings; null if the volume was never encoded
 */
public record VolumeInfo(
        @Nullable TierObject tierObject,
        int version,
        String replication,
        int offsetBytes,
        long datFileBytes,
        long expireAtEpochSeconds,
        boolean readOnly,
        boolean readOnlyCanDelete,
        @Nullable CodingInfo coding) {
    /** Width of an index offset in this build, in bytes. */
    static final int OFFSET_BYTES = 4;

    public static final VolumeInfo NONE = new VolumeInfo(null, 0, "", 0, 0, 0, false, false, null);

    /** Returns the info for a new volume. */
    public static VolumeInfo fresh(RecordVersion version, long expireAtEpochSeconds) {
        return new VolumeInfo(null, version.number(), "", OFFSET_BYTES, 0, expireAtEpochSeconds, false, false, null);
    }

    public VolumeInfo withReadOnly(boolean readOnly, boolean canDelete, long expireAtEpochSeconds) {
        return new VolumeInfo(
                tierObject,
                version,
                replication,
                offsetBytes,
                datFileBytes,
                expireAtEpochSeconds,
                readOnly,
                readOnly && canDelete,
                coding);
    }

    /** Returns a copy with a replica placement that overrides the superblock's. */
    public VolumeInfo withReplication(String digits) {
        return new VolumeInfo(
                tierObject,
                version,
                digits,
                offsetBytes,
                datFileBytes,
                expireAtEpochSeconds,
                readOnly,
                readOnlyCanDelete,
                coding);
    }

    /** Returns a copy that records the erasure coding of a data file of the given length. */
    public VolumeInfo withCoding(CodingInfo newCoding, int recordVersion, long datBytes, long expireAtEpochSeconds) {
        return new VolumeInfo(
                tierObject,
                recordVersion,
                replication,
                offsetBytes,
                datBytes,
                expireAtEpochSeconds,
                readOnly,
                readOnlyCanDelete,
                newCoding);
    }

    /** Returns a copy for a volume whose data is in the given object, or on the local disk if that is null. */
    public VolumeInfo withTierObject(@Nullable TierObject object) {
        return new VolumeInfo(
                object,
                version,
                replication,
                offsetBytes,
                datFileBytes,
                expireAtEpochSeconds,
                readOnly,
                readOnlyCanDelete,
                coding);
    }

    /** Returns whether the volume has been encoded into shards. */
    public boolean erasureCoded() {
        return coding != null;
    }

    /** Returns the last encoder run that the volume was the source or the result of, or 0 if there is none. */
    public long encodeEpochNanos() {
        return coding == null ? 0 : coding.encodeEpochNanos();
    }

    /**
     * Returns whether a regular replica with this info has replaced the shards of an encoder run: it has been part of a
     * later run, or has become writable after this one.
     */
    public boolean supersedes(long run) {
        return run != 0 && (encodeEpochNanos() > run || (encodeEpochNanos() == run && !readOnly));
    }
}
