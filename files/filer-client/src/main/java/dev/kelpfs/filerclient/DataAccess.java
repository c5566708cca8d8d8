package dev.kelpfs.filerclient;

/** How a client accesses file data. */
public enum DataAccess {
    /** Uses the cluster-internal addresses of volume servers and masters. */
    DIRECT,
    /** Uses the volume servers' public addresses. Volume locations are looked up on the masters. */
    PUBLIC_URLS,
    /** Proxies all data through the first filer, for clients that cannot reach any other server. */
    THROUGH_FILER;

    /**
     * Parses the name used in flags and settings.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    public static DataAccess parse(String text) {
        return switch (text) {
            case "direct" -> DIRECT;
            case "publicUrl" -> PUBLIC_URLS;
            case "filerProxy" -> THROUGH_FILER;
            default -> throw new IllegalArgumentException("must be direct, publicUrl or filerProxy, got " + text);
        };
    }
}
