package dev.kelpfs.migrate;

import java.io.IOException;
import java.util.List;

/** An error response, or a reason why a request would be pointless. */
final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Endpoint endpoint;
    private final int status;
    private final String code;

    private RejectedException(Endpoint endpoint, int status, String code, String message) {
        super(message);
        this.endpoint = endpoint;
        this.status = status;
        this.code = code;
    }

    static RejectedException of(Endpoint endpoint, int status, byte[] body) {
        String code = "";
        String message = "";
        try {
            Xml document = Xml.parse(body);
            Xml error = document.child("Error").orElse(document);
            code = error.text("Code");
            message = error.text("Message");
        } catch (IOException e) {
            // HEAD responses and proxies have no error document.
        }
        return new RejectedException(
                endpoint,
                status,
                code,
                endpoint + " returned " + (code.isEmpty() ? "status " + status : code + ": " + message));
    }

    /** Returns a lasting failure that the client has found in what an endpoint holds. */
    static RejectedException permanent(Endpoint endpoint, String message) {
        return new RejectedException(endpoint, 400, "", message);
    }

    boolean isTransient() {
        return (status >= 500 && status != 501) || status == 429 || code.equals("RequestTimeout");
    }

    /** Returns whether an endpoint responded with one of these statuses. */
    boolean is(Endpoint from, Integer... statuses) {
        return endpoint == from && List.of(statuses).contains(status);
    }

    String code() {
        return code;
    }
}
