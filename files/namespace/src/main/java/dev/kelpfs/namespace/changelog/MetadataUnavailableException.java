package dev.kelpfs.namespace.changelog;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.namespace.NamespaceException.Reason;

/**
 * Thrown when a filer cannot serve metadata for now, because it has no quorum or has not joined its group yet.
 * Clients see it as 503.
 */
public final class MetadataUnavailableException extends KelpException {
    private static final long serialVersionUID = 1;

    private final boolean isAfterProposal;

    public MetadataUnavailableException(String reason) {
        super("metadata is unavailable: " + reason, null, Reason.UNAVAILABLE);
        this.isAfterProposal = false;
    }

    /** Marks a failure as that of a change which was already proposed, or sent to the database. */
    public MetadataUnavailableException(MetadataUnavailableException cause) {
        this(cause.getMessage() + "; the change may have taken effect", cause, true);
    }

    private MetadataUnavailableException(String message, Throwable cause, boolean isAfterProposal) {
        super(message, cause, Reason.UNAVAILABLE);
        this.isAfterProposal = isAfterProposal;
    }

    /** Returns this failure for a client that asks for the outcome of a change before it sends the change again. */
    public MetadataUnavailableException forChangeWithId() {
        return new MetadataUnavailableException(String.valueOf(getMessage()), this, false);
    }

    /**
     * Returns whether the change was proposed to the other filers, and may have been committed. It must not be resent
     * then: another client may have replaced the entry since, which deletes the chunks that the change references.
     */
    public boolean isAfterProposal() {
        return isAfterProposal;
    }
}
