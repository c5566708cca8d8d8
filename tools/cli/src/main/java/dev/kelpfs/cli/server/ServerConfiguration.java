package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.ConfigurationFiles;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.ConfigurationLoader;
import dev.kelpfs.core.config.DurationText;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.core.tls.TlsSettings.ServerTls;
import dev.kelpfs.serving.SecuritySettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server process's configuration. It is loaded and validated at startup, including certificates;
 * {@link ConfigurationReloader} reloads the parts that can change at runtime. Thread-safe.
 */
final class ServerConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(ServerConfiguration.class);
    private static final String REFRESH_INTERVAL = "WEED_TLS_CERT_REFRESH_INTERVAL";
    /** Roles that receive HTTP requests from other servers. */
    private static final Set<String> HTTP_PEER_ROLES = Set.of("master", "volume", "filer");
    /** Roles that use gRPC only as clients. */
    private static final Set<String> WITHOUT_GRPC = Set.of(WebDavCommand.ROLE, SftpCommand.ROLE, AdminCommand.ROLE);

    private static final Duration DEFAULT_REFRESH_INTERVAL = Duration.ofHours(5);

    private final ConfigurationLoader loader;
    private final List<String> files;
    private final Configuration initial;
    private final TlsSettings tls;
    private final Map<String, ServerTls> tlsByRole = new HashMap<>();
    private final Duration refreshInterval;
    private final PortProtection protection;

    private ServerConfiguration(
            ConfigurationLoader loader,
            List<String> files,
            Configuration initial,
            TlsSettings tls,
            Duration refreshInterval,
            PortProtection protection) {
        this.protection = protection;
        this.loader = loader;
        this.files = files;
        this.initial = initial;
        this.tls = tls;
        this.refreshInterval = refreshInterval;
    }

    /**
     * Loads the configuration files, and logs warnings about the configuration and flags.
     *
     * @param files files to load in addition to {@code security.toml}
     * @param roles the process's roles, such as {@code master} and {@code volume}
     * @throws StartException if a file cannot be parsed, or a setting is invalid or enables an unsupported security
     *     feature
     */
    static ServerConfiguration read(Invocation invocation, List<String> files, Set<String> roles)
            throws StartException {
        Map<String, String> environment = invocation.context().environment();
        ConfigurationLoader loader = ConfigurationFiles.of(invocation);
        List<String> names = new ArrayList<>(List.of("security"));
        names.addAll(files);
        try {
            Configuration configuration = loader.loadStrict(names, Configuration.of(environment));
            StartupChecks.log(invocation, configuration, roles);
            PortProtection protection = PortProtection.of(invocation, configuration);
            ServerConfiguration read = new ServerConfiguration(
                    loader,
                    names,
                    protection.addKeys(configuration),
                    new TlsSettings(configuration, invocation.context().files()),
                    refreshInterval(environment.getOrDefault(REFRESH_INTERVAL, "")),
                    protection);
            for (String role : roles) {
                read.tlsByRole.put(role, read.tlsOf(role));
                if (HTTP_PEER_ROLES.contains(role)) warnAboutMixedHttp(role, read.tls(role));
            }
            return read;
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Duration refreshInterval(String text) throws ConfigurationException {
        if (text.isEmpty()) return DEFAULT_REFRESH_INTERVAL;
        try {
            Duration interval = DurationText.parse(text);
            if (interval.isPositive()) return interval;
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(REFRESH_INTERVAL + ": " + e.getMessage(), e);
        }
        throw new ConfigurationException(REFRESH_INTERVAL + " must be positive, got " + text);
    }

    /**
     * Warns if TLS is enabled for only inbound or only outbound HTTP. Servers use a single scheme for all requests to
     * each other and for the URLs that they return to clients.
     */
    private static void warnAboutMixedHttp(String role, ServerTls tls) {
        if (tls.http().isPresent() && tls.outgoing().tls().isEmpty()) {
            LOG.warn(
                    "https.{}.cert is set but https.client.enabled is not: this server accepts only HTTPS but"
                            + " sends plain HTTP, which peers with the same configuration will reject",
                    role);
        } else if (tls.http().isEmpty() && tls.outgoing().tls().isPresent()) {
            LOG.warn(
                    "https.client.enabled is set but https.{}.cert is not: this server accepts only plain HTTP,"
                            + " but peers with the same configuration send HTTPS",
                    role);
        }
    }

    /**
     * Returns the white list and token keys.
     *
     * @param whiteList the white list from the command line, which is merged with the configured one
     */
    static SecuritySettings security(Configuration configuration, String whiteList) throws StartException {
        try {
            return SecuritySettings.of(configuration, whiteList);
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Logs which gRPC ports are unauthenticated, so that operators do not mistakenly assume they are protected.
     *
     * @param whiteList the white list from the command line
     */
    void logUnprotectedPorts(String whiteList) throws StartException {
        List<String> plain = tlsByRole.keySet().stream()
                .filter(role -> !WITHOUT_GRPC.contains(role) && tls(role).grpc().isEmpty())
                .sorted()
                .toList();
        if (plain.isEmpty()) return;
        SecuritySettings security = security(initial, whiteList);
        boolean isProtected =
                !security.clusterKey().isEmpty() || !security.whiteList().isEmpty();
        if (isProtected && security.trustsNetwork()) {
            LOG.warn(
                    "grpc.trustNetwork is set: any client that can reach the gRPC ports ({}) can read, modify and"
                            + " delete all files and obtain write tokens without authentication;"
                            + " only volume administration checks the white list. Restrict network access to these ports",
                    String.join(", ", plain));
        } else if (!isProtected) {
            LOG.info("no keys, white list or certificates are configured: any client that can reach this process's"
                    + " ports can read, modify and delete all files");
        }
    }

    PortProtection protection() {
        return protection;
    }

    Configuration initial() {
        return initial;
    }

    private ServerTls tlsOf(String role) throws ConfigurationException {
        if (role.equals(AdminCommand.ROLE)) return tls.withoutGrpc(role);
        return WITHOUT_GRPC.contains(role) ? tls.withoutPorts() : tls.server(role);
    }

    /** Returns the TLS settings for one of the roles given at startup. */
    ServerTls tls(String role) {
        return tlsByRole.getOrDefault(role, ServerTls.NONE);
    }

    TlsSettings tls() {
        return tls;
    }

    /** Returns the interval at which certificates are reloaded. */
    Duration refreshInterval() {
        return refreshInterval;
    }

    /**
     * Reloads the configuration files.
     *
     * @throws ConfigurationException if the new configuration is invalid or cannot be applied at runtime
     */
    Configuration reload() throws ConfigurationException {
        return protection.addKeys(loader.loadStrict(files, initial));
    }
}
