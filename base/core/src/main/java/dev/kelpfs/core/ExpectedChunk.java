package dev.kelpfs.core;

/**
 * What a reader knows about a file from its own metadata, such as a filer's chunk list. Records written by SeaweedFS
 * have no checksum for the flags that mark their data as gzip or as a chunk manifest. A Kelp volume server therefore
 * overrides a flag that contradicts both components. SeaweedFS servers ignore them.
 *
 * <p>Source: docs/protocol/volume-server.md, Expected content.
 *
 * @param bytes the uncompressed length, or less if the reader uses only the start of the file; -1 if nothing is known
 * @param gzipped whether the file was uploaded as gzip
 */
public record ExpectedChunk(long bytes, boolean gzipped) {
    /** Leaves the record's flags as they are. */
    public static final ExpectedChunk UNKNOWN = new ExpectedChunk(-1, false);

    /** The name of the query parameter. */
    public static final String PARAMETER = "kelp-expect";

    private static final String GZIP = "-gzip";

    /** Parses the parameter's value. Anything invalid is {@link #UNKNOWN}. */
    public static ExpectedChunk parse(String value) {
        if (value.isEmpty()) return UNKNOWN;
        boolean gzipped = value.endsWith(GZIP);
        try {
            long bytes = Long.parseLong(value, 0, value.length() - (gzipped ? GZIP.length() : 0), 10);
            return bytes < 0 ? UNKNOWN : new ExpectedChunk(bytes, gzipped);
        } catch (NumberFormatException e) {
            return UNKNOWN;
        }
    }

    /** Returns a URL path, with or without a query, with the parameter added unless nothing is known. */
    public String addTo(String target) {
        if (bytes < 0) return target;
        return target + (target.indexOf('?') < 0 ? '?' : '&') + PARAMETER + '=' + bytes + (gzipped ? GZIP : "");
    }

    /**
     * Returns whether a record's data is gzip. Neither component decides alone: a SeaweedFS server may compress a file
     * without its writer's knowledge, and a copy of a chunk may be stored uncompressed.
     *
     * @param flag the record's flag
     * @param storedBytes the length of the record's data
     */
    public boolean isGzip(boolean flag, long storedBytes) {
        boolean lengthAgrees = gzipped == (storedBytes != bytes);
        return (bytes >= 0 && lengthAgrees) ? gzipped : flag;
    }

    /**
     * Returns whether a record's data is a chunk manifest.
     *
     * @param flag the record's flag
     * @param storedBytes the length of the record's data
     */
    public boolean isManifest(boolean flag, long storedBytes) {
        return flag && !gzipped && storedBytes != bytes;
    }
}
