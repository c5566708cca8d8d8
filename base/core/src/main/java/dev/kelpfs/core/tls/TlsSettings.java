package dev.kelpfs.core.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.core.token.ClusterKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a process's TLS settings from its configuration. Incomplete settings are rejected, so that a server never
 * falls back to plaintext by accident. Tracks every instance it creates so that {@link #refresh} can reload them.
 * Thread-safe.
 *
 * <p>Source: docs/protocol/configuration.md, TLS between servers, HTTPS. SeaweedFS falls back to plaintext if a
 * certificate is missing.
 */
public final class TlsSettings {
    /** Configuration keys shared by all servers and tools. */
    public static final List<KnownKey> KEYS = Stream.of(
                    KnownKey.read("grpc", "ca", "allowed_wildcard_domain"),
                    KnownKey.read("grpc.client", "cert", "key"),
                    KnownKey.read("https.client", "enabled", "cert", "key", "ca", "insecure_skip_verify"),
                    // HTTPS for the admin console. Its outgoing calls use the grpc.client certificate.
                    KnownKey.read("https.admin", "cert", "key", "ca"),
                    KnownKey.read("tls", "min_version", "max_version", "cipher_suites"))
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableList());

    private final Configuration configuration;
    private final TextFileReader files;
    private final TlsProtocols versions;

    @GuardedBy("this")
    private final List<Tls> created = new ArrayList<>();

    /**
     * Creates the settings from a configuration.
     *
     * @throws ConfigurationException if a {@code tls.*} key has an unsupported value
     */
    public TlsSettings(Configuration configuration, TextFileReader files) throws ConfigurationException {
        this.configuration = configuration;
        this.files = files;
        this.versions = TlsProtocols.of(configuration);
    }

    /**
     * Returns the configuration keys for one server type.
     *
     * @param component {@code master}, {@code volume}, etc.
     */
    public static List<KnownKey> keysOf(String component) {
        return Stream.of(
                        KnownKey.read(
                                "grpc." + component, "cert", "key", "client_cert", "client_key", "allowed_commonNames"),
                        KnownKey.read("https." + component, "cert", "key", "ca"))
                .flatMap(List::stream)
                .collect(Collectors.toUnmodifiableList());
    }

    /**
     * Returns the settings for a server.
     *
     * @param component {@code master}, {@code volume}, {@code filer} or {@code s3}
     * @throws ConfigurationException if a file is missing, unusable or mismatched; the message names the file and its
     *     setting
     */
    public ServerTls server(String component) throws ConfigurationException {
        return new ServerTls(https(component), outgoingHttp(), grpc(component), outgoingGrpc(component));
    }

    /**
     * Returns the settings for a server that only makes outgoing calls, using the {@code grpc.client} certificate for
     * gRPC. Throws the same exceptions as {@link #server}.
     */
    public ServerTls withoutPorts() throws ConfigurationException {
        return new ServerTls(Optional.empty(), outgoingHttp(), Optional.empty(), outgoingGrpc("client"));
    }

    /**
     * Returns the settings for a server that listens on HTTP only and makes outgoing calls as in {@link #withoutPorts}.
     *
     * @param component {@code admin}
     */
    public ServerTls withoutGrpc(String component) throws ConfigurationException {
        return new ServerTls(https(component), outgoingHttp(), Optional.empty(), outgoingGrpc("client"));
    }

    /**
     * Returns the settings for a command-line tool, from {@code grpc.client}, {@code https.client} and the JWT keys.
     * Throws the same exceptions as {@link #server}.
     */
    public ClientTls client() throws ConfigurationException {
        String key = ClusterKey.textOf(
                configuration.text("jwt.signing.key", ""), configuration.text("jwt.filer_signing.key", ""),
                configuration.text("jwt.signing.read.key", ""), configuration.text("jwt.filer_signing.read.key", ""));
        return new ClientTls(outgoingHttp(), outgoingGrpc("client"), new ClusterKey(key));
    }

    /** Returns the settings for HTTP requests to servers, from {@code https.client}. */
    public PeerHttpSettings outgoingHttp() throws ConfigurationException {
        if (!configuration.flag("https.client.enabled", false)) return PeerHttpSettings.PLAIN;
        Tls.Origin origin =
                new Tls.Origin(file("https.client.cert"), file("https.client.key"), file("https.client.ca"));
        requireBoth(origin, "https.client.cert", "https.client.key");
        boolean trustsAll = configuration.flag("https.client.insecure_skip_verify", false);
        return PeerHttpSettings.over(track(
                trustsAll
                        ? Tls.clientThatTrustsAll(origin, files, versions)
                        : Tls.client(origin, files, versions, ReloadableAuthorities.Hosts.CHECKED)));
    }

    /**
     * Returns the settings for outgoing gRPC calls using the component's certificate, or empty (plaintext) if it has
     * none.
     *
     * @param component a server type as in {@link #server}, or {@code client} for tools
     */
    public Optional<Tls> outgoingGrpc(String component) throws ConfigurationException {
        String section = "grpc." + component;
        Tls.Origin asClient = origin(section + ".client_cert", section + ".client_key");
        requireBoth(asClient, section + ".client_cert", section + ".client_key");
        Tls.Origin asServer = origin(section + ".cert", section + ".key");
        requireBoth(asServer, section + ".cert", section + ".key");
        Tls.Origin origin = asClient.certificate().isPresent() ? asClient : asServer;
        if (origin.certificate().isEmpty()) {
            requireNoAuthority(section);
            return Optional.empty();
        }
        requireAuthority(origin);
        return Optional.of(track(Tls.client(origin, files, versions, ReloadableAuthorities.Hosts.NOT_CHECKED)));
    }

    /**
     * Reloads all certificates, keys and CAs. An endpoint with a broken file keeps its previous settings.
     *
     * @return one message per error
     */
    public synchronized List<String> refresh() {
        List<String> problems = new ArrayList<>();
        for (Tls tls : created) {
            try {
                tls.refresh();
            } catch (ConfigurationException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return problems.stream().distinct().toList();
    }

    /** Returns whether any TLS endpoint has been created and therefore needs refreshing. */
    public synchronized boolean isUsed() {
        return !created.isEmpty();
    }

    private Optional<Tls> https(String component) throws ConfigurationException {
        String section = "https." + component;
        Tls.Origin origin = new Tls.Origin(file(section + ".cert"), file(section + ".key"), file(section + ".ca"));
        requireBoth(origin, section + ".cert", section + ".key");
        if (origin.certificate().isPresent())
            return Optional.of(track(Tls.server(origin, files, versions, AllowedCommonNames.ALL)));
        if (origin.authorities().isEmpty()) return Optional.empty();
        throw new ConfigurationException(section + ".ca is set by " + configuration.origin(section + ".ca") + ", but "
                + section + ".cert and .key are not, so client certificates cannot be requested;"
                + " set them, or remove the ca setting");
    }

    private Optional<Tls> grpc(String component) throws ConfigurationException {
        String section = "grpc." + component;
        Tls.Origin origin = origin(section + ".cert", section + ".key");
        requireBoth(origin, section + ".cert", section + ".key");
        String names = configuration.text(section + ".allowed_commonNames", "");
        if (origin.certificate().isPresent()) {
            requireAuthority(origin);
            AllowedCommonNames clients =
                    AllowedCommonNames.of(names, configuration.text("grpc.allowed_wildcard_domain", ""));
            return Optional.of(track(Tls.server(origin, files, versions, clients)));
        }
        if (names.isBlank()) {
            requireNoAuthority(section);
            return Optional.empty();
        }
        throw new ConfigurationException(section + ".allowed_commonNames is set by "
                + configuration.origin(section + ".allowed_commonNames") + ", but " + section
                + ".cert and .key are not, so clients present no common name; set them, or remove allowed_commonNames");
    }

    private Tls.Origin origin(String certificate, String key) {
        return new Tls.Origin(file(certificate), file(key), file("grpc.ca"));
    }

    private Optional<ConfiguredFile> file(String setting) {
        return ConfiguredFile.of(configuration, setting);
    }

    private void requireBoth(Tls.Origin origin, String certificate, String key) throws ConfigurationException {
        if (origin.certificate().isPresent() == origin.key().isPresent()) return;
        String configuredKey = origin.certificate().isPresent() ? certificate : key;
        String missing = origin.certificate().isPresent() ? key : certificate;
        throw new ConfigurationException(configuredKey + " is set by " + configuration.origin(configuredKey) + ", but "
                + missing + " is not; set both, or neither for plaintext");
    }

    private static void requireAuthority(Tls.Origin origin) throws ConfigurationException {
        if (origin.authorities().isPresent()) return;
        throw new ConfigurationException(
                origin.certificate().map(ConfiguredFile::toString).orElse("a certificate")
                        + " also requires grpc.ca, the CA certificate that servers and clients use to authenticate each other");
    }

    /**
     * Rejects a {@code grpc.ca} setting without a certificate. A configured CA signals that gRPC should be encrypted,
     * so the process must not fall back to plaintext.
     */
    private void requireNoAuthority(String section) throws ConfigurationException {
        if (file("grpc.ca").isEmpty()) return;
        throw new ConfigurationException(
                "grpc.ca is set by " + configuration.origin("grpc.ca") + ", but " + section + ".cert and " + section
                        + ".key are not, so this process would use plaintext gRPC; set them, or remove grpc.ca");
    }

    private synchronized Tls track(Tls tls) {
        created.add(tls);
        return tls;
    }

    /**
     * The TLS settings of one server. An empty value means plaintext.
     *
     * @param http settings for the HTTP port
     * @param outgoing settings for HTTP requests to other servers
     * @param grpc settings for the gRPC port
     * @param outgoingGrpc settings for gRPC calls to other servers
     */
    public record ServerTls(
            Optional<Tls> http, PeerHttpSettings outgoing, Optional<Tls> grpc, Optional<Tls> outgoingGrpc) {
        /** Plaintext everywhere. */
        public static final ServerTls NONE =
                new ServerTls(Optional.empty(), PeerHttpSettings.PLAIN, Optional.empty(), Optional.empty());
    }
}
