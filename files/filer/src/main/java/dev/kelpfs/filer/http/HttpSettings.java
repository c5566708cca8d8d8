package dev.kelpfs.filer.http;

import dev.kelpfs.filesystem.data.FileWriter;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * The settings of a filer's HTTP interface.
 *
 * @param chunkBytes largest chunk of an uploaded file, unless the request says otherwise
 * @param inlineBelowBytes smaller uploads are stored in their entry, not at volume servers; 0 for none
 * @param encryptsData whether chunks are encrypted, with keys that are stored only in the entries
 * @param owner owner of files created over HTTP
 * @param listing settings of directory listings
 * @param deletesRecursively whether directories are deleted recursively by default
 * @param allowedOrigins allowed CORS origins, such as {@code http://a.example}; {@code *} or an empty list for all
 * @param readOnlyPort a second, read-only port; 0 for any free one, empty for none
 * @param resumable settings of resumable uploads
 * @param transfers limits of uploads and downloads
 */
public record HttpSettings(
        int chunkBytes, int inlineBelowBytes, boolean encryptsData, Owner owner, Listing listing, boolean deletesRecursively,
        List<String> allowedOrigins, OptionalInt readOnlyPort, Resumable resumable, Transfers transfers) {
    /** The defaults of {@code weed filer}; files belong to root. */
    public static final HttpSettings DEFAULT = new HttpSettings(
            4 << 20, 0, false, new Owner(0, 0), new Listing(100_000, true, true, true), false, List.of(), OptionalInt.empty(),
            new Resumable("/.tus", 5120L << 20, Duration.ofDays(1)), Transfers.UNLIMITED);

    /** User id and group id. */
    public record Owner(int uid, int gid) {}

    /**
     * Settings of directory listings.
     *
     * @param limit default number of entries in one response
     * @param enabled whether directories can be listed
     * @param exposesMetadata whether clients can read the entries of files and directories
     * @param deletesDirectories whether the page has a button to delete directories
     */
    public record Listing(long limit, boolean enabled, boolean exposesMetadata, boolean deletesDirectories) {
        public Listing {
            if (limit < 1) throw new IllegalArgumentException("dirListLimit must be at least 1, got " + limit);
        }
    }

    /**
     * Settings of resumable uploads, by the TUS protocol.
     *
     * @param path base path of uploads, such as {@code /.tus}; empty to disable them
     * @param maxBytes largest upload
     * @param life time without new data after which an upload is deleted
     */
    public record Resumable(String path, long maxBytes, Duration life) {
        public static final Resumable NONE = new Resumable("", 1, Duration.ofDays(1));

        public Resumable {
            boolean works = path.isEmpty() || (path.startsWith("/") && path.length() > 1 && !path.endsWith("/"));
            if (!works) throw new IllegalArgumentException("tusBasePath must be empty or a path such as /.tus, got \"" + path + "\"");
            if (maxBytes < 1) throw new IllegalArgumentException("tusMaxSizeMB must be at least 1, got " + maxBytes + " bytes");
            if (life.toSeconds() < 1) throw new IllegalArgumentException("tusSessionExpiry must be at least 1s, got " + life);
        }
    }

    /**
     * Limits of uploads and downloads; 0 is no limit.
     *
     * @param uploadBytes while uploads in flight have more bytes, new ones wait
     * @param uploads number of uploads in flight; further ones wait
     * @param downloadBytesPerSecond largest speed of one download
     */
    public record Transfers(long uploadBytes, int uploads, long downloadBytesPerSecond) {
        public static final Transfers UNLIMITED = new Transfers(0, 0, 0);
    }

    public HttpSettings {
        allowedOrigins = List.copyOf(allowedOrigins);
        if (chunkBytes < 1) throw new IllegalArgumentException("maxMB must be at least 1, got " + chunkBytes + " bytes");
    }

    /** The settings that hold for files whoever writes them. */
    public FileWriter.Settings files() {
        return new FileWriter.Settings(chunkBytes, inlineBelowBytes, encryptsData);
    }

    /** A copy with chunks of another size. */
    public HttpSettings withChunksOf(int bytes) {
        return new HttpSettings(
                bytes, inlineBelowBytes, encryptsData, owner, listing, deletesRecursively, allowedOrigins, readOnlyPort, resumable,
                transfers);
    }

    /** A copy with other limits. */
    public HttpSettings withTransfers(Transfers changed) {
        return new HttpSettings(
                chunkBytes, inlineBelowBytes, encryptsData, owner, listing, deletesRecursively, allowedOrigins, readOnlyPort, resumable,
                changed);
    }
}
