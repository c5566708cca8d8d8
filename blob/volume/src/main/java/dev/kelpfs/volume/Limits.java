package dev.kelpfs.volume;

import java.time.Duration;

/**
 * Resource limits for a volume server.
 *
 * @param fileBytes maximum upload size
 * @param concurrentUploadBytes total {@code Content-Length} of in-flight uploads above which new uploads wait; 0 for no
 *     limit
 * @param concurrentDownloadBytes total size of in-flight downloads above which new downloads wait; 0 for no limit
 * @param uploadWait how long an upload waits for {@code concurrentUploadBytes} before it is rejected with 429
 * @param downloadWait like {@code uploadWait}, for downloads; a read that times out waiting for image memory is
 *     rejected with 503
 * @param idle idle timeout for connections
 * @param bodyMemoryBytes memory for the bodies of all in-flight uploads; when it is exhausted, uploads wait and then
 *     get 503
 * @param imageMemoryBytes heap for all images being transformed or sent
 * @param manifestMemoryBytes heap for the manifests of all chunked files being sent; when it is exhausted, reads get
 *     503
 * @param vacuumBytesPerSecond read rate limit per vacuum; 0 for no limit
 * @param scrubBytesPerSecond read rate limit per scrub; 0 for no limit
 * @param backgroundScrubBytesPerSecond read rate of the periodic background scrub; 0 disables it
 */
public record Limits(
        long fileBytes,
        long concurrentUploadBytes,
        long concurrentDownloadBytes,
        Duration uploadWait,
        Duration downloadWait,
        Duration idle,
        long bodyMemoryBytes,
        long imageMemoryBytes,
        long manifestMemoryBytes,
        long vacuumBytesPerSecond,
        long scrubBytesPerSecond,
        long backgroundScrubBytesPerSecond) {
    private static final long MIB = 1 << 20;
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    /** Images may use a quarter of the heap, and manifests an eighth. */
    private static final int IMAGE_HEAP_FRACTION = 4;

    private static final int MANIFEST_HEAP_FRACTION = 8;

    public static final Limits DEFAULT = new Limits(
            256 * MIB,
            0,
            0,
            Duration.ofSeconds(60),
            Duration.ofSeconds(60),
            Duration.ofSeconds(30),
            256 * MIB,
            HEAP_BYTES / IMAGE_HEAP_FRACTION,
            HEAP_BYTES / MANIFEST_HEAP_FRACTION,
            0,
            0,
            5 * MIB);

    /**
     * Upper bound on the file size limit: a record's body length, which includes the metadata, is stored as a signed
     * 32-bit integer.
     */
    private static final long MAX_FILE_BYTES = Integer.MAX_VALUE - MIB;

    public Limits {
        if (fileBytes < 1 || fileBytes > MAX_FILE_BYTES) {
            throw new IllegalArgumentException(
                    "file size limit must be between 1 and " + MAX_FILE_BYTES + " bytes, got " + fileBytes);
        }
        if (concurrentUploadBytes < 0 || concurrentDownloadBytes < 0) {
            throw new IllegalArgumentException("concurrent transfer limits must not be negative");
        }
        if (!uploadWait.isPositive() || !downloadWait.isPositive() || !idle.isPositive()) {
            throw new IllegalArgumentException("wait and idle timeouts must be positive");
        }
        if (vacuumBytesPerSecond < 0 || scrubBytesPerSecond < 0 || backgroundScrubBytesPerSecond < 0) {
            throw new IllegalArgumentException("vacuum and scrub rate limits must not be negative");
        }
        if (bodyMemoryBytes < MIB) {
            throw new IllegalArgumentException("body memory must be at least 1 MiB, got " + bodyMemoryBytes);
        }
        if (manifestMemoryBytes < 1) {
            throw new IllegalArgumentException("manifest memory must be at least 1 byte, got " + manifestMemoryBytes);
        }
        if (imageMemoryBytes < MIB) {
            throw new IllegalArgumentException("image memory must be at least 1 MiB, got " + imageMemoryBytes);
        }
    }

    public Limits withFileBytes(long value) {
        return new Limits(
                value,
                concurrentUploadBytes,
                concurrentDownloadBytes,
                uploadWait,
                downloadWait,
                idle,
                bodyMemoryBytes,
                imageMemoryBytes,
                manifestMemoryBytes,
                vacuumBytesPerSecond,
                scrubBytesPerSecond,
                backgroundScrubBytesPerSecond);
    }
}
