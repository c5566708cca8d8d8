package dev.kelpfs.content.upload;

/** Selects the media type that is stored with an uploaded file. */
public enum MediaTypeRule {
    /** Stores the type sent by the client, or guesses it from the file extension if none was sent. */
    GUESSED,

    /** Stores exactly the type in the request. Used when another server replicates a stored file. */
    AS_SENT,

    /**
     * For chunk manifests. Stores no type for a multipart upload, because the part's type describes the manifest rather
     * than the file. The type of a raw body is stored as is.
     */
    OF_MANIFEST
}
