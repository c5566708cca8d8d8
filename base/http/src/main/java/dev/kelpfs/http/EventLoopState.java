package dev.kelpfs.http;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** State shared by a server's connections on one event loop. Confined to that loop. */
final class EventLoopState {
    private final ResponseHeadEncoder headEncoder = new ResponseHeadEncoder();
    private final Set<Connection> connections = new HashSet<>();
    private final Runnable onRemoved;

    /**
     * Creates the state.
     *
     * @param onRemoved called whenever a connection is removed
     */
    EventLoopState(Runnable onRemoved) {
        this.onRemoved = onRemoved;
    }

    ResponseHeadEncoder headEncoder() {
        return headEncoder;
    }

    void add(Connection connection) {
        connections.add(connection);
    }

    void remove(Connection connection) {
        if (connections.remove(connection)) onRemoved.run();
    }

    /** Returns a snapshot of the connections, which may open and close while the caller iterates. */
    List<Connection> connections() {
        return new ArrayList<>(connections);
    }
}
