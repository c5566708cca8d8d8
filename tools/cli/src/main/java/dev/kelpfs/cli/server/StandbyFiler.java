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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a filer whose metadata store may be owned by another filer. While on standby, its ports forward connections to
 * the active filer, and {@link FilerFailover} keeps retrying the startup. Starts must not be concurrent; otherwise
 * thread-safe.
 */
final class StandbyFiler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyFiler.class);

    private final FilerConfig config;
    private volatile Optional<ForwardedPorts> ports = Optional.empty();
    /** Whether the most recently started filer has lost its store. */
    private volatile AtomicBoolean isFenced = new AtomicBoolean();

    private volatile boolean hasForwarded;

    StandbyFiler(FilerConfig config) {
        this.config = config;
    }

    /** Returns the filer. Its start throws {@link DatabaseInUseException} while another filer owns the store. */
    Component component() {
        if (config.get(FilerConfig.DATABASE).isEmpty())
            return new Component(FilerCommand.ROLE, FilerCommand.ROLE, ServerFactory.filer(config, () -> {}));
        return new Component(
                FilerCommand.ROLE, FilerCommand.ROLE, this::start, List.of(), Optional.of(this), Optional.empty());
    }

    /**
     * Returns a gateway for this filer. Once the filer has been on standby, the gateway connects to the filer's ports,
     * which lead to the active filer wherever it runs, so that later takeovers do not restart the gateway.
     *
     * @param local the gateway that calls the filer in-process
     * @param remote creates the same gateway for filers at the given addresses
     */
    Component gateway(Component local, Function<List<ServerAddress>, Component> remote) {
        return local.withFactory(context -> (hasForwarded ? remote.apply(List.of(address())) : local)
                .factory()
                .start(context));
    }

    boolean hasForwarded() {
        return hasForwarded;
    }

    boolean isFenced() {
        return isFenced.get();
    }

    private Server start(StartContext context) throws IOException {
        AtomicBoolean fenced = new AtomicBoolean();
        isFenced = fenced;
        StartContext survivingFencing = new StartContext(
                context.cluster(),
                context.member(),
                context.environment().withFatal(reason -> {
                    LOG.warn("{}; returning to standby", reason);
                    fenced.set(true);
                }),
                context.localVolumeServer());
        try {
            // Release the forwarded ports just before the filer binds them.
            return ServerFactory.filer(config, this::close).start(survivingFencing);
        } catch (DatabaseInUseException e) {
            if (e.owner().isPresent()) forwardTo(e.owner().get());
            throw e;
        }
    }

    private ServerAddress address() {
        Listeners listeners = config.server().listeners();
        return new ServerAddress(config.server().ip(), listeners.httpPort(), listeners.grpcPort());
    }

    private void forwardTo(ServerAddress owner) throws IOException {
        Listeners listeners = config.server().listeners();
        boolean isSelf = owner.host().equals(config.server().ip()) && owner.httpPort() == listeners.httpPort();
        if (isSelf || listeners.httpPort() == 0 || listeners.grpcPort() == 0) return;
        if (ports.isPresent()) {
            ports.get().setTarget(owner);
        } else {
            ports = Optional.of(ForwardedPorts.open(config.server(), owner));
            hasForwarded = true;
            LOG.info("forwarding requests to filer {} while on standby", owner);
        }
    }

    /** Stops forwarding. */
    @Override
    public void close() {
        ports.ifPresent(ForwardedPorts::close);
        ports = Optional.empty();
    }
}
