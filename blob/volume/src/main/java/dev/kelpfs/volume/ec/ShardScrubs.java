package dev.kelpfs.volume.ec;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ShardBits;
import dev.kelpfs.wire.volume.EcShardInfo;
import dev.kelpfs.wire.volume.ScrubEcVolumeResponse;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Scrubs erasure-coded volumes at the requested depth. Shards that fail checksum verification are repaired, and are
 * reported as broken only if the repair fails. Thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Scrub.
 */
final class ShardScrubs {
    private final ErasureCodedVolumes ecVolumes;
    private final BiConsumer<VolumeId, List<Long>> scrubbed;

    ShardScrubs(ErasureCodedVolumes ecVolumes, BiConsumer<VolumeId, List<Long>> scrubbed) {
        this.scrubbed = scrubbed;
        this.ecVolumes = ecVolumes;
    }

    /** Returns whether the mode is supported. */
    static boolean supports(VolumeScrubMode mode) {
        return switch (mode) {
            case INDEX, LOCAL, CHECKSUM, FULL -> true;
            case UNKNOWN, UNRECOGNIZED -> false;
        };
    }

    /**
     * Scrubs one volume and adds the results to the response.
     *
     * @throws IOException if the index cannot be read or the scrub was cancelled
     */
    void run(EcVolume volume, VolumeScrubMode mode, BooleanSupplier cancelled, ScrubEcVolumeResponse.Builder response)
            throws IOException {
        boolean broken = false;
        List<Long> corruptKeys = List.of();
        if (mode == VolumeScrubMode.FULL) {
            EcScrub.Result files = EcScrub.run(volume, ecVolumes.stored(volume), cancelled);
            response.setTotalFiles(response.getTotalFiles() + files.files());
            add(response, volume, files.details());
            broken = files.broken() > 0;
            corruptKeys = files.corruptKeys();
        } else {
            response.setTotalFiles(response.getTotalFiles() + volume.files() - volume.deletedFiles());
        }
        if (mode == VolumeScrubMode.INDEX || mode == VolumeScrubMode.LOCAL) {
            List<String> problems = EcScrub.index(volume);
            add(response, volume, problems);
            broken |= !problems.isEmpty();
        }
        if (mode == VolumeScrubMode.CHECKSUM || mode == VolumeScrubMode.LOCAL) {
            ShardHealing.Result shards = ecVolumes.heal(volume, cancelled);
            add(response, volume, shards.details());
            for (int number : ShardBits.numbers(shards.brokenBits())) {
                response.addBrokenShardInfos(EcShardInfo.newBuilder()
                        .setShardId(number)
                        .setSize(volume.layout().shardBytes())
                        .setCollection(volume.name().collection().text())
                        .setVolumeId(volume.id().bits()));
            }
            broken |= shards.brokenBits() != 0;
            if (shards.brokenBits() != 0)
                corruptKeys =
                        EcScrub.run(volume, ecVolumes.stored(volume), cancelled).corruptKeys();
        }
        scrubbed.accept(volume.id(), corruptKeys);
        if (broken) response.addBrokenVolumeIds(volume.id().bits());
    }

    private static void add(ScrubEcVolumeResponse.Builder response, EcVolume volume, List<String> details) {
        details.forEach(detail -> response.addDetails("volume " + volume.id() + ": " + detail));
    }
}
