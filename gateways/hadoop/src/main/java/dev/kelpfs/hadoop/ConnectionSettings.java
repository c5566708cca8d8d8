package dev.kelpfs.hadoop;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.DataAccess;
import java.io.IOException;
import java.net.URI;
import org.apache.hadoop.conf.Configuration;

/**
 * Connection settings. File systems with equal settings share one connection.
 *
 * @param filer the filer's address
 * @param replication the replication for new data, such as {@code 001}; empty for the filer's default
 * @param chunkBytes the chunk size for new files
 * @param access how file data is accessed
 */
record ConnectionSettings(ServerAddress filer, String replication, int chunkBytes, DataAccess access) {
    static final int DEFAULT_PORT = 8888;
    private static final String ACCESS = "fs.seaweed.volume.server.access";

    private static final int MIN_CHUNK_BYTES = 64 << 10;
    private static final int MAX_CHUNK_BYTES = 64 << 20;

    /**
     * Reads the settings.
     *
     * @param uri contains the filer's address; if it has no host, the configured address is used
     * @throws IOException if a setting is invalid
     */
    static ConnectionSettings of(URI uri, Configuration configuration) throws IOException {
        String host = uri.getHost() == null ? configuration.get("fs.seaweed.filer.host", "localhost") : uri.getHost();
        int port = uri.getHost() == null
                ? configuration.getInt("fs.seaweed.filer.port", DEFAULT_PORT)
                : uri.getPort() < 0 ? DEFAULT_PORT : uri.getPort();
        int grpcPort = configuration.getInt("fs.seaweed.filer.port.grpc", port + ServerAddress.GRPC_PORT_OFFSET);
        int chunkBytes = configuration.getInt("fs.seaweed.buffer.size", 4 << 20);
        if (chunkBytes < MIN_CHUNK_BYTES || chunkBytes > MAX_CHUNK_BYTES) {
            throw new IOException("fs.seaweed.buffer.size must be between " + MIN_CHUNK_BYTES + " and "
                    + MAX_CHUNK_BYTES + ", got " + chunkBytes);
        }
        DataAccess data;
        try {
            data = DataAccess.parse(configuration.get(ACCESS, "direct"));
        } catch (IllegalArgumentException e) {
            throw new IOException(ACCESS + " " + e.getMessage(), e);
        }
        return new ConnectionSettings(
                new ServerAddress(host, port, grpcPort),
                configuration.get("fs.seaweed.replication", "").strip(),
                chunkBytes,
                data);
    }
}
