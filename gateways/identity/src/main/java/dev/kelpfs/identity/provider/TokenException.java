package dev.kelpfs.identity.provider;

/** Thrown when a token is rejected. */
public final class TokenException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Problem problem;

    TokenException(Problem problem, String message) {
        super(message);
        this.problem = problem;
    }

    public Problem problem() {
        return problem;
    }

    /** The reason a token was rejected. */
    public enum Problem {
        /** The token is malformed, not signed by the issuer, or issued for a different client. */
        INVALID,
        EXPIRED,
        /** The issuer's keys are currently unavailable. The same token may be accepted later. */
        NO_KEYS
    }
}
