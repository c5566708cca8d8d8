package dev.kelpfs.filesystem.data;

import java.io.IOException;

/** Another filer of the group no longer takes part with the names that it has: it may have files that were deleted meanwhile. */
public final class PeerRejectedException extends IOException {
    private static final long serialVersionUID = 1;

    /** @param reason such as "it was away for too long"; what to do is added */
    public PeerRejectedException(String reason) {
        super(reason + (reason.endsWith(REMEDY) ? "" : REMEDY));
    }

    private static final String REMEDY =
            ", so its metadata may still contain deleted files. Move its store aside and restart it to" + " resync all metadata";
}
