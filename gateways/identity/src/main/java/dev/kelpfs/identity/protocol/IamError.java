package dev.kelpfs.identity.protocol;

/** IAM and STS error codes and their HTTP statuses. Source: docs/protocol/iam.md, Errors. */
public enum IamError {
    ACCESS_DENIED("AccessDenied", 403),
    DELETE_CONFLICT("DeleteConflict", 409),
    ENTITY_ALREADY_EXISTS("EntityAlreadyExists", 409),
    EXPIRED_IDENTITY_TOKEN("ExpiredTokenException", 400),
    EXPIRED_TOKEN("ExpiredToken", 400),
    INTERNAL_FAILURE("InternalFailure", 500),
    INVALID_ACTION("InvalidAction", 400),
    INVALID_IDENTITY_TOKEN("InvalidIdentityToken", 400),
    INVALID_INPUT("InvalidInput", 400),
    INVALID_PARAMETER_VALUE("InvalidParameterValue", 400),
    INVALID_CLIENT_TOKEN_ID("InvalidClientTokenId", 403),
    INVALID_TOKEN("InvalidToken", 400),
    LIMIT_EXCEEDED("LimitExceeded", 409),
    MALFORMED_POLICY("MalformedPolicyDocument", 400),
    MISSING_AUTHENTICATION_TOKEN("MissingAuthenticationToken", 403),
    MISSING_PARAMETER("MissingParameter", 400),
    NO_SUCH_ENTITY("NoSuchEntity", 404),
    NOT_IMPLEMENTED("NotImplemented", 501),
    PACKED_POLICY_TOO_LARGE("PackedPolicyTooLarge", 400),
    /** The identity provider could not be reached. Clients retry on this error. */
    PROVIDER_UNREACHABLE("IDPCommunicationError", 400),
    SERVICE_UNAVAILABLE("ServiceUnavailable", 503),
    UNMODIFIABLE_ENTITY("UnmodifiableEntity", 400),
    VALIDATION_ERROR("ValidationError", 400);

    private final String code;
    private final int status;

    IamError(String code, int status) {
        this.code = code;
        this.status = status;
    }

    public String code() {
        return code;
    }

    public int status() {
        return status;
    }

    /**
     * Creates an exception for this error.
     *
     * @param message a description for the client, ideally with the expected value, the actual value and how to fix it
     */
    public IamException failure(String message) {
        return new IamException(code, status, message);
    }
}
