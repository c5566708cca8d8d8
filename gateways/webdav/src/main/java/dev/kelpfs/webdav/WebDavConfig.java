package dev.kelpfs.webdav;

import static dev.kelpfs.flags.Setting.parsedBy;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.Setting;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.flags.SettingTable;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.ServerConfig;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.serving.TrustedProxies;
import java.util.List;
import java.util.Optional;

/** A WebDAV server's settings. Immutable. Source: docs/protocol/command-line.md, weed webdav. */
public final class WebDavConfig extends ServerConfig<WebDavConfig> {
    private static final SettingTable TABLE = new SettingTable();

    /** The identities from files and the environment; others are stored in the filer. */
    public static final Setting<Identities> IDENTITIES = TABLE.required();

    public static final Setting<EntryPath> ROOT = TABLE.flag(
            Flag.text("filer.path", "/", "directory exposed to clients as /; created if missing"),
            parsedBy(EntryPath::parse));

    /** The certificate for the {@code webdav} role; empty for plain HTTP. */
    public static final Setting<Optional<TlsSettings>> HTTPS = TABLE.of(
            WebDavConfig::https,
            Flag.text("key.file", "", "TLS private key file (PEM); reloaded when it changes")
                    .notSecret(),
            Flag.text("cert.file", "", "TLS certificate file (PEM); reloaded when it changes"));

    public static final Setting<Boolean> ACCEPTS_PLAIN_LOGINS = TABLE.flag(
            Flag.toggle("plainLogin", false, "accept passwords from remote hosts without TLS")
                    .notSecret(),
            SettingSource::isOn);

    public static final Setting<TrustedProxies> PROXIES = TABLE.flag(
            Flag.text(
                    "trustedProxies",
                    "",
                    "trusted remote proxies, e.g. 10.0.0.7,10.1.0.0/16; local proxies are always trusted"),
            parsedBy(TrustedProxies::of));

    public static final Setting<Storage> STORAGE = TABLE.of(
            WebDavConfig::storage,
            Flag.text("collection", "", "collection for new files; defaults to the path's storage rule"),
            Flag.text("replication", "", "replication for new files, e.g. 001; defaults to the path's storage rule"),
            Flag.text("disk", "", "disk type for new files, e.g. ssd; defaults to the path's storage rule"),
            Flag.integer(
                    "maxMB",
                    4,
                    "split larger files into chunks of this size; if not set, the filer's chunk size is used"));

    /**
     * Data placement for new files. Unset values default to the path rules.
     *
     * @param chunkBytes maximum chunk size; 0 leaves it unset
     */
    public record Storage(WriteSpec.Place place, int chunkBytes) {}

    private WebDavConfig(ServerSettings server, Settings settings) {
        super(server, settings, WebDavConfig::new);
    }

    /** Creates the default settings with the given {@link #IDENTITIES}. */
    public WebDavConfig(ServerSettings server, Identities identities) {
        this(server, TABLE.defaults().with(IDENTITIES, identities));
    }

    /** Returns the flags that the settings are read from. */
    public static List<Flag> flags() {
        return TABLE.flags();
    }

    private static Optional<TlsSettings> https(SettingSource source) throws ConfigurationException {
        if (source.text("key.file").isEmpty() && source.text("cert.file").isEmpty()) return Optional.empty();
        Configuration files = Configuration.empty()
                .with("https.webdav.cert", source.text("cert.file"), source.name("cert.file"))
                .with("https.webdav.key", source.text("key.file"), source.name("key.file"));
        return Optional.of(new TlsSettings(files, source.files()));
    }

    private static Storage storage(SettingSource source) {
        source.parse("replication", ReplicaPlacement::parse);
        return new Storage(
                new WriteSpec.Place(
                        source.text("collection"), source.text("replication"), source.text("disk"), "", "", ""),
                source.isGiven("maxMB") ? source.integer("maxMB", 1, 1024) << 20 : 0);
    }
}
