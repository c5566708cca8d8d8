package dev.kelpfs.storage.scrub;

/** How much a scrub reads. */
public enum ScrubDepth {
    /** The index file, and the lengths of both files. */
    INDEX,
    /** Everything in {@link #INDEX}, plus every indexed record and the bytes between records. */
    RECORDS
}
