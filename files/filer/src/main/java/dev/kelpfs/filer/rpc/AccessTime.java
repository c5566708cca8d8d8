package dev.kelpfs.filer.rpc;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.time.Duration;
import java.time.Instant;

/**
 * The time at which a file was read. It is stored only if the stored one is not later than the last change of the file, or is a day old,
 * as Linux does with {@code relatime}. So a file that is read all the time costs one change a day. Pure.
 *
 * <p>Source: docs/protocol/filer.md, Single entries.
 */
record AccessTime(Instant time) {
    private static final Duration INTERVAL = Duration.ofDays(1);

    /** @param nanos since 1970, as a client says; 0 and times that are still to come mean now */
    static AccessTime of(long nanos, Instant now) {
        Instant said = Instant.ofEpochSecond(0, nanos);
        return new AccessTime(nanos <= 0 || said.isAfter(now) ? now : said);
    }

    long nanos() {
        return EpochNanos.of(time);
    }

    /** The entry with this time, or the same entry if the stored time is good enough. */
    Entry in(Entry entry) {
        FuseAttributes known = entry.getAttributes();
        Instant last = Instant.ofEpochSecond(known.getAtime(), known.getAtimeNs());
        boolean isBeforeChange = !last.isAfter(Instant.ofEpochSecond(known.getMtime(), known.getMtimeNs()))
                || !last.isAfter(Instant.ofEpochSecond(known.getCtime(), known.getCtimeNs()));
        if (!time.isAfter(last) || (!isBeforeChange && Duration.between(last, time).compareTo(INTERVAL) < 0)) return entry;
        return entry.toBuilder()
                .setAttributes(known.toBuilder().setAtime(time.getEpochSecond()).setAtimeNs(time.getNano())).build();
    }
}
