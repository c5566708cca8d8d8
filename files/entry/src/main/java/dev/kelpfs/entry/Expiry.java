package dev.kelpfs.entry;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;

/** Decides whether an entry has expired. Stateless. Source: docs/protocol/filer.md, TTL. */
public final class Expiry {
    /** Marks S3 gateway objects, whose TTL restarts on every modification. */
    public static final String GATEWAY_MARKER = "X-Seaweedfs-Expires-S3";
    /** Marks object versions, which are removed by lifecycle rules rather than by TTL. */
    public static final String VERSION_KEY = "Seaweed-X-Amz-Version-Id";

    private Expiry() {}

    /** Returns whether the entry has expired at the given time and must be treated as missing. */
    public static boolean isExpired(Entry entry, long nowSeconds) {
        return endSeconds(entry) <= nowSeconds;
    }

    /**
     * Returns the remaining lifetime, for stores with native expiry.
     *
     * @return the seconds until the entry expires (at least 1), or 0 if it never expires
     */
    public static int secondsLeft(Entry entry, long nowSeconds) {
        long end = endSeconds(entry);
        return end == Long.MAX_VALUE ? 0 : (int) Math.max(1, Math.min(Integer.MAX_VALUE, end - nowSeconds));
    }

    private static long endSeconds(Entry entry) {
        FuseAttributes attributes = entry.getAttributes();
        if (attributes.getTtlSec() <= 0 || entry.containsExtended(VERSION_KEY)) return Long.MAX_VALUE;
        if (!isGatewayObject(entry)) return attributes.getCrtime() + attributes.getTtlSec();
        // Clients can set the modification time to the past, which must not expire the file.
        long begin = Math.max(attributes.getMtime(), attributes.getCrtime());
        return begin + attributes.getTtlSec();
    }

    /** Returns whether the entry is an S3 gateway object, whose expiry emits a delete event. */
    public static boolean isGatewayObject(Entry entry) {
        return entry.containsExtended(GATEWAY_MARKER);
    }
}
