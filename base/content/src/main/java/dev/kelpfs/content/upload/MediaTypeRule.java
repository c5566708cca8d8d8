package dev.kelpfs.content.upload;

/** Selects the media type that is stored with an uploaded file. */
public enum MediaTypeRule {
    /** The type sent by the client, falling back to the file extension. */
    GUESSED,

    /** Exactly the type in the request; used when another server replicates a stored file. */
    AS_SENT,

    /**
     * No type for a form, whose type describes the manifest rather than the file. The type of a raw body is used as is.
     */
    OF_MANIFEST
}
