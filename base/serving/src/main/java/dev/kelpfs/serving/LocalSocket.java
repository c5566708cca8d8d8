package dev.kelpfs.serving;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.http.HttpServer;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Unix socket on which a server additionally serves HTTP to clients on the same host.
 *
 * @param path the socket file
 * @param isRequired whether failure to create it prevents startup
 */
public record LocalSocket(Path path, boolean isRequired) {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSocket.class);

    /**
     * Starts listening on the socket.
     *
     * @throws IOException if a required socket cannot be created; the message includes its path
     */
    void open(HttpServer server, Disk disk) throws IOException {
        try {
            removeStaleSocket(disk);
            server.listen(path);
        } catch (IOException e) {
            if (isRequired) throw e;
            LOG.warn("{}; clients must use this server's TCP port instead", e.getMessage());
        }
    }

    /** Deletes a stale socket file left by a killed server, but never any other file. */
    private void removeStaleSocket(Disk disk) throws IOException {
        if (!disk.exists(path)) return;
        if (!disk.isSocket(path))
            throw new IOException("cannot listen on " + path + ": the path exists and is not a socket");
        if (isServed()) throw new IOException("cannot listen on " + path + ": another server is listening on it");
        disk.delete(path);
    }

    private boolean isServed() {
        try (SocketChannel connected = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            return connected.isConnected();
        } catch (IOException e) {
            return false;
        }
    }
}
