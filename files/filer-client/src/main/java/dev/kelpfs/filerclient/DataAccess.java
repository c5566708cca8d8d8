package dev.kelpfs.filerclient;

/** How a client reaches the data of files. */
public enum DataAccess {
    /** At the addresses that volume servers and masters have in the cluster. */
    DIRECT,
    /** At the public addresses of the volume servers. Masters are asked where volumes are. */
    PUBLIC_URLS,
    /** Through the first filer, for clients that reach nothing else. All data passes it. */
    THROUGH_FILER;

    /** Parses the name that flags and settings use. @throws IllegalArgumentException if there is no such way */
    public static DataAccess parse(String text) {
        return switch (text) {
            case "direct" -> DIRECT;
            case "publicUrl" -> PUBLIC_URLS;
            case "filerProxy" -> THROUGH_FILER;
            default -> throw new IllegalArgumentException("must be direct, publicUrl or filerProxy, got " + text);
        };
    }
}
