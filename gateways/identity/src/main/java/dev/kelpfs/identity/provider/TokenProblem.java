package dev.kelpfs.identity.provider;

/** The reason a token was rejected. */
public enum TokenProblem {
    /** The token is malformed, not signed by the issuer, or issued for a different client. */
    INVALID,
    EXPIRED,
    /** The issuer's keys are currently unavailable. The same token may be accepted later. */
    NO_KEYS
}
