package dev.kelpfs.volume.ec;

import java.io.IOException;

/** The file was deleted; another server has recorded the deletion, which this one missed. */
public final class DeletedElsewhereException extends IOException {
    private static final long serialVersionUID = 1L;

    DeletedElsewhereException(long keyBits) {
        super("key " + Long.toHexString(keyBits) + " was deleted according to another server");
    }
}
