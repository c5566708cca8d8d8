package dev.kelpfs.s3.operation;

import dev.kelpfs.http.Request;
import dev.kelpfs.s3.body.UploadBody;
import dev.kelpfs.s3.signature.Payload;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A request body as a size-limited document, read lazily and only once. Not thread-safe. */
public final class RequestDocument {
    private static final int MAX_BYTES = 1 << 20;
    /**
     * Maximum body size for multipart completions and batch deletes. Fits 10,000 parts with checksums, or 1,000
     * maximum-length keys with version IDs.
     */
    private static final int MAX_LIST_BYTES = 4 << 20;

    private final Request request;
    private final Payload payload;
    private final S3Operation operation;
    private byte @Nullable [] bytes;

    /**
     * Wraps a request body.
     *
     * @param payload the body's encoding and signing mode
     */
    public RequestDocument(Request request, Payload payload, S3Operation operation) {
        this.operation = operation;
        this.request = request;
        this.payload = payload;
    }

    /**
     * Returns the body.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if it is too large or does not match its signature
     */
    public byte[] bytes() throws IOException {
        if (bytes == null) {
            // In a completion request, the checksum header applies to the object, not the body.
            boolean isCompletion = operation == S3Operation.COMPLETE_MULTIPART_UPLOAD;
            int maxBytes = isCompletion || operation == S3Operation.DELETE_OBJECTS ? MAX_LIST_BYTES : MAX_BYTES;
            bytes = UploadBody.document(request, payload, maxBytes, !isCompletion);
        }
        return bytes;
    }
}
