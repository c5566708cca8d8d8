package dev.kelpfs.serving;

import java.io.IOException;

/** Creates the components of one server and opens its ports. */
@FunctionalInterface
public interface Wiring {
    /**
     * Creates the components, adds routes and services to the builder, and calls {@link ServerBuilder#listen}.
     *
     * @throws IOException if the server cannot start; the message is user-facing. Components added so far are then
     *     closed
     */
    void wire(ServerBuilder server) throws IOException;
}
