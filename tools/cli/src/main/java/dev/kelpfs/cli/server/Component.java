package dev.kelpfs.cli.server;

import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A server within a process, with its settings validated, ready to be started.
 *
 * @param kind the server's name in messages
 * @param role selects the server's certificates from the {@code grpc.<role>} and {@code https.<role>} sections of
 *     {@code security.toml}
 * @param companions in-process clients that are started after the server
 * @param standby present for a filer whose metadata store may be owned by another filer
 * @param disk present for a server that runs only while one of several disks works
 */
record Component(
        String kind,
        String role,
        ServerFactory factory,
        List<Companion> companions,
        Optional<StandbyFiler> standby,
        Optional<DiskServers.Placement> disk) {
    Component {
        companions = List.copyOf(companions);
    }

    Component(String kind, String role, ServerFactory factory, List<Companion> companions) {
        this(kind, role, factory, companions, Optional.empty(), Optional.empty());
    }

    Component(String kind, String role, ServerFactory factory) {
        this(kind, role, factory, List.of());
    }

    Component withFactory(ServerFactory changed) {
        return new Component(kind, role, changed, companions, standby, disk);
    }

    Component on(DiskServers.Placement placement) {
        return new Component(kind, role, factory, companions, standby, Optional.of(placement));
    }

    Component withCompanion(Companion companion) {
        return new Component(kind, role, factory, List.of(companion), standby, disk);
    }

    /** Returns a copy of this component that calls the listener once the server has started. */
    Component onStarted(Consumer<Server> listener) {
        return withFactory(context -> {
            Server server = factory.start(context);
            listener.accept(server);
            return server;
        });
    }

    /** An in-process client of a server. It starts after that server and is closed before any server. */
    @FunctionalInterface
    interface Companion {
        /**
         * Starts the companion.
         *
         * @throws IOException if it cannot start; the message is user-facing
         */
        AutoCloseable start(Server server, ServerEnvironment environment) throws IOException;
    }
}
