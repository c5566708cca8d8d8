package dev.kelpfs.storage.files;

/**
 * A volume's erasure coding settings, as recorded in its volume info file.
 *
 * @param encodeEpochNanos the encoding time, which identifies the encoder run; 0 in old files
 */
public record CodingInfo(int dataShards, int parityShards, long encodeEpochNanos) {}
