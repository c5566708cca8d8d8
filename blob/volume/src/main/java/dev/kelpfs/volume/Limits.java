package dev.kelpfs.volume;

import java.time.Duration;

/**
 * Resource limits of one volume server.
 *
 * @param fileBytes largest upload
 * @param concurrentUploadBytes total {@code Content-Length} of running uploads above which new ones wait; 0 for no
 *     limit
 * @param concurrentDownloadBytes total bytes of running downloads above which new ones wait; 0 for no limit
 * @param uploadWait how long an upload waits for that limit before it is refused with 429
 * @param downloadWait the same for downloads; a read that waits for image memory is refused with 503
 * @param idle a connection without traffic for this long is closed
 * @param bodyMemoryBytes memory for the bodies of all running uploads; above it uploads wait, then get 503
 * @param pictureMemoryBytes heap for all images that are being transformed or sent
 * @param manifestMemoryBytes heap for the manifests of all chunked files that are being sent; above it reads get 503
 * @param vacuumBytesPerSecond read rate of one vacuum; 0 for no limit
 * @param scrubBytesPerSecond read rate of a scrub; 0 for no limit
 * @param backgroundScrubBytesPerSecond rate at which all volumes are read from time to time; 0 to leave it out
 */
public record Limits(
        long fileBytes, long concurrentUploadBytes, long concurrentDownloadBytes, Duration uploadWait, Duration downloadWait,
        Duration idle, long bodyMemoryBytes, long pictureMemoryBytes, long manifestMemoryBytes, long vacuumBytesPerSecond,
        long scrubBytesPerSecond, long backgroundScrubBytesPerSecond) {
    private static final long MIB = 1 << 20;
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    /** Images may use 1/4 of the heap, and manifests the fraction below. */
    private static final int IMAGE_HEAP_FRACTION = 4;
    private static final int MANIFEST_HEAP_FRACTION = 8;

    public static final Limits DEFAULT = new Limits(
            256 * MIB, 0, 0, Duration.ofSeconds(60), Duration.ofSeconds(60), Duration.ofSeconds(30), 256 * MIB,
            HEAP_BYTES / IMAGE_HEAP_FRACTION, HEAP_BYTES / MANIFEST_HEAP_FRACTION, 0, 0, 5 * MIB);

    /** The length of a record's body, which includes the metadata, is a signed 32-bit number on disk. */
    private static final long MAX_FILE_BYTES = Integer.MAX_VALUE - MIB;

    public Limits {
        if (fileBytes < 1 || fileBytes > MAX_FILE_BYTES) {
            throw new IllegalArgumentException("file size limit must be between 1 and " + MAX_FILE_BYTES + " bytes, got " + fileBytes);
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
        if (pictureMemoryBytes < MIB) {
            throw new IllegalArgumentException("image memory must be at least 1 MiB, got " + pictureMemoryBytes);
        }
    }

    public Limits withFileBytes(long value) {
        return new Limits(
                value, concurrentUploadBytes, concurrentDownloadBytes, uploadWait, downloadWait, idle, bodyMemoryBytes,
                pictureMemoryBytes, manifestMemoryBytes, vacuumBytesPerSecond, scrubBytesPerSecond, backgroundScrubBytesPerSecond);
    }
}
