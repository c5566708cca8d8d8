package dev.kelpfs.storage.ec;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.ec.StripeLayout.BlockSizes;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;

/**
 * A volume's encoding parameters, from its volume info file. Old files may lack them, in which case defaults apply.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shards.
 *
 * @param version the record version
 * @param datBytes length of the data file at encoding time; 0 if unknown
 * @param encodeEpochNanos identifies the encoder run; 0 if unknown
 * @param expireAtEpochSeconds when the volume expires; 0 for never
 * @param replication the replication of the volume that was encoded; empty if unknown
 */
public record EcParameters(
        ShardRatio ratio,
        RecordVersion version,
        long datBytes,
        long encodeEpochNanos,
        long expireAtEpochSeconds,
        String replication) {
    private static final EcParameters UNKNOWN = new EcParameters(ShardRatio.DEFAULT, RecordVersion.V3, 0, 0, 0, "");

    /** Reads the first info file that exists and is not empty. */
    static EcParameters read(Disk disk, Collection<Path> files) throws IOException {
        for (Path file : files) {
            VolumeInfo info = VolumeInfoFile.read(disk, file).orElse(VolumeInfo.NONE);
            if (info != VolumeInfo.NONE) return of(info, file);
        }
        return UNKNOWN;
    }

    private static EcParameters of(VolumeInfo info, Path file) throws IOException {
        int version = info.version() == 0 ? RecordVersion.V3.number() : info.version();
        RecordVersion records = RecordVersion.of(version)
                .orElseThrow(() -> new IOException(file + " specifies unknown record version " + version));
        CodingInfo coding = info.coding();
        ShardRatio ratio = coding != null && ShardRatio.isValid(coding.dataShards(), coding.parityShards())
                ? new ShardRatio(coding.dataShards(), coding.parityShards())
                : ShardRatio.DEFAULT;
        return new EcParameters(
                ratio,
                records,
                info.datFileBytes(),
                coding == null ? 0 : coding.encodeEpochNanos(),
                info.expireAtEpochSeconds(),
                info.replication());
    }

    boolean isExpired(long nowEpochSeconds) {
        return expireAtEpochSeconds != 0 && nowEpochSeconds > expireAtEpochSeconds;
    }

    /** Returns the layout of the data file across the shards. */
    StripeLayout layout(long shardBytes, BlockSizes blocks) {
        return datBytes > 0
                ? StripeLayout.ofDataFile(ratio.data(), datBytes, blocks)
                : StripeLayout.ofShards(ratio.data(), shardBytes, blocks);
    }
}
