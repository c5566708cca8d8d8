package dev.kelpfs.cli.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.serving.SecuritySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On SIGHUP, reloads the settings that do not need a restart: the white list, token keys and certificates. Certificates
 * are also reloaded every few hours. If the new settings are invalid, the old ones stay in effect. Thread-safe.
 *
 * <p>Source: docs/protocol/command-line.md, Signals.
 */
final class ConfigurationReloader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationReloader.class);

    /**
     * One server's reload hooks.
     *
     * @param applySecurity applies the white list and keys; throws {@link IllegalArgumentException} and changes nothing
     *     if they are invalid
     * @param reload any other action that the server takes on SIGHUP
     */
    private record ReloadHooks(Consumer<SecuritySettings> applySecurity, Runnable reload) {}

    private final ServerConfiguration configuration;
    private final String whiteList;
    private final PeriodicTask certificates;
    /** Reload hooks of the running servers. */
    @GuardedBy("this")
    private final List<ReloadHooks> hooks = new ArrayList<>();

    @GuardedBy("this")
    private @Nullable SecuritySettings latest;

    /** Whether the generated keys are suspended; see {@link PortProtection}. */
    @GuardedBy("this")
    private boolean isOpen;

    /**
     * Creates a reloader.
     *
     * @param whiteList the white list from the command line
     */
    ConfigurationReloader(ServerConfiguration configuration, String whiteList, Ticker ticker) {
        this.configuration = configuration;
        this.whiteList = whiteList;
        this.certificates = new PeriodicTask(
                "reloading certificates",
                Thread.ofVirtual().name("kelp-certificates").factory(),
                ticker,
                configuration::refreshInterval,
                this::refreshCertificates);
        configuration.protection().onChange(this::setOpen);
        if (configuration.tls().isUsed()) certificates.start();
    }

    /**
     * Registers a started server. If SIGHUP arrived during its startup, applies the reloaded settings to it
     * immediately.
     *
     * @return unregisters the server
     */
    synchronized AutoCloseable add(Consumer<SecuritySettings> applySecurity, Runnable reload) {
        ReloadHooks added = new ReloadHooks(applySecurity, reload);
        hooks.add(added);
        if (latest != null) applySecurity.accept(isOpen ? latest.withoutKeys() : latest);
        return () -> remove(added);
    }

    private synchronized void remove(ReloadHooks stopped) {
        hooks.remove(stopped);
    }

    private synchronized void setOpen(boolean open) {
        try {
            SecuritySettings security =
                    latest != null ? latest : SecuritySettings.of(configuration.initial(), whiteList);
            hooks.forEach(hook -> hook.applySecurity().accept(open ? security.withoutKeys() : security));
            latest = security;
            isOpen = open;
        } catch (ConfigurationException e) {
            throw new IllegalStateException("the settings were valid at startup", e);
        }
    }

    /** Reloads the settings. Called on SIGHUP. */
    void run() {
        List<ReloadHooks> running;
        synchronized (this) {
            refreshCertificates();
            reloadSecurity();
            running = List.copyOf(hooks);
        }
        running.forEach(hook -> hook.reload().run());
    }

    @GuardedBy("this")
    private void reloadSecurity() {
        try {
            Configuration fresh = configuration.reload();
            fresh.warnings().forEach(warning -> LOG.warn("{}", warning));
            SecuritySettings security = SecuritySettings.of(fresh, whiteList);
            // All servers get the same settings, so the first server rejects invalid ones before any server has applied
            // them.
            boolean staysOpen = isOpen
                    && security.clusterKey()
                            .equals(SecuritySettings.of(configuration.initial(), whiteList)
                                    .clusterKey());
            hooks.forEach(hook -> hook.applySecurity().accept(staysOpen ? security.withoutKeys() : security));
            latest = security;
            isOpen = staysOpen;
            LOG.info("HUP: reloaded white list, signing keys and certificates; other settings require a restart");
        } catch (ConfigurationException | IllegalArgumentException e) {
            LOG.error("HUP: failed to reload white list and signing keys: {}", e.getMessage());
        }
    }

    private void refreshCertificates() {
        for (String problem : configuration.tls().refresh()) {
            LOG.error("{}; keeping the old certificates", problem);
        }
    }

    @Override
    public void close() {
        configuration.protection().close();
        certificates.close();
    }
}
