package dev.kelpfs.core;

/** Kelp's protocol and release versions. */
public final class KelpVersion {
    /** The SeaweedFS version that Kelp is compatible with. Reported to clients and dashboards. */
    public static final String PROTOCOL = "4.44";

    /** Maximum volume size in this build: index entries store 4-byte offsets in 8-byte units. */
    public static final String SIZE_LIMIT = "30GB";

    /** The Kelp release version. */
    public static final String RELEASE = "0.1.0";

    private static final String MARKER = " kelp-";

    private KelpVersion() {}

    /** Returns the {@code Version} field of status responses, such as {@code 30GB 4.44 kelp-0.1.0}. */
    public static String full() {
        return SIZE_LIMIT + " " + PROTOCOL + MARKER + RELEASE;
    }

    /** Returns whether a server that reports this version runs Kelp rather than SeaweedFS. */
    public static boolean isKelp(String version) {
        return version.contains(MARKER);
    }
}
