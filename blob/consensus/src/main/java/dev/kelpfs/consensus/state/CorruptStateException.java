package dev.kelpfs.consensus.state;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a state file is corrupt in a way that a crash cannot explain. Nothing was modified. */
public final class CorruptStateException extends IOException {
    private static final long serialVersionUID = 1L;

    public CorruptStateException(Path file, long offset, String reason) {
        super(file + " is corrupt at offset " + offset + ": " + reason
                + "; the master will not start, because it could allocate duplicate ids. Restore the directory and run"
                + " weed master.recover, or move the directory away; a new cluster will then adopt the volumes and allocate ids well above the"
                + " existing ones");
    }
}
