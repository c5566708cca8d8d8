package dev.kelpfs.filesystem.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.object.Retention.Mode;
import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * A bucket's default retention, applied to new versions that are uploaded without an explicit retention. Exactly one of
 * days and years is nonzero.
 */
public record DefaultRetention(Mode mode, int days, int years) {
    private static final String MODE = "Lock-Default-Mode";
    private static final String DAYS = "Lock-Default-Days";
    private static final String YEARS = "Lock-Default-Years";

    /** Returns a bucket's default retention, if any. */
    public static Optional<DefaultRetention> of(Entry bucket) {
        return Mode.of(text(bucket, MODE))
                .map(mode -> new DefaultRetention(mode, number(bucket, DAYS), number(bucket, YEARS)))
                .filter(each -> each.days > 0 || each.years > 0);
    }

    private static int number(Entry bucket, String name) {
        String text = text(bucket, name);
        return text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : 0;
    }

    private static String text(Entry bucket, String name) {
        return bucket.getExtendedOrDefault(name, ByteString.EMPTY).toStringUtf8();
    }

    /** Replaces a bucket's default retention. */
    public static void put(Entry.Builder bucket, Optional<DefaultRetention> retention) {
        List.of(MODE, DAYS, YEARS).forEach(bucket::removeExtended);
        if (retention.isEmpty()) return;
        bucket.putExtended(MODE, ByteString.copyFromUtf8(retention.get().mode.name()));
        if (retention.get().days > 0)
            bucket.putExtended(DAYS, ByteString.copyFromUtf8(Integer.toString(retention.get().days)));
        if (retention.get().years > 0)
            bucket.putExtended(YEARS, ByteString.copyFromUtf8(Integer.toString(retention.get().years)));
    }

    /** Applies this retention to a new version, unless its upload specified one. */
    public Entry protect(Entry version, Instant created) {
        ObjectLock lock = ObjectLock.of(version);
        if (lock.retention().isPresent()) return version;
        Instant until =
                created.atOffset(ZoneOffset.UTC).plusDays(days).plusYears(years).toInstant();
        return new ObjectLock(Optional.of(new Retention(mode, until)), lock.hold()).putInto(version);
    }
}
