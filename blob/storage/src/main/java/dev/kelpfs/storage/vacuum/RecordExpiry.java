package dev.kelpfs.storage.vacuum;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.storage.needle.NeedleFlags;
import dev.kelpfs.storage.needle.NeedleMetadata;

/**
 * Decides whether a vacuum may drop a record as expired. Only records with both a TTL and a modification time expire,
 * and never while readers can still get them: the TTL runs from the later of the modification and append times, and the
 * longer of the record's and the volume's TTL applies. A record with its own TTL in a volume without one is therefore
 * kept until it expires (SeaweedFS drops it immediately), and a record with an old modification time is not dropped
 * early.
 *
 * <p>Source: docs/protocol/disk-format.md, TTL.
 */
record RecordExpiry(Ttl volumeTtl, long nowEpochNanos) {
    private static final long SECONDS_PER_MINUTE = 60;

    boolean isExpired(NeedleMetadata record) {
        int requiredFlags = NeedleFlags.TTL | NeedleFlags.LAST_MODIFIED;
        if ((record.flags() & requiredFlags) != requiredFlags || record.ttl().isNone()) return false;
        long minutes = Math.max(record.ttl().minutes(), volumeTtl.minutes());
        long sinceModified = nowEpochNanos / EpochNanos.PER_SECOND - record.lastModifiedEpochSeconds();
        long sinceAppended = nowEpochNanos - record.ttlStartEpochNanos(nowEpochNanos);
        return sinceModified >= minutes * SECONDS_PER_MINUTE
                && sinceAppended >= minutes * SECONDS_PER_MINUTE * EpochNanos.PER_SECOND;
    }
}
