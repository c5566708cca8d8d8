package dev.kelpfs.filer.rpc;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.time.Duration;
import java.time.Instant;

/**
 * A file's access time. As with Linux {@code relatime}, it is persisted only if the stored access time is no later than
 * the file's last change or is at least a day old, so a frequently read file costs one update per day. Immutable.
 *
 * <p>Source: docs/protocol/filer.md, Single entries.
 */
record AccessTime(Instant time) {
    private static final Duration INTERVAL = Duration.ofDays(1);

    /**
     * Creates an access time.
     *
     * @param nanos the client-reported time since the epoch; 0 and future times mean now
     */
    static AccessTime of(long nanos, Instant now) {
        Instant reported = Instant.ofEpochSecond(0, nanos);
        return new AccessTime(nanos <= 0 || reported.isAfter(now) ? now : reported);
    }

    long nanos() {
        return EpochNanos.of(time);
    }

    /** Returns the entry with this access time, or the unchanged entry if the stored time is recent enough. */
    Entry applyTo(Entry entry) {
        FuseAttributes attributes = entry.getAttributes();
        Instant last = Instant.ofEpochSecond(attributes.getAtime(), attributes.getAtimeNs());
        boolean isBeforeChange = !last.isAfter(Instant.ofEpochSecond(attributes.getMtime(), attributes.getMtimeNs()))
                || !last.isAfter(Instant.ofEpochSecond(attributes.getCtime(), attributes.getCtimeNs()));
        if (!time.isAfter(last)
                || (!isBeforeChange && Duration.between(last, time).compareTo(INTERVAL) < 0)) return entry;
        return entry.toBuilder()
                .setAttributes(
                        attributes.toBuilder().setAtime(time.getEpochSecond()).setAtimeNs(time.getNano()))
                .build();
    }
}
