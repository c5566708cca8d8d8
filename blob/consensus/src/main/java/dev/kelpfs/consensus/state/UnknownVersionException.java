package dev.kelpfs.consensus.state;

import java.io.IOException;

/** Thrown when state was written by a newer release in an unsupported version. Nothing was modified. */
public final class UnknownVersionException extends IOException {
    private static final long serialVersionUID = 1L;

    private UnknownVersionException(String what, int version) {
        super("the master's " + what + " has version " + Integer.toUnsignedString(version)
                + ", but this release supports versions 1 to " + MasterState.VERSION
                + "; run the release that wrote it, or a newer one");
    }

    static void check(String what, int version) throws UnknownVersionException {
        if (version < 1 || version > MasterState.VERSION) throw new UnknownVersionException(what, version);
    }
}
