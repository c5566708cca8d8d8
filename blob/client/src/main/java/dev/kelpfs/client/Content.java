package dev.kelpfs.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** The content to store. */
sealed interface Content {
    /** Content of known length that can be reread from any offset, by multiple threads. */
    non-sealed interface Repeatable extends Content {
        long bytes();

        /** Opens a stream starting at an offset. The caller must close it. */
        InputStream open(long offset) throws IOException;
    }

    /** Content that can be read only once, to its end. */
    record Once(InputStream in) implements Content {}

    /** In-memory content. */
    record InMemory(byte[] array) implements Repeatable {
        @Override
        public long bytes() {
            return array.length;
        }

        @Override
        public InputStream open(long offset) {
            int from = (int) Objects.checkFromToIndex(offset, array.length, array.length);
            return new ByteArrayInputStream(array, from, array.length - from);
        }
    }
}
