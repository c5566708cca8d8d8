package dev.kelpfs.s3.protocol;

import dev.kelpfs.http.HttpException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Thrown to reject a request with an S3 error code. */
public final class S3Exception extends HttpException {
    private static final long serialVersionUID = 1L;

    private final S3Error error;
    private final transient Map<String, String> headers = new LinkedHashMap<>();
    private final transient Map<String, String> details = new LinkedHashMap<>();

    S3Exception(S3Error error, String message) {
        super(error.status(), message);
        this.error = error;
    }

    /** Adds a header to the response. */
    public S3Exception withHeader(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /** Adds an element to the error document. Clients parse these, so the names must match AWS's. */
    public S3Exception with(String element, Object value) {
        details.put(element, value.toString());
        return this;
    }

    /** Returns the error-specific elements, in order. */
    public Map<String, String> details() {
        return Collections.unmodifiableMap(details);
    }

    /** Returns the additional response headers. */
    public Map<String, String> headers() {
        return Map.copyOf(headers);
    }

    public S3Error error() {
        return error;
    }
}
