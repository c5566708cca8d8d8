package dev.kelpfs.storage;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.ec.EcShardReport;
import java.util.List;

/**
 * A snapshot of the store for heartbeats and status pages.
 *
 * @param volumes the volumes to report to the master, sorted by id
 * @param expired volumes past their TTL, which are no longer reported
 * @param withheld volumes that are not reported because their files are missing or their device is failing
 * @param taken ids of volumes whose files exist but are not served; the master must not reassign these ids
 * @param deleted ids of volumes deleted since the store was opened
 * @param shards EC shards, by volume and directory
 * @param maxKey the largest key across all volumes, unsigned
 */
public record StoreReport(
        List<VolumeReport> volumes,
        List<VolumeId> expired,
        List<VolumeId> withheld,
        List<VolumeId> taken,
        List<VolumeId> deleted,
        List<DirectoryReport> directories,
        List<EcShardReport> shards,
        long maxKey) {
    public StoreReport {
        volumes = List.copyOf(volumes);
        expired = List.copyOf(expired);
        withheld = List.copyOf(withheld);
        taken = List.copyOf(taken);
        deleted = List.copyOf(deleted);
        directories = List.copyOf(directories);
        shards = List.copyOf(shards);
    }
}
