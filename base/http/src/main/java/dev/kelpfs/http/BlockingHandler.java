package dev.kelpfs.http;

/** Handles a request on a dedicated virtual thread, where it may block, stream the body, and throw. */
@FunctionalInterface
public interface BlockingHandler {
    /**
     * Handles a request.
     *
     * @return the response; a streamed body is written on the same thread after this method returns
     * @throws Exception any failure, which the server's {@link ErrorResponses} converts to a response
     */
    Response handle(Request request) throws Exception;
}
