package dev.kelpfs.volume.location;

import java.util.Locale;

/** How to handle reads of volumes hosted on other servers. */
public enum ReadMode {
    /** Responds with 404. */
    LOCAL,
    /** Fetches the file from a server that has it. */
    PROXY,
    /** Redirects the client to a server that has it. */
    REDIRECT;

    /**
     * Parses the value of {@code -readMode}.
     *
     * @throws IllegalArgumentException if it is not local, proxy or redirect
     */
    public static ReadMode parse(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "local" -> LOCAL;
            case "proxy" -> PROXY;
            case "redirect" -> REDIRECT;
            default -> throw new IllegalArgumentException("expected local, proxy or redirect, got \"" + text + "\"");
        };
    }
}
