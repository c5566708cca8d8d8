package dev.kelpfs.mount.kernel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.mount.kernel.DescriptorSocket.Message;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the kernel connections of other processes' mounts. The kernel ends a mount when the last descriptor of its
 * connection is closed. With a duplicate here, applications block until the next mount process takes over, even if that
 * runs in another container. Thread-safe.
 *
 * <p>A request is a directory's path. With a descriptor, it asks the keeper to hold that, and the client stays connected
 * to notice when the keeper exits. Without one, it asks for the descriptor that is held. The response repeats the path.
 * Anyone who can open the socket can take over these mounts.
 *
 * <p>Source: docs/mount.md, Replacing the mount process.
 */
public final class ConnectionKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionKeeper.class);

    private final DescriptorSocket listener;
    private volatile boolean isClosed;

    @GuardedBy("this")
    private final Map<String, Integer> connections = new HashMap<>();

    private ConnectionKeeper(DescriptorSocket listener) {
        this.listener = listener;
    }

    /** Starts listening, and replaces the socket of a previous keeper. Its directory is created for this user only. */
    public static ConnectionKeeper start(Disk disk, Path socket) throws IOException {
        Path directory = socket.toAbsolutePath().getParent();
        if (directory != null) disk.createPrivateDirectory(directory);
        disk.delete(socket);
        ConnectionKeeper keeper = new ConnectionKeeper(DescriptorSocket.listen(socket));
        Thread.ofPlatform().name("mount-keeper").daemon().start(keeper::accept);
        return keeper;
    }

    private void accept() {
        try (listener) {
            while (true) {
                DescriptorSocket client = listener.accept();
                Thread.ofPlatform().name("mount-keeper-client").daemon().start(() -> serve(client));
            }
        } catch (IOException e) {
            if (!isClosed) LOG.error("the keeper accepts no more mounts: {}", e.getMessage());
        }
    }

    private void serve(DescriptorSocket client) {
        try (client) {
            while (true) respond(client, client.receive());
        } catch (IOException e) {
            dropUnmounted();
        }
    }

    private synchronized void respond(DescriptorSocket client, Message request) throws IOException {
        dropUnmounted();
        String directory = request.text();
        if (request.descriptor() == DescriptorSocket.NONE) {
            client.send(new Message(directory, connections.getOrDefault(directory, DescriptorSocket.NONE)));
            return;
        }
        Integer previous = connections.put(directory, request.descriptor());
        if (previous != null) SystemCalls.close(previous);
        LOG.info("keeping {}", directory);
        client.send(new Message(directory, DescriptorSocket.NONE));
    }

    private synchronized void dropUnmounted() {
        connections.values().removeIf(device -> {
            if (!hasEnded(device)) return false;
            SystemCalls.close(device);
            return true;
        });
    }

    /** A poll for no events reports only errors, which is how a connection signals that it was unmounted or aborted. */
    private static boolean hasEnded(int device) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment request = arena.allocateFrom(ValueLayout.JAVA_INT, device, 0);
            return (int) SystemCalls.call(SystemCalls.POLL, SystemCalls.state(arena), request.address(), 1, 0, 0, 0)
                    > 0;
        }
    }

    @Override
    public synchronized void close() {
        if (isClosed) return;
        isClosed = true;
        listener.shutDown();
        connections.values().forEach(SystemCalls::close);
        connections.clear();
    }
}
