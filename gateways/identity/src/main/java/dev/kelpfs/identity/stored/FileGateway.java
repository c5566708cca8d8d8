package dev.kelpfs.identity.stored;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.GatewayCredentials;
import dev.kelpfs.filesystem.RemoteFileTree;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.filesystem.local.LocalFiles;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.identity.FileAccess;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.serving.ServerSettings;
import java.io.IOException;
import java.util.List;

/**
 * A server that gives identities access to the file tree, before it is connected to a filer.
 *
 * @param kind names the server in messages
 * @param configured the identities from files and the environment; others are stored in the filer
 */
public record FileGateway(String kind, ServerSettings settings, Identities configured, Protocol protocol) {
    /** Adds a protocol's handlers to a server, and starts listening. */
    @FunctionalInterface
    public interface Protocol {
        void wire(ServerBuilder server, Backend backend) throws IOException;
    }

    /** The files that a gateway serves, and who may access them. */
    public record Backend(FileTree tree, StoredIdentities identities, FileAccess access) {
        /** Returns the tree for a gateway that needs only the file API. */
        public FileApi files() {
            return tree;
        }
    }

    /**
     * Starts the server for a filer in this process.
     *
     * @throws IOException if a port cannot be bound, or the filer or a configured file cannot be read
     */
    public Server start(LocalFiles files, ServerEnvironment environment) throws IOException {
        Backend backend = backend(new LocalFileTree(files), environment);
        return Server.start(kind, settings, environment, server -> protocol.wire(server, backend));
    }

    /**
     * Starts the server for filers in other processes.
     *
     * @param filers filers that share a namespace; the first to respond is used
     * @throws IOException also if no filer responds
     */
    public Server start(List<ServerAddress> filers, ServerEnvironment environment) throws IOException {
        GatewayCredentials credentials = new GatewayCredentials(settings, environment);
        RemoteFileTree remote = RemoteFileTree.connect(credentials.options(filers), credentials::readToken);
        try {
            Backend backend = backend(remote, environment);
            return Server.start(kind, settings, environment, server -> {
                credentials.follow(server);
                server.addComponent(remote);
                protocol.wire(server, backend);
            });
        } catch (IOException | RuntimeException e) {
            remote.close();
            throw e;
        }
    }

    private Backend backend(FileTree files, ServerEnvironment environment) throws IOException {
        StoredIdentities identities =
                StoredIdentities.open(files, configured, environment.clock(), environment.random());
        return new Backend(files, identities, new FileAccess(files, identities, environment.clock()));
    }
}
