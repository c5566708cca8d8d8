package dev.kelpfs.core.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads text files. Supplied by the caller, because this module does no file I/O. */
@FunctionalInterface
public interface TextFileReader {
    /**
     * Reads a file.
     *
     * @return the entire content decoded as UTF-8, or empty if the file does not exist
     * @throws IOException if the file exists but cannot be read
     */
    Optional<String> read(Path file) throws IOException;
}
