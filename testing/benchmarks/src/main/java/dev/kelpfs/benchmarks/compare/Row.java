package dev.kelpfs.benchmarks.compare;

import java.util.List;

/**
 * One workload of the comparison.
 *
 * @param name the name for {@code -only}
 * @param bytes the size of an object, or of a part
 * @param objects the number of distinct keys
 */
record Row(String name, String title, Setup setup, Operation operation, int bytes, int objects, int connections) {
    static final int PARTS = 8;
    static final int PAGE_KEYS = 1000;

    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;

    static final List<Row> ALL = List.of(
            new Row("put", "PUT 32 MiB", Setup.ONE_NODE, Operation.PUT, 32 * MIB, 12, 4),
            new Row("multipart", "multipart, 8 × 8 MiB", Setup.ONE_NODE, Operation.MULTIPART, 8 * MIB, 8, 4),
            new Row("get", "GET 32 MiB", Setup.ONE_NODE, Operation.GET, 32 * MIB, 12, 4),
            new Row("put-256k", "PUT 256 KiB", Setup.ONE_NODE, Operation.PUT, 256 * KIB, 400, 16),
            new Row("put-4k", "PUT 4 KiB", Setup.ONE_NODE, Operation.PUT, 4 * KIB, 2000, 32),
            new Row("get-4k", "GET 4 KiB", Setup.ONE_NODE, Operation.GET, 4 * KIB, 2000, 32),
            new Row("list", "list 1,000 keys", Setup.ONE_NODE, Operation.LIST, 4 * KIB, 2000, 4),
            new Row("get-tls", "GET 32 MiB, TLS", Setup.TLS, Operation.GET, 32 * MIB, 12, 4),
            new Row("put-relaxed", "PUT 4 KiB, relaxed", Setup.RELAXED, Operation.PUT, 4 * KIB, 2000, 32),
            new Row("put-cluster", "PUT 32 MiB, three nodes", Setup.THREE_NODES, Operation.PUT, 32 * MIB, 12, 4));

    /** How the servers are started. Rows with the same setup share their servers. */
    enum Setup {
        ONE_NODE,
        TLS,
        /** Kelp syncs once a second. The others have no such choice. */
        RELAXED,
        /** Two replicas; for MinIO, two data shards and one parity shard. */
        THREE_NODES
    }

    enum Operation {
        PUT,
        MULTIPART,
        GET,
        LIST
    }

    /** Returns the bytes that one operation transfers, or 0 if the row is reported in operations. */
    long transferredBytes() {
        return bytes <= 4 * KIB ? 0 : operation == Operation.MULTIPART ? (long) PARTS * bytes : bytes;
    }
}
