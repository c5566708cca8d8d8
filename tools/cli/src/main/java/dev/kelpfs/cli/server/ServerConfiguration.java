package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.configuration.ConfigurationFiles;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.ConfigurationLoader;
import dev.kelpfs.core.config.DurationText;
import dev.kelpfs.core.tls.ServerTls;
import dev.kelpfs.core.tls.TlsSettings;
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
 * The configuration of a server process. It is read and checked at the start, certificates included;
 * {@link ConfigurationReloader} reloads the parts that may change later. Safe for all threads.
 */
final class ServerConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(ServerConfiguration.class);
    private static final String REFRESH_INTERVAL = "WEED_TLS_CERT_REFRESH_INTERVAL";
    /** Servers that others call over HTTP. */
    private static final Set<String> CALLED_BY_OTHERS = Set.of("master", "volume", "filer");
    /** Servers that only call others by gRPC. */
    private static final Set<String> WITHOUT_GRPC = Set.of(WebDavSettings.ROLE, SftpSettings.ROLE, AdminSettings.ROLE);
    private static final Duration DEFAULT_REFRESH_INTERVAL = Duration.ofHours(5);

    private final ConfigurationLoader loader;
    private final List<String> files;
    private final Configuration atStart;
    private final TlsSettings tls;
    private final Map<String, ServerTls> tlsByRole = new HashMap<>();
    private final Duration refreshInterval;

    private ServerConfiguration(
            ConfigurationLoader loader, List<String> files, Configuration atStart, TlsSettings tls, Duration refreshInterval) {
        this.loader = loader;
        this.files = files;
        this.atStart = atStart;
        this.tls = tls;
        this.refreshInterval = refreshInterval;
    }

    /**
     * Reads the files, and logs warnings about them and about the flags.
     *
     * @param files beside {@code security.toml}
     * @param roles roles of the process, such as {@code master} and {@code volume}
     * @throws StartException if a file cannot be parsed, or a setting is invalid or a protection that is not built yet
     */
    static ServerConfiguration read(Invocation invocation, List<String> files, Set<String> roles) throws StartException {
        Map<String, String> environment = invocation.context().environment();
        ConfigurationLoader loader = ConfigurationFiles.of(invocation);
        List<String> names = new ArrayList<>(List.of("security"));
        names.addAll(files);
        try {
            Configuration configuration = loader.loadIntact(names, Configuration.of(environment));
            StartupChecks.log(invocation, configuration, roles);
            ServerConfiguration read = new ServerConfiguration(
                    loader, names, configuration, new TlsSettings(configuration, invocation.context().files()),
                    refreshInterval(environment.getOrDefault(REFRESH_INTERVAL, "")));
            for (String role : roles) {
                read.tlsByRole.put(role, read.tlsOf(role));
                if (CALLED_BY_OTHERS.contains(role)) warnOfMixedHttp(role, read.tls(role));
            }
            return read;
        } catch (ConfigurationException wrong) {
            throw new StartException(String.valueOf(wrong.getMessage()), wrong);
        }
    }

    private static Duration refreshInterval(String text) throws ConfigurationException {
        if (text.isEmpty()) return DEFAULT_REFRESH_INTERVAL;
        try {
            Duration interval = DurationText.parse(text);
            if (interval.isPositive()) return interval;
        } catch (IllegalArgumentException unreadable) {
            throw new ConfigurationException(REFRESH_INTERVAL + ": " + unreadable.getMessage(), unreadable);
        }
        throw new ConfigurationException(REFRESH_INTERVAL + " must be positive, got " + text);
    }

    /**
     * Warns if only a part of the HTTP settings uses TLS: servers use one scheme for all requests to each other and for
     * the URLs that clients get.
     */
    private static void warnOfMixedHttp(String role, ServerTls tls) {
        if (tls.http().isPresent() && tls.outgoing().tls().isEmpty()) {
            LOG.warn("https.{}.cert is set but https.client.enabled is not: this server accepts only HTTPS but" + " sends plain HTTP, which peers with the same configuration will reject", role);
        } else if (tls.http().isEmpty() && tls.outgoing().tls().isPresent()) {
            LOG.warn("https.client.enabled is set but https.{}.cert is not: this server accepts only plain HTTP," + " but peers with the same configuration send HTTPS", role);
        }
    }

    /** White list and token keys. @param whiteList of the command line; the configuration's is added */
    static SecuritySettings security(Configuration configuration, String whiteList) throws StartException {
        try {
            return SecuritySettings.of(configuration, whiteList);
        } catch (ConfigurationException wrong) {
            throw new StartException(String.valueOf(wrong.getMessage()), wrong);
        }
    }

    /**
     * Says which gRPC ports are open to everybody, so that nobody takes a protection for granted that is not there. @param whiteList of the
     * command line
     */
    void logWhatIsOpen(String whiteList) throws StartException {
        List<String> plain = tlsByRole.keySet().stream()
                .filter(role -> !WITHOUT_GRPC.contains(role) && tls(role).grpc().isEmpty()).sorted().toList();
        if (plain.isEmpty()) return;
        SecuritySettings security = security(atStart, whiteList);
        boolean isProtected = !security.clusterKey().isEmpty() || !security.whiteList().isEmpty();
        if (isProtected && security.trustsNetwork()) {
            LOG.warn("grpc.trustNetwork is set: any client that can reach the gRPC ports ({}) can read, modify and" + " delete all files and obtain write tokens without authentication;" + " only volume administration checks the white list. Restrict network access to these ports", String.join(", ", plain));
        } else if (!isProtected) {
            LOG.info("no keys, white list or certificates are configured: any client that can reach this process's" + " ports can read, modify and delete all files");
        }
    }

    Configuration atStart() {
        return atStart;
    }

    private ServerTls tlsOf(String role) throws ConfigurationException {
        if (role.equals(AdminSettings.ROLE)) return tls.withoutGrpc(role);
        return WITHOUT_GRPC.contains(role) ? tls.withoutPorts() : tls.server(role);
    }

    /** The TLS settings of one of the roles given at the start. */
    ServerTls tls(String role) {
        return tlsByRole.getOrDefault(role, ServerTls.NONE);
    }

    TlsSettings tls() {
        return tls;
    }

    /** Interval at which certificates are reloaded. */
    Duration refreshInterval() {
        return refreshInterval;
    }

    /** Reads the files again. @throws ConfigurationException if they cannot replace the current configuration */
    Configuration readAgain() throws ConfigurationException {
        return loader.loadIntact(files, atStart);
    }
}
