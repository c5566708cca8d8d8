package dev.kelpfs.core.config;

import java.nio.file.Path;

/** Parses local paths given in flags and settings. */
public final class LocalPath {
    private LocalPath() {}

    /**
     * Returns the path with a leading {@code ~} expanded to the user's home directory. Shells expand a tilde only at
     * the start of an argument, so paths in {@code -flag=~/dir} or in configuration files arrive unexpanded.
     */
    public static Path of(String text) {
        boolean isInHome = text.equals("~") || text.startsWith("~/");
        return isInHome ? Path.of(System.getProperty("user.home", "."), text.substring(1)) : Path.of(text);
    }
}
