package dev.kelpfs.shell.cluster;

/** Server types that take part in pings. */
enum ServerKind {
    MASTER("master", "master"),
    VOLUME_SERVER("volume server", "volumeServer"),
    FILER("filer", "filer");

    private final String words;
    private final String wireName;

    ServerKind(String words, String wireName) {
        this.words = words;
        this.wireName = wireName;
    }

    /** Returns the display name. */
    String words() {
        return words;
    }

    /** Returns the name used for the target type in a ping request. */
    String wireName() {
        return wireName;
    }
}
