package dev.kelpfs.shell;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/** A source of shell input lines. */
interface LineSource extends Closeable {
    /** Returns the next line, or empty at the end of input. */
    Optional<String> next() throws IOException;
}
