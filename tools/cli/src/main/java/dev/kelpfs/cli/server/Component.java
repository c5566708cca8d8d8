package dev.kelpfs.cli.server;

import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * One server of a process, with checked settings, ready to start.
 *
 * @param kind name of the server for messages
 * @param role selects its certificates: the section {@code grpc.<role>} and {@code https.<role>} of
 *     {@code security.toml}
 * @param companions start after the server
 */
record Component(String kind, String role, ServerFactory factory, List<Companion> companions) {
    Component {
        companions = List.copyOf(companions);
    }

    Component(String kind, String role, ServerFactory factory) {
        this(kind, role, factory, List.of());
    }

    /** The same, whose running server others in this process use. */
    Component startedInto(Consumer<Server> user) {
        return new Component(kind, role, context -> {
            Server server = factory.start(context);
            user.accept(server);
            return server;
        }, companions);
    }

    /** A client of a server in the same process, which starts after it and is closed before any server. */
    @FunctionalInterface
    interface Companion {
        /** @throws IOException if it cannot start; the message is for the user */
        AutoCloseable start(Server server, ServerEnvironment environment) throws IOException;
    }
}
