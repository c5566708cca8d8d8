package dev.kelpfs.storage.files;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown when a volume info file cannot be parsed. */
public final class CorruptVolumeInfoException extends IOException {
    private static final long serialVersionUID = 1L;

    CorruptVolumeInfoException(Path path, String problem, @Nullable Throwable cause) {
        super(
                "cannot parse " + path + ": " + problem
                        + "; restore it from a copy, or delete it to have it regenerated",
                cause);
    }
}
