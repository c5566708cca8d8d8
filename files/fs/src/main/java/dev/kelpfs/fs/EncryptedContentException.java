package dev.kelpfs.fs;

import dev.kelpfs.entry.EntryPath;
import java.io.IOException;

/** Thrown on access to content that an S3 gateway encrypted, because only the gateways hold its key. */
public final class EncryptedContentException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The message without the path. */
    public static final String REASON = "encrypted by the S3 gateway and only readable through S3";

    EncryptedContentException(EntryPath path) {
        super(path + " is " + REASON);
    }
}
