package dev.kelpfs.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Rejects symlinks that point outside the directory being copied. Otherwise anyone with write access to the directory
 * could link to a file readable only by this process's user and read its content from the copy.
 */
public final class EscapingSymlinks {
    private EscapingSymlinks() {}

    /**
     * Checks that {@code file} is not a symlink that points outside {@code directory}.
     *
     * @throws IOException if the check fails; the message explains how to include the file
     */
    public static void reject(Path file, Path directory) throws IOException {
        if (!Files.isSymbolicLink(file) || file.toRealPath().startsWith(directory.toRealPath())) return;
        throw new IOException(
                "symlink points outside " + directory + "; to include it, pass " + file.toRealPath() + " explicitly");
    }
}
