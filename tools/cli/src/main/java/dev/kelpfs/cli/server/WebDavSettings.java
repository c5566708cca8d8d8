package dev.kelpfs.cli.server;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.webdav.WebDavConfig;
import dev.kelpfs.webdav.WebDavServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the WebDAV server settings. Source: docs/webdav.md, Authentication. */
final class WebDavSettings {
    static final String ROLE = "webdav";
    private static final int MAX_MEBIBYTES = 1024;
    private static final String KIND = "WebDAV server";

    private WebDavSettings() {}

    /** Builds the configuration of a WebDAV server that shares its process with other servers. */
    static WebDavConfig config(
            ScopedFlags flags,
            ProcessContext context,
            HostAddresses hosts,
            SecuritySettings security,
            Identities identities)
            throws StartException {
        return config(flags, context, hosts.withoutGrpc(flags, 0, security), identities);
    }

    /**
     * Builds the configuration from the given server settings.
     *
     * @param identities identities loaded from files and the environment
     */
    static WebDavConfig config(ScopedFlags flags, ProcessContext context, ServerSettings server, Identities identities)
            throws StartException {
        requireReplication(flags);
        int chunkMebibytes = flags.integer("maxMB", 1, MAX_MEBIBYTES);
        WriteSpec.Place place = new WriteSpec.Place(
                flags.text("collection"), flags.text("replication"), flags.text("disk"), "", "", "");
        return new WebDavConfig(
                server,
                identities,
                root(flags),
                https(flags, context),
                flags.isOn("plainLogin"),
                new WebDavConfig.Storage(place, flags.isGiven("maxMB") ? chunkMebibytes << 20 : 0),
                S3Settings.proxies(flags));
    }

    private static void requireReplication(ScopedFlags flags) throws StartException {
        if (flags.text("replication").isEmpty()) return;
        try {
            ReplicaPlacement.parse(flags.text("replication"));
        } catch (IllegalArgumentException e) {
            throw new StartException("-" + flags.name("replication") + ": " + e.getMessage(), e);
        }
    }

    private static EntryPath root(ScopedFlags flags) throws StartException {
        try {
            return EntryPath.parse(flags.text("filer.path"));
        } catch (EntryPathException e) {
            throw new StartException("-" + flags.name("filer.path") + ": " + e.getMessage(), e);
        }
    }

    private static Optional<TlsSettings> https(ScopedFlags flags, ProcessContext context) throws StartException {
        if (flags.text("key.file").isEmpty() && flags.text("cert.file").isEmpty()) return Optional.empty();
        try {
            return Optional.of(new TlsSettings(
                    Configuration.of(Map.of(
                            Configuration.variable("https.webdav.cert"), flags.text("cert.file"),
                            Configuration.variable("https.webdav.key"), flags.text("key.file"))),
                    context.files()));
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Creates a WebDAV server that uses the in-process filer, which must be started first. */
    static Component component(WebDavConfig config, StandbyFiler filer) {
        Component local = new Component(
                KIND, ROLE, context -> WebDavServer.start(config, context.files(), context.environment()));
        return filer.gateway(local, filers -> component(config, filers));
    }

    /**
     * Creates a WebDAV server that connects to remote filers.
     *
     * @param filers the filer addresses
     */
    static Component component(WebDavConfig config, List<ServerAddress> filers) {
        return new Component(KIND, ROLE, context -> WebDavServer.start(config, filers, context.environment()));
    }
}
