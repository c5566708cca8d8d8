package dev.kelpfs.cli.server;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.filer.cluster.StartContext;
import dev.kelpfs.namespace.store.external.DatabaseInUseException;
import dev.kelpfs.serving.ForwardedPorts;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a filer whose metadata store may be owned by another filer. While on standby, its ports forward connections to
 * the active filer, and {@link ServerProcess} keeps retrying the startup.
 */
final class StandbyFiler implements ServerFactory {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyFiler.class);

    private final FilerConfig config;
    private Optional<ForwardedPorts> ports = Optional.empty();

    StandbyFiler(FilerConfig config) {
        this.config = config;
    }

    /**
     * Starts the filer.
     *
     * @throws DatabaseInUseException while another filer owns the metadata store
     */
    @Override
    public Server start(StartContext context) throws IOException {
        try {
            // Release the forwarded ports just before the filer binds them.
            return ServerFactory.filer(config, this::close).start(context);
        } catch (DatabaseInUseException e) {
            if (e.owner().isPresent()) forwardTo(e.owner().get());
            throw e;
        }
    }

    private void forwardTo(ServerAddress owner) throws IOException {
        Listeners listeners = config.server().listeners();
        boolean isSelf = owner.host().equals(config.server().ip()) && owner.httpPort() == listeners.httpPort();
        if (isSelf || listeners.httpPort() == 0 || listeners.grpcPort() == 0) return;
        if (ports.isPresent()) {
            ports.get().setTarget(owner);
        } else {
            ports = Optional.of(ForwardedPorts.open(config.server(), owner));
            LOG.info("forwarding requests to filer {} while on standby", owner);
        }
    }

    private void close() {
        ports.ifPresent(ForwardedPorts::close);
        ports = Optional.empty();
    }
}
