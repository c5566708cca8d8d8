package dev.kelpfs.storage.volume;

import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeRejectedException;

/** Thrown when a tiered volume is opened before its tier has been reached, which is normal at startup. */
public final class TierPendingException extends VolumeRejectedException {
    private static final long serialVersionUID = 1L;

    TierPendingException(TierObject object) {
        super("waiting for " + object);
    }
}
