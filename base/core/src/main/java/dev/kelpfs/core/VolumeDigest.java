package dev.kelpfs.core;

import java.util.Collection;
import java.util.OptionalLong;

/**
 * A digest of a volume's content. Replicas with the same live files have the same digest, regardless of write order and
 * vacuum history. It is maintained incrementally, so reading it is cheap.
 *
 * <p>There are two hashes. {@code hash} covers each file's key and record body length; both are in the index, so it is
 * always known. {@code dataHash} covers the key and the data checksum; it is known once the server has read the
 * checksums of all files. The probability of an accidental collision is 1 in 2^64. The hashes do not protect against
 * adversarially chosen keys.
 *
 * @param files number of live files
 * @param hash XOR of {@link #ofFile} over all live files, using body lengths
 * @param dataHash like {@code hash}, but using checksums instead of lengths; empty if unknown
 */
public record VolumeDigest(long files, long hash, OptionalLong dataHash) {
    /**
     * Number of hash buckets (groups) into which files are partitioned by key. Each group has its own data hash, so
     * diverged replicas only need to compare the files in groups whose hashes differ.
     */
    public static final int GROUPS = 64;

    private static final long FIRST_FACTOR = 0xff51afd7ed558ccdL;
    private static final long SECOND_FACTOR = 0xc4ceb9fe1a85ec53L;
    private static final int SHIFT = 33;

    /**
     * Returns one file's contribution to a hash: {@code mix(mix(key) + number)}, where {@code mix} is the MurmurHash3
     * finalizer.
     *
     * @param number the body length for {@code hash}, or the data checksum for {@code dataHash}
     */
    public static long ofFile(long keyBits, int number) {
        return mix(mix(keyBits) + number);
    }

    /** Returns the index of the group that a key belongs to. */
    public static int group(long keyBits) {
        return (int) mix(keyBits) & GROUPS - 1;
    }

    /**
     * Returns whether replicas with these digests hold the same files. The data hashes decide if all are known, because
     * records with the same data may differ in length. Otherwise the lengths must match too.
     */
    public static boolean areEqual(Collection<VolumeDigest> replicas) {
        boolean knowsData = replicas.stream().allMatch(replica -> replica.dataHash.isPresent());
        return replicas.stream()
                                .map(replica -> new VolumeDigest(
                                        replica.files, knowsData ? 0 : replica.hash, OptionalLong.empty()))
                                .distinct()
                                .count()
                        <= 1
                && replicas.stream()
                                .map(VolumeDigest::dataHash)
                                .filter(OptionalLong::isPresent)
                                .distinct()
                                .count()
                        <= 1;
    }

    private static long mix(long bits) {
        long mixed = (bits ^ bits >>> SHIFT) * FIRST_FACTOR;
        mixed = (mixed ^ mixed >>> SHIFT) * SECOND_FACTOR;
        return mixed ^ mixed >>> SHIFT;
    }

    /** Returns the file count and the hash in hex, for display. */
    @Override
    public String toString() {
        return files + " files, digest " + String.format("%016x", hash);
    }
}
