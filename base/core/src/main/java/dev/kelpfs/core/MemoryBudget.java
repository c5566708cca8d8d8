package dev.kelpfs.core;

/**
 * The shares into which a process divides its memory. The launcher derives the size of the heap, of direct memory and
 * of the metadata store's native memory from one limit. Work that finds its share exhausted waits, proceeds in smaller
 * pieces or is rejected. The shares of the heap add up to more than the heap, because no workload fills all of them.
 *
 * <p>Source: docs/memory.md, Shares.
 */
public enum MemoryBudget {
    /** Chunks that are being uploaded or downloaded. */
    CHUNKS(Region.HEAP, 8, 4096),
    /** The data of writes that were overdue and have been repeated elsewhere. */
    ABANDONED_WRITES(Region.HEAP, 4, 1024),
    /** Inbound gRPC messages. */
    RPC_MESSAGES(Region.HEAP, 4),
    /** The state of HTTP connections and their requests, without bodies. */
    CONNECTIONS(Region.HEAP, 2),
    /** Images that are being transformed or sent. */
    IMAGES(Region.HEAP, 4),
    /** The manifests of chunked files that are being sent. */
    MANIFESTS(Region.HEAP, 8),
    /** Files that are being decompressed for clients. */
    DECOMPRESSION(Region.HEAP, 3),
    /** The bodies of requests to the table catalog, and the metadata that it is reading or writing. */
    CATALOG_BODIES(Region.HEAP, 16),
    /** The row groups and deleted rows of the table that is being compacted. */
    COMPACTION(Region.HEAP, 8),
    /** Cached entries. */
    ENTRY_CACHE(Region.HEAP, 16, 1024),
    /** Streamed request bodies that wait for their handlers. */
    REQUEST_WINDOWS(Region.DIRECT, 8),
    /** Streamed response bodies that wait for their clients. */
    RESPONSE_WINDOWS(Region.DIRECT, 8),
    /** Small request bodies that are collected on event loops. */
    COLLECTED_BODIES(Region.DIRECT, 16),
    /** The bodies of uploads to volume servers. */
    UPLOAD_BODIES(Region.DIRECT, 2),
    /** The block cache of the embedded metadata store. */
    STORE_CACHE(Region.STORE, 2, 4096),
    /** The write buffers of the embedded metadata store. Larger ones would prolong recovery after a crash. */
    STORE_WRITE_BUFFERS(Region.STORE, 2, 64);

    private static final int MEBIBYTE_SHIFT = 20;

    private enum Region {
        HEAP,
        DIRECT,
        STORE;

        /** Without the launcher, as in an embedded server, the JVM allows as much direct memory as heap. */
        long bytes() {
            long heap = Runtime.getRuntime().maxMemory();
            return switch (this) {
                case HEAP -> heap;
                case DIRECT -> Long.getLong("kelp.memory.direct", heap >> MEBIBYTE_SHIFT) << MEBIBYTE_SHIFT;
                case STORE -> Long.getLong("kelp.memory.store", 128) << MEBIBYTE_SHIFT;
            };
        }
    }

    private final Region region;
    private final int divisor;
    private final long maxBytes;

    MemoryBudget(Region region, int divisor) {
        this(region, divisor, Integer.MAX_VALUE);
    }

    MemoryBudget(Region region, int divisor, int maxMebibytes) {
        this.region = region;
        this.divisor = divisor;
        this.maxBytes = (long) maxMebibytes << MEBIBYTE_SHIFT;
    }

    /** Returns the size of this share in this process. */
    public long bytes() {
        return Math.min(region.bytes() / divisor, maxBytes);
    }
}
