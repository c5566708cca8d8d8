package dev.kelpfs.s3.operation;

import dev.kelpfs.http.Response;
import java.io.IOException;

/** Handles one operation on a virtual thread. */
@FunctionalInterface
public interface S3Handler {
    /**
     * Handles a request.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if it is rejected
     */
    Response handle(S3Call call) throws IOException, InterruptedException;
}
