package dev.kelpfs.console.page;

/** The console's line icons, each a single SVG path on a grid of 24 by 24 units. */
public enum Icon {
    ALERT("M12 3 22 20H2ZM12 10v4M12 17v.1"),
    BUCKET("M4 6a8 3 0 0 0 16 0A8 3 0 0 0 4 6l2 13a6 2 0 0 0 12 0l2-13"),
    CHECK("M3 12a9 9 0 1 0 18 0 9 9 0 1 0-18 0M8 12l3 3 5-6"),
    COPY("M9 9h11v11H9ZM5 15H4V4h11v1"),
    DISK("M3 14l3-9h12l3 9v5H3ZM3 14h18M17 16.5v.1"),
    DOWNLOAD("M12 4v11M7 11l5 5 5-5M4 20h16"),
    FILE("M6 3h8l5 5v13H6ZM14 3v5h5"),
    FOLDER("M3 5h6l2 3h10v11H3Z"),
    GAUGE("M5 19a9 9 0 1 1 14 0ZM12 14l4-5"),
    HISTORY("M4 12a8 8 0 1 0 3-6L4 9M4 4v5h5M12 8v4l3 2"),
    KEY("M3 16a4.5 4.5 0 1 0 9 0 4.5 4.5 0 1 0-9 0M11 13l9-9M16 8l3 3"),
    LAYERS("M12 3l9 5-9 5-9-5ZM3 12l9 5 9-5M3 16l9 5 9-5"),
    LIST("M9 6h11M9 12h11M9 18h11M4 6v.1M4 12v.1M4 18v.1"),
    LOCKED("M5 11h14v10H5ZM8 11V7a4 4 0 0 1 8 0v4"),
    MENU("M4 6h16M4 12h16M4 18h16"),
    PLUS("M12 5v14M5 12h14"),
    PULSE("M2 12h5l3-8 4 16 3-8h5"),
    REPEAT("M4 8h15l-4-4M20 16H5l4 4"),
    SEARCH("M4 10a6 6 0 1 0 12 0 6 6 0 1 0-12 0M15 15l6 6"),
    SERVER("M3 4h18v7H3ZM3 13h18v7H3ZM7 7.5v.1M7 16.5v.1"),
    SHIELD("M12 3l8 3v6c0 4-3 7-8 9-5-2-8-5-8-9V6Z"),
    TABLE("M3 5h18v14H3ZM3 10h18M9 5v14"),
    TRASH("M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13"),
    TRAY("M3 13l3-8h12l3 8v6H3ZM3 13h5l1 3h6l1-3h5"),
    UNLOCKED("M5 11h14v10H5ZM8 11V7a4 4 0 0 1 7.5-2"),
    UPLOAD("M12 16V5M7 9l5-5 5 5M4 20h16"),
    USER("M8 8a4 4 0 1 0 8 0 4 4 0 1 0-8 0M4 21a8 6 0 0 1 16 0"),
    USERS("M5 8a4 4 0 1 0 8 0 4 4 0 1 0-8 0M2 20a7 5 0 0 1 14 0M17 5a4 4 0 0 1 0 7M19 15a5 5 0 0 1 3 5"),
    WRENCH("M4 17l7-7a5.5 5.5 0 0 1 7-7l-3 3 3 3 3-3a5.5 5.5 0 0 1-7 7l-7 7Z");

    private final String path;

    Icon(String path) {
        this.path = path;
    }

    public String path() {
        return path;
    }
}
