package dev.kelpfs.shell.identity;

import dev.kelpfs.admin.files.OutputFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads and writes user-specified files that contain policies, identities and credentials. */
public final class PrivateFile {
    private PrivateFile() {}

    public static String read(Path file) throws IOException {
        return Files.readString(file);
    }

    /** Creates or replaces a file that is readable only by its owner. */
    static void write(Path file, String text) throws IOException {
        OutputFile.write(file, true, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }
}
