package dev.kelpfs.filer.http;

import dev.kelpfs.filesystem.data.FileWriter;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * Settings for a filer's HTTP interface.
 *
 * @param chunkBytes the maximum chunk size for uploads, unless the request overrides it
 * @param inlineBelowBytes uploads smaller than this are stored inline in their entry instead of on volume servers; 0
 *     disables inlining
 * @param encryptsData whether chunks are encrypted, with keys stored only in the entries
 * @param owner the owner of files created over HTTP
 * @param listing directory listing settings
 * @param deletesRecursively whether directory deletes are recursive by default
 * @param allowedOrigins allowed CORS origins, such as {@code http://a.example}; {@code *} or an empty list allows all
 * @param readOnlyPort an additional read-only port; 0 for any free port, empty for none
 * @param resumable resumable upload settings
 * @param transfers upload and download limits
 */
public record HttpSettings(
        int chunkBytes,
        int inlineBelowBytes,
        boolean encryptsData,
        Owner owner,
        Listing listing,
        boolean deletesRecursively,
        List<String> allowedOrigins,
        OptionalInt readOnlyPort,
        Resumable resumable,
        Transfers transfers) {
    /** The defaults of {@code weed filer}. Files are owned by root. */
    public static final HttpSettings DEFAULT = new HttpSettings(
            4 << 20,
            0,
            false,
            new Owner(0, 0),
            new Listing(100_000, true, true, true),
            false,
            List.of(),
            OptionalInt.empty(),
            new Resumable("/.tus", 5120L << 20, Duration.ofDays(1)),
            Transfers.UNLIMITED);

    /** User id and group id. */
    public record Owner(int uid, int gid) {}

    /**
     * Directory listing settings.
     *
     * @param limit the default number of entries per response
     * @param enabled whether directories can be listed
     * @param exposesMetadata whether clients can read file and directory entries
     * @param deletesDirectories whether the page shows a delete button for directories
     */
    public record Listing(long limit, boolean enabled, boolean exposesMetadata, boolean deletesDirectories) {
        public Listing {
            if (limit < 1) throw new IllegalArgumentException("dirListLimit must be at least 1, got " + limit);
        }
    }

    /**
     * Settings for resumable uploads using the TUS protocol.
     *
     * @param path the base path for uploads, such as {@code /.tus}; empty to disable them
     * @param maxBytes the maximum upload size
     * @param idleTimeout how long an upload may go without new data before it is deleted
     */
    public record Resumable(String path, long maxBytes, Duration idleTimeout) {
        public static final Resumable NONE = new Resumable("", 1, Duration.ofDays(1));

        public Resumable {
            boolean isValid = path.isEmpty() || (path.startsWith("/") && path.length() > 1 && !path.endsWith("/"));
            if (!isValid)
                throw new IllegalArgumentException(
                        "tusBasePath must be empty or a path such as /.tus, got \"" + path + "\"");
            if (maxBytes < 1)
                throw new IllegalArgumentException("tusMaxSizeMB must be at least 1, got " + maxBytes + " bytes");
            if (idleTimeout.toSeconds() < 1)
                throw new IllegalArgumentException("tusSessionExpiry must be at least 1s, got " + idleTimeout);
        }
    }

    /**
     * Upload and download limits; 0 means unlimited.
     *
     * @param uploadBytes in-flight upload bytes above which new uploads wait
     * @param uploads the maximum number of concurrent uploads; additional ones wait
     * @param downloadBytesPerSecond the maximum rate of a single download
     */
    public record Transfers(long uploadBytes, int uploads, long downloadBytesPerSecond) {
        public static final Transfers UNLIMITED = new Transfers(0, 0, 0);
    }

    public HttpSettings {
        allowedOrigins = List.copyOf(allowedOrigins);
        if (chunkBytes < 1)
            throw new IllegalArgumentException("maxMB must be at least 1, got " + chunkBytes + " bytes");
    }

    /** Returns the settings that apply to all file writes, regardless of the protocol. */
    public FileWriter.Settings files() {
        return new FileWriter.Settings(chunkBytes, inlineBelowBytes, encryptsData);
    }

    /** Returns a copy with a different chunk size. */
    public HttpSettings withChunksOf(int bytes) {
        return new HttpSettings(
                bytes,
                inlineBelowBytes,
                encryptsData,
                owner,
                listing,
                deletesRecursively,
                allowedOrigins,
                readOnlyPort,
                resumable,
                transfers);
    }

    /** Returns a copy with different transfer limits. */
    public HttpSettings withTransfers(Transfers value) {
        return new HttpSettings(
                chunkBytes,
                inlineBelowBytes,
                encryptsData,
                owner,
                listing,
                deletesRecursively,
                allowedOrigins,
                readOnlyPort,
                resumable,
                value);
    }
}
