package dev.kelpfs.cli.tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Links that lead out of a directory that is copied. Whoever may write there could make one to a file that only the user of this process
 * may read, and would find its content in the copy.
 */
public final class OutwardLinks {
    private OutwardLinks() {}

    /** @throws IOException if this is one; the message says what to do */
    public static void refuse(Path file, Path directory) throws IOException {
        if (!Files.isSymbolicLink(file) || file.toRealPath().startsWith(directory.toRealPath())) return;
        throw new IOException("symlink points outside " + directory + "; to include it, pass " + file.toRealPath() + " explicitly");
    }
}
