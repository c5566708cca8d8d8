package dev.kelpfs.filesystem;

import java.io.IOException;
import java.io.InputStream;

/** Opens byte ranges of one object's content. */
@FunctionalInterface
public interface RangeSource {
    InputStream open(long from, long count) throws IOException;
}
