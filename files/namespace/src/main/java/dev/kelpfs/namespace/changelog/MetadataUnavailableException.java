package dev.kelpfs.namespace.changelog;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.namespace.NamespaceException.Reason;

/**
 * Thrown when a filer cannot serve metadata for now, because it has no quorum or has not joined its group yet. The
 * outcome of a change is unknown. Clients see it as 503.
 */
public final class MetadataUnavailableException extends KelpException {
    private static final long serialVersionUID = 1;

    public MetadataUnavailableException(String reason) {
        super("metadata is unavailable: " + reason, null, Reason.UNAVAILABLE);
    }
}
