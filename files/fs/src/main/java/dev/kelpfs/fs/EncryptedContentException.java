package dev.kelpfs.fs;

import dev.kelpfs.entry.EntryPath;
import java.io.IOException;

/** Thrown on access to content that is encrypted with a customer's key (SSE-C), which only S3 requests can supply. */
public final class EncryptedContentException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The message without the path. */
    public static final String REASON = "encrypted with a customer's key (SSE-C) and only readable through S3";

    /** Creates the exception for a file. */
    public EncryptedContentException(EntryPath path) {
        super(path + " is " + REASON);
    }
}
