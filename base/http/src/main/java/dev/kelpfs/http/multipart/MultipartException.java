package dev.kelpfs.http.multipart;

import dev.kelpfs.http.RequestBodyException;

/** Thrown for a malformed multipart body. Maps to status 400. */
public final class MultipartException extends RequestBodyException {
    private static final long serialVersionUID = 1L;
    private static final int BAD_REQUEST = 400;

    MultipartException(String message) {
        super(BAD_REQUEST, message);
    }
}
