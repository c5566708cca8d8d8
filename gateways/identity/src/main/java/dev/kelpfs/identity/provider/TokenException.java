package dev.kelpfs.identity.provider;

/** Thrown when a token is rejected. */
public final class TokenException extends Exception {
    private static final long serialVersionUID = 1L;

    private final TokenProblem problem;

    TokenException(TokenProblem problem, String message) {
        super(message);
        this.problem = problem;
    }

    public TokenProblem problem() {
        return problem;
    }
}
