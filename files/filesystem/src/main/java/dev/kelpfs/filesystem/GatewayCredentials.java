package dev.kelpfs.filesystem;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.core.token.ClusterKey;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.serving.ServerSettings;
import java.util.List;
import java.util.Optional;

/**
 * The credentials with which a standalone gateway calls filers and volume servers. They exist before the gateway's server,
 * which needs the file tree to start, and follow that server's keys once it is {@linkplain #follow built}. Thread-safe.
 */
public final class GatewayCredentials {
    private final ClusterKey clusterKey;
    private final ClientTls tls;
    private volatile Optional<TokenKey> readKey = Optional.empty();

    /** Creates the credentials from the gateway's initial settings. */
    public GatewayCredentials(ServerSettings settings, ServerEnvironment environment) {
        this.clusterKey = new ClusterKey(settings.security().clusterKey(), environment.clock());
        this.tls = new ClientTls(environment.tls().outgoing(), environment.tls().outgoingGrpc(), clusterKey);
    }

    /** Returns the settings for connections to other servers. */
    public ClientTls tls() {
        return tls;
    }

    /** Returns the options for {@link RemoteFileTree#connect}. */
    public FilerClientOptions options(List<ServerAddress> filers) {
        return FilerClientOptions.of(filers)
                .withTls(tls)
                .withChunkMemory(MemoryBudget.CHUNKS.bytes())
                .forServer();
    }

    /** Returns a token for reading a chunk, or an empty string if there is no key. */
    public String readToken(FileId id) {
        return readKey.map(key -> key.sign(id.toString())).orElse("");
    }

    /** Uses the keys of the gateway's server from now on, also after they are reloaded. */
    public void follow(ServerBuilder server) {
        readKey = Optional.of(server.access().volumeReads());
        server.onReload(() -> clusterKey.rotateTo(server.access().clusterKey()));
    }
}
