package dev.kelpfs.serving;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.tls.Tls;
import dev.kelpfs.core.tls.TlsSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically reloads a gateway's certificate, so that a renewed one takes effect without a restart. */
public final class CertificateRefresh implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRefresh.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final TlsSettings settings;
    private final Optional<Tls> server;
    private final PeriodicTask task;
    private List<String> problems = List.of();

    private CertificateRefresh(TlsSettings settings, String role, Ticker ticker) throws ConfigurationException {
        this.settings = settings;
        this.server = settings.server(role).http();
        this.task = new PeriodicTask(
                "reloading the certificate",
                Thread.ofVirtual().name("kelp-" + role + "-certificate").factory(),
                ticker,
                INTERVAL,
                this::refresh);
    }

    /**
     * Loads the certificate and starts the refresh task.
     *
     * @param role the server role, as used in the key {@code https.<role>.cert}
     * @throws IOException if the files are unusable; the message names them
     */
    public static CertificateRefresh start(TlsSettings settings, String role, Ticker ticker) throws IOException {
        try {
            CertificateRefresh refresh = new CertificateRefresh(settings, role, ticker);
            refresh.task.start();
            return refresh;
        } catch (ConfigurationException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the TLS settings for listening ports. */
    public Optional<Tls> server() {
        return server;
    }

    private void refresh() {
        List<String> currentProblems = settings.refresh();
        // A file may be invalid while it is being replaced; log errors only when they differ from the previous attempt.
        if (!currentProblems.equals(problems))
            currentProblems.forEach(problem -> LOG.error("{}; continuing with the old certificate", problem));
        problems = currentProblems;
    }

    @Override
    public void close() {
        task.close();
    }
}
