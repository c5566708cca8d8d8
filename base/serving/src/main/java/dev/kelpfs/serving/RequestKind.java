package dev.kelpfs.serving;

/** The metric label for a request: its method, or a catch-all value for unknown methods. */
public enum RequestKind {
    GET,
    HEAD,
    POST,
    PUT,
    DELETE,
    OPTIONS,
    INVALID;

    public static RequestKind of(String method) {
        return switch (method) {
            case "GET" -> GET;
            case "HEAD" -> HEAD;
            case "POST" -> POST;
            case "PUT" -> PUT;
            case "DELETE" -> DELETE;
            case "OPTIONS" -> OPTIONS;
            default -> INVALID;
        };
    }
}
