package dev.kelpfs.storage.ec;

import java.io.IOException;
import java.nio.file.Path;

/** Copies an erasure-coded volume's files from another server. */
@FunctionalInterface
public interface EcFileSource {
    /**
     * Copies a file durably.
     *
     * @param suffix the file extension, such as {@code .ec07} or {@code .ecx}
     * @param target must not exist; deleted on failure
     * @return false if the source has no such file
     * @throws IOException if the copy fails or arrives corrupt
     */
    boolean copy(String suffix, Path target) throws IOException;
}
