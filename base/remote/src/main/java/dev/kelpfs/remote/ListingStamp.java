package dev.kelpfs.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;

/**
 * Records in a mounted directory's entry when it was last listed in the remote storage, in decimal seconds since the
 * epoch. 0 marks a directory of a lazy mount that has never been listed. Stateless.
 *
 * <p>Source: docs/cloud-drive.md, Loading metadata on demand.
 */
public final class ListingStamp {
    private static final String ATTRIBUTE = "remote.listing.synced_at";
    private static final long UNKNOWN = -1;

    private ListingStamp() {}

    /** Returns whether a directory's entries have yet to be loaded. It has no local entries until then. */
    public static boolean isPending(Entry directory) {
        return seconds(directory) == 0;
    }

    /** Returns whether a directory belongs to a mount that the filer has listed or must list. */
    public static boolean isPresent(Entry directory) {
        return directory.containsExtended(ATTRIBUTE);
    }

    /** Returns whether a directory's listing is older than a TTL. A TTL of 0 never expires. */
    public static boolean isExpired(Entry directory, int ttlSeconds, long nowSeconds) {
        return ttlSeconds > 0 && nowSeconds - seconds(directory) >= ttlSeconds;
    }

    /** Returns the directory marked as never listed. */
    public static Entry pending(Entry directory) {
        return listed(directory, 0);
    }

    /** Returns the directory marked as listed at a time. */
    public static Entry listed(Entry directory, long epochSeconds) {
        return directory.toBuilder()
                .putExtended(ATTRIBUTE, ByteString.copyFromUtf8(Long.toString(epochSeconds)))
                .build();
    }

    private static long seconds(Entry directory) {
        String text =
                directory.getExtendedOrDefault(ATTRIBUTE, ByteString.EMPTY).toStringUtf8();
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : UNKNOWN;
    }
}
