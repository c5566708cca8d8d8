package dev.kelpfs.shell.cluster;

/** Server types that take part in pings. */
enum ServerKind {
    MASTER("master", "master"),
    VOLUME_SERVER("volume server", "volumeServer"),
    FILER("filer", "filer");

    private final String displayName;
    private final String wireName;

    ServerKind(String displayName, String wireName) {
        this.displayName = displayName;
        this.wireName = wireName;
    }

    /** Returns the display name. */
    String displayName() {
        return displayName;
    }

    /** Returns the name used for the target type in a ping request. */
    String wireName() {
        return wireName;
    }
}
