package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.namespace.store.external.DatabaseInUseException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a filer that shares a database with other filers between active and standby, and keeps its gateways running in
 * both states. Takeovers run on a dedicated thread, because a gateway that is starting may be waiting for one. Not
 * thread-safe.
 */
final class FilerFailover implements AutoCloseable {
    /** Interval between calls to {@link #check}, and between attempts to take over. */
    static final Duration INTERVAL = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(FilerFailover.class);

    private final StandbyFiler standby;
    private final RunningComponent filer;
    private final List<RunningComponent> gateways;
    private final BiFunction<Component, Exception, StartException> startFailures;
    private final PeriodicTask takeover;
    /** The last logged reason why each component is not running. */
    private final Map<RunningComponent, String> problems = new ConcurrentHashMap<>();

    /**
     * Creates the failover without starting anything.
     *
     * @param startFailures describes a failure that ends the process
     */
    FilerFailover(
            RunningComponent filer,
            List<RunningComponent> gateways,
            Ticker ticker,
            BiFunction<Component, Exception, StartException> startFailures) {
        this.standby = filer.component().standby().orElseThrow();
        this.filer = filer;
        this.gateways = List.copyOf(gateways);
        this.startFailures = startFailures;
        this.takeover = new PeriodicTask(
                "taking over the metadata store",
                Thread.ofPlatform().name("kelp-filer-takeover").factory(),
                ticker,
                INTERVAL,
                this::takeOver);
    }

    /**
     * Starts the filer, or puts it on standby.
     *
     * @throws StartException if it fails for any reason other than a competing filer
     */
    void start() throws StartException {
        try {
            filer.start();
        } catch (IOException | IllegalArgumentException e) {
            if (!(e instanceof DatabaseInUseException) && !standby.isFenced())
                throw startFailures.apply(filer.component(), e);
            report(filer, e);
        }
        takeover.start();
    }

    private void takeOver() {
        if (filer.isRunning()) return;
        try {
            filer.start();
            problems.remove(filer);
        } catch (IOException e) {
            // While on standby, tolerate temporary database outages too.
            if (!takeover.isClosed()) report(filer, e);
        }
    }

    /**
     * Stops the filer if it has lost the store, and starts the gateways that are not running.
     *
     * @throws StartException if a gateway cannot start for the first time although a filer is available
     */
    void check() throws StartException {
        if (filer.isRunning() && standby.isFenced()) {
            // In-process gateways hold on to this instance of the filer.
            if (!standby.hasForwarded()) gateways.reversed().forEach(RunningComponent::stop);
            filer.stop();
        }
        if (!filer.isRunning() && !standby.hasForwarded()) return;
        for (RunningComponent gateway : gateways) {
            try {
                gateway.start();
                problems.remove(gateway);
            } catch (IOException | IllegalArgumentException e) {
                boolean isTransient = standby.isFenced() || (standby.hasForwarded() && isFilerFailure(e));
                if (!isTransient && !gateway.hasEverStarted()) throw startFailures.apply(gateway.component(), e);
                report(gateway, e);
                return;
            }
        }
    }

    private static boolean isFilerFailure(Exception failure) {
        return failure instanceof FilerException || failure.getCause() instanceof FilerException;
    }

    private void report(RunningComponent waiting, Exception failure) {
        String reason = String.valueOf(failure.getMessage());
        if (reason.equals(problems.put(waiting, reason))) return;
        LOG.warn(
                "this {} is on standby and will start serving when possible: {}",
                waiting.component().kind(),
                reason);
    }

    /** Stops trying to take over. The ports keep forwarding until the {@link StandbyFiler} is closed. */
    @Override
    public void close() {
        takeover.close();
    }
}
