package dev.kelpfs.filesystem.data;

import java.io.IOException;

/**
 * Thrown when a filer in the group can no longer participate because its metadata is stale and may contain deleted
 * files.
 */
public final class PeerRejectedException extends IOException {
    private static final long serialVersionUID = 1;

    /**
     * Creates the exception.
     *
     * @param reason for example "it was offline too long"; the remedy is appended
     */
    public PeerRejectedException(String reason) {
        super(reason + (reason.endsWith(REMEDY) ? "" : REMEDY));
    }

    private static final String REMEDY =
            ", so its metadata may still contain deleted files. Move its store aside and restart it to"
                    + " resync all metadata";
}
