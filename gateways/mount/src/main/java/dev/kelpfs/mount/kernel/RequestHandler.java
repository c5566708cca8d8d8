package dev.kelpfs.mount.kernel;

import java.io.IOException;

/**
 * Handles FUSE requests.
 *
 * <p>A request first runs on the thread that received it, which must not block. If the handler needs to contact a
 * server, it throws {@link MustWaitException} before changing anything and is rerun on a dedicated thread.
 */
public interface RequestHandler {
    /**
     * Handles a request.
     *
     * @param response receives the response body, if any
     * @throws IOException to fail the request; the error number comes from an {@link ErrnoException}, or otherwise from
     *     {@link #errno}
     */
    void handle(FuseRequest request, FuseResponse response) throws IOException;

    /** Decrements a node's lookup count. Must not block. */
    void forget(long node, long count);

    /** Returns the error number for a failure, and may log it. */
    int errno(FuseRequest request, Throwable failure);
}
