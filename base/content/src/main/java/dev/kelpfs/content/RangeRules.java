package dev.kelpfs.content;

/** Policy for unusual {@code Range} headers. A single valid range is handled identically under all policies. */
public enum RangeRules {
    /**
     * RFC 9110, section 14.2: ranges past the end are ignored. Other units, an empty list, and ranges whose total
     * length exceeds the body yield the whole body. Malformed ranges and lists with no satisfiable range yield 416.
     */
    STANDARD,

    /** S3 behavior: a single range is handled as usual; multiple or malformed ranges yield the whole body. */
    SINGLE
}
