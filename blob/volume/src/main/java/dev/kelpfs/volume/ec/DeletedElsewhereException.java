package dev.kelpfs.volume.ec;

import java.io.IOException;

/** Thrown when another server has recorded a deletion of the file that this server missed. */
public final class DeletedElsewhereException extends IOException {
    private static final long serialVersionUID = 1L;

    DeletedElsewhereException(long keyBits) {
        super("key " + Long.toHexString(keyBits) + " was deleted according to another server");
    }
}
