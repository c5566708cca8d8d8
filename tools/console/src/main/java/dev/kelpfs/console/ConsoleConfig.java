package dev.kelpfs.console;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.Setting;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.flags.SettingTable;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.ldap.LdapDirectory;
import dev.kelpfs.identity.ldap.LdapSection;
import dev.kelpfs.serving.ServerConfig;
import dev.kelpfs.serving.ServerSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The console's settings. Immutable. Source: docs/protocol/command-line.md, weed admin. */
public final class ConsoleConfig extends ServerConfig<ConsoleConfig> {
    private static final SettingTable TABLE = new SettingTable();

    /** The identities from files and the environment; others are stored in the filer. */
    public static final Setting<Identities> IDENTITIES = TABLE.required();

    /** At least one. */
    public static final Setting<List<ServerAddress>> MASTERS = TABLE.required();

    /** The S3 gateway endpoint that the console uses; empty while none is known. */
    public static final Setting<Supplier<Optional<URI>>> GATEWAY = TABLE.value(Optional::empty);

    /** The directory for chart history; empty to not persist it. */
    public static final Setting<Optional<Path>> DIRECTORY = TABLE.value(Optional.empty());

    /** An administrator login, accepted in addition to access keys. */
    public static final Setting<Optional<Login>> LOGIN = TABLE.value(Optional.empty());

    /** If empty, links use the console's host name. */
    public static final Setting<Optional<URI>> PUBLIC_GATEWAY = TABLE.flag(
            Flag.text("s3.url", "", "public URL of the S3 gateway for links, such as https://s3.example.com"),
            ConsoleConfig::gatewayUrl);

    /** The port of the Iceberg REST catalog in connection snippets; 0 for no snippets, and empty to ask the S3 gateway. */
    public static final Setting<Optional<Integer>> CATALOG_PORT = TABLE.value(Optional.empty());

    /** Has no trailing slash. */
    public static final Setting<String> URL_PREFIX = TABLE.flag(
            Flag.text(
                    "urlPrefix",
                    "",
                    "path prefix, such as /kelp, when a reverse proxy forwards requests without stripping it"),
            ConsoleConfig::urlPrefix);

    public static final Setting<Boolean> READ_ONLY =
            TABLE.flag(Flag.toggle("readOnly", false, "reject all changes"), SettingSource::isOn);

    /** The identity providers that users can also log in with. */
    public static final Setting<List<ProviderLogin>> PROVIDERS =
            TABLE.of(source -> ProviderLogin.all(source.configuration(), source.files()));

    /** The directory whose users can also log in. */
    public static final Setting<Optional<LdapDirectory>> LDAP =
            TABLE.of(source -> LdapSection.read(source.configuration(), source.files()));

    /** A username and password. */
    public record Login(String user, String password) {
        /** Omits the password, to keep it out of logs. */
        @Override
        public String toString() {
            return user;
        }
    }

    private ConsoleConfig(ServerSettings server, Settings settings) {
        super(server, settings, ConsoleConfig::new);
    }

    /** Creates the default settings. */
    public ConsoleConfig(ServerSettings server, Identities identities, List<ServerAddress> masters) {
        this(server, TABLE.defaults().with(IDENTITIES, identities).with(MASTERS, List.copyOf(masters)));
    }

    /** Returns the flags that the settings are read from. */
    public static List<Flag> flags() {
        return TABLE.flags();
    }

    /** Returns the S3 gateway URL in a flag, or empty if the flag has no value. */
    public static Optional<URI> gatewayUrl(SettingSource source, String flag) {
        String url = source.text(flag);
        if (url.isEmpty()) return Optional.empty();
        if (url.matches("https?://[^/?#@\\s]+/?")) return Optional.of(URI.create(url.replaceFirst("/$", "")));
        throw source.invalid(flag, "must be a URL such as https://s3.example.com, got " + url);
    }

    private static String urlPrefix(SettingSource source, String flag) {
        String prefix = source.text(flag).replaceFirst("/+$", "");
        if (prefix.matches("(/[A-Za-z0-9._~-]+)*")) return prefix;
        throw source.invalid(flag, "must be a path such as /kelp, got " + source.text(flag));
    }
}
