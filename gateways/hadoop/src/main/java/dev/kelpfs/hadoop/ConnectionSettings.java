package dev.kelpfs.hadoop;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.DataAccess;
import java.io.IOException;
import java.net.URI;
import org.apache.hadoop.conf.Configuration;

/**
 * The settings of a connection. File systems with equal settings share one connection.
 *
 * @param filer address of the filer
 * @param replication of new data, such as {@code 001}; empty for the default of the filer
 * @param chunkBytes files are cut into pieces of this size
 * @param access how the data of files is reached
 */
record ConnectionSettings(ServerAddress filer, String replication, int chunkBytes, DataAccess access) {
    static final int DEFAULT_PORT = 8888;
    private static final String ACCESS = "fs.seaweed.volume.server.access";

    private static final int MIN_CHUNK_BYTES = 64 << 10;
    private static final int MAX_CHUNK_BYTES = 64 << 20;

    /**
     * @param uri has the address of the filer; without a host, the address in the configuration is used
     * @throws IOException if a setting is invalid
     */
    static ConnectionSettings of(URI uri, Configuration configuration) throws IOException {
        String host = uri.getHost() == null ? configuration.get("fs.seaweed.filer.host", "localhost") : uri.getHost();
        int port = uri.getHost() == null ? configuration.getInt("fs.seaweed.filer.port", DEFAULT_PORT)
                : uri.getPort() < 0 ? DEFAULT_PORT : uri.getPort();
        int grpcPort = configuration.getInt("fs.seaweed.filer.port.grpc", port + ServerAddress.GRPC_PORT_DISTANCE);
        int chunkBytes = configuration.getInt("fs.seaweed.buffer.size", 4 << 20);
        if (chunkBytes < MIN_CHUNK_BYTES || chunkBytes > MAX_CHUNK_BYTES) {
            throw new IOException(
                    "fs.seaweed.buffer.size must be between " + MIN_CHUNK_BYTES + " and " + MAX_CHUNK_BYTES + ", got " + chunkBytes);
        }
        DataAccess data;
        try {
            data = DataAccess.parse(configuration.get(ACCESS, "direct"));
        } catch (IllegalArgumentException unknown) {
            throw new IOException(ACCESS + " " + unknown.getMessage(), unknown);
        }
        return new ConnectionSettings(
                new ServerAddress(host, port, grpcPort), configuration.get("fs.seaweed.replication", "").strip(), chunkBytes, data);
    }
}
