package dev.kelpfs.s3;

import static dev.kelpfs.flags.Setting.between;
import static dev.kelpfs.flags.Setting.mebibytes;
import static dev.kelpfs.flags.Setting.parsedBy;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.Setting;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.flags.SettingTable;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.ldap.LdapDirectory;
import dev.kelpfs.identity.ldap.LdapSection;
import dev.kelpfs.s3.lifecycle.LifecycleRun;
import dev.kelpfs.s3.monitoring.AuditSettings;
import dev.kelpfs.s3.notification.EventTarget;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.table.CatalogSettings;
import dev.kelpfs.serving.ServerConfig;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.serving.TrustedProxies;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** An S3 gateway's settings. Immutable. Source: docs/protocol/command-line.md, weed s3. */
public final class S3Config extends ServerConfig<S3Config> {
    private static final SettingTable TABLE = new SettingTable();
    private static final int OCTAL = 8;
    private static final Duration MIN_LIFECYCLE_DAY = Duration.ofSeconds(10);

    /** The configured identities; if empty, those stored in the filer are used, and if there are none, an initial key is created. */
    public static final Setting<Identities> IDENTITIES = TABLE.required();

    /** The key source for server-side encryption. */
    public static final Setting<KeySource> ENCRYPTION = TABLE.value(KeySource.FILER);

    /** The directory whose users can request sessions. */
    public static final Setting<Optional<LdapDirectory>> LDAP =
            TABLE.of(source -> LdapSection.read(source.configuration(), source.files()));

    /** The buckets to create at startup if missing. */
    public static final Setting<List<String>> BUCKETS = TABLE.value(List.of());

    /** The table buckets to create at startup if missing. */
    public static final Setting<List<String>> TABLE_BUCKETS = TABLE.value(List.of());

    /** The port of the Iceberg REST catalog; empty for none. */
    public static final Setting<Optional<CatalogPort>> CATALOG_PORT = TABLE.value(Optional.empty());

    /** The targets for bucket events. */
    public static final Setting<EventTarget.Factory> EVENTS = TABLE.value(EventTarget.Factory.NONE);

    /** The maximum time between bytes sent to a client during a copy or multipart completion; the first byte may take twice as long. */
    public static final Setting<Duration> KEEP_ALIVE_INTERVAL = TABLE.value(Duration.ofSeconds(10));

    /** The gateway's own certificate and port; empty to use the settings shared by all servers. */
    public static final Setting<Optional<Https>> HTTPS = TABLE.of(
            S3Config::https,
            Flag.integer(
                    "port.https",
                    0,
                    "additional TLS port; with 0, the main port uses TLS if a certificate is configured"),
            Flag.text("key.file", "", "TLS private key in PEM format; reloaded when it changes")
                    .notSecret(),
            Flag.text("cert.file", "", "TLS certificate in PEM format; reloaded when it changes"),
            Flag.text("cacert.file", "", "CA certificate for verifying clients, used with -tlsVerifyClientCert"),
            Flag.toggle("tlsVerifyClientCert", false, "require client certificates signed by the CA in -cacert.file"));

    public static final Setting<BucketHosts> HOSTS = TABLE.flag(
            Flag.text(
                    "domainName",
                    "",
                    "domains for virtual-hosted-style requests, such as s3.example.com for pictures.s3.example.com"),
            parsedBy(BucketHosts::of));

    public static final Setting<BucketHosts> WEBSITE_HOSTS = TABLE.flag(
            Flag.text(
                    "websiteDomain",
                    "web.localhost",
                    "domains for static websites, such as web.example.com for blog.web.example.com"),
            parsedBy(BucketHosts::of));

    /** The host name that clients use in signatures; empty if unset. */
    public static final Setting<String> SIGNED_HOST = TABLE.flag(
            Flag.text(
                    "externalUrl",
                    "",
                    "URL that clients use, if a proxy does not forward it; defaults to S3_EXTERNAL_URL"),
            S3Config::signedHost);

    /** The URL that clients use, without a trailing slash; empty if unset. */
    public static final Setting<String> EXTERNAL_URL = TABLE.of(
            source -> source.textOrVariable("externalUrl", "S3_EXTERNAL_URL").replaceFirst("/+$", ""));

    public static final Setting<CatalogSettings> CATALOG = TABLE.of(
            S3Config::catalog,
            Flag.text(
                            "iceberg.credentialRole",
                            "",
                            "role whose policies further limit the credentials that the Iceberg catalog vends")
                    .notSecret(),
            Flag.integer(
                            "iceberg.credentialDurationSeconds",
                            3600,
                            "lifetime of the credentials and tokens that the Iceberg catalog issues")
                    .notSecret(),
            Flag.duration(
                    "iceberg.maintenanceInterval",
                    "1h",
                    "time between maintenance runs on a table; 0 disables maintenance"));

    public static final Setting<TrustedProxies> PROXIES = TABLE.flag(
            Flag.text(
                    "trustedProxies",
                    "",
                    "trusted remote proxies, such as 10.0.0.7,10.1.0.0/16; local proxies are always trusted"),
            parsedBy(TrustedProxies::of));

    public static final Setting<List<String>> ALLOWED_ORIGINS = TABLE.flag(
            Flag.text(
                    "allowedOrigins",
                    "",
                    "CORS origins allowed for buckets without CORS rules, such as https://a.example, or * for all"),
            SettingSource::items);

    public static final Setting<Optional<AuditSettings>> AUDIT = TABLE.flag(
            Flag.text(
                    "auditLogConfig",
                    "",
                    "JSON file that sets the audit log destination: file, or fluent_host and fluent_port"),
            (source, flag) -> source.file(
                    flag, json -> AuditSettings.parse(json, source.environment().getOrDefault("ENVIRONMENT", ""))));

    public static final Setting<IamApi.Access> IAM = TABLE.of(
            S3Config::iam,
            Flag.toggle("iam", true, "serve IAM and STS on the S3 port"),
            Flag.toggle("iam.readOnly", false, "reject IAM changes to users, roles and policies"));

    public static final Setting<Boolean> ENCRYPTS_DATA = TABLE.flag(
            Flag.toggle(
                    "encryptVolumeData",
                    false,
                    "encrypt all data before sending it to volume servers; the keys are stored in the filer"),
            SettingSource::isOn);

    public static final Setting<Boolean> DELETES_FULL_BUCKETS = TABLE.flag(
            Flag.toggle(
                    "allowDeleteBucketNotEmpty",
                    false,
                    "allow deleting non-empty buckets, unless they have Object Lock enabled"),
            SettingSource::isOn);

    public static final Setting<Boolean> CREATES_BUCKETS = TABLE.flag(
            Flag.toggle("autoCreateBucket", false, "create a missing bucket when an administrator uploads to it"),
            SettingSource::isOn);

    public static final Setting<Integer> FILE_MODE = TABLE.flag(
            Flag.text("defaultFileMode", "", "octal file mode of new objects when accessed as files; defaults to 0660"),
            S3Config::fileMode);

    /** In whole seconds. */
    public static final Setting<Duration> LIFECYCLE_DAY = TABLE.flag(
            Flag.duration("lifecycleDay", "24h", "length of a day in lifecycle rules; shorten it for testing"),
            S3Config::lifecycleDay);

    public static final Setting<Duration> IDLE_TIMEOUT = TABLE.flag(
            Flag.integer("idleTimeout", 120, "seconds after which an idle connection is closed"),
            (source, flag) -> Duration.ofSeconds(source.integer(flag, 1, 86_400)));

    public static final Setting<Long> CONCURRENT_UPLOAD_BYTES = TABLE.flag(
            Flag.integer(
                    "concurrentUploadLimitMB",
                    0,
                    "maximum total size of in-flight uploads before new ones wait; 0 for unlimited"),
            mebibytes(0));

    public static final Setting<Integer> CONCURRENT_UPLOADS = TABLE.flag(
            Flag.integer(
                    "concurrentFileUploadLimit",
                    0,
                    "maximum number of in-flight uploads before new ones wait; 0 for unlimited"),
            between(0, 1 << 30));

    /**
     * Client-facing TLS. The files are reloaded when they change.
     *
     * @param settings the settings of the {@code s3} component
     * @param port the HTTPS port, or 0 to use only the port in {@link ServerSettings}
     */
    public record Https(TlsSettings settings, int port) {}

    /**
     * Where the Iceberg REST catalog listens.
     *
     * @param port 0 for any free port
     * @param isRequired whether the gateway fails to start if the port is taken, rather than run without the catalog
     */
    public record CatalogPort(int port, boolean isRequired) {}

    private S3Config(ServerSettings server, Settings settings) {
        super(server, settings, S3Config::new);
    }

    /** Creates the default settings with the given {@link #IDENTITIES}. */
    public S3Config(ServerSettings server, Identities identities) {
        this(server, TABLE.defaults().with(IDENTITIES, identities));
    }

    /** Returns the flags that the settings are read from. */
    public static List<Flag> flags() {
        return TABLE.flags();
    }

    private static Optional<Https> https(SettingSource source) throws ConfigurationException {
        int port = source.optionalPort("port.https").orElse(0);
        if (source.text("key.file").isEmpty() && source.text("cert.file").isEmpty()) {
            if (port == 0) return Optional.empty();
            throw source.invalid(
                    "port.https", "requires " + source.name("key.file") + " and " + source.name("cert.file"));
        }
        if (port == source.port("port")) {
            throw source.invalid(
                    "port.https",
                    "and " + source.name("port") + " are both " + port
                            + "; omit the former to use TLS on a single port");
        }
        Configuration files = Configuration.empty()
                .with("https.s3.cert", source.text("cert.file"), source.name("cert.file"))
                .with("https.s3.key", source.text("key.file"), source.name("key.file"));
        if (source.isOn("tlsVerifyClientCert")) {
            if (source.text("cacert.file").isEmpty())
                throw source.invalid("tlsVerifyClientCert", "requires " + source.name("cacert.file"));
            files = files.with("https.s3.ca", source.text("cacert.file"), source.name("cacert.file"));
        }
        return Optional.of(new Https(new TlsSettings(files, source.files()), port));
    }

    /** Returns a URL's host in the form used in request signatures, without the scheme's default port. */
    private static String signedHost(SettingSource source, String flag) {
        String url = source.textOrVariable(flag, "S3_EXTERNAL_URL");
        if (url.isEmpty()) return "";
        URI parsed = source.blaming(flag, () -> URI.create(url));
        if (parsed.getHost() == null)
            throw source.invalid(flag, "must be a URL such as https://s3.example.com, got " + url);
        int defaultPort = "https".equals(parsed.getScheme()) ? 443 : 80;
        return parsed.getHost()
                + (parsed.getPort() < 0 || parsed.getPort() == defaultPort ? "" : ":" + parsed.getPort());
    }

    private static CatalogSettings catalog(SettingSource source) {
        Duration interval = source.duration("iceberg.maintenanceInterval");
        if (interval.isNegative()) throw source.invalid("iceberg.maintenanceInterval", "must not be negative");
        return new CatalogSettings(
                source.text("iceberg.credentialRole"),
                Duration.ofSeconds(source.integer("iceberg.credentialDurationSeconds", 60, 43_200)),
                source.environment().getOrDefault("S3TABLES_DEFAULT_BUCKET", ""),
                interval);
    }

    private static IamApi.Access iam(SettingSource source) {
        if (!source.isOn("iam")) return IamApi.Access.NONE;
        return source.isOn("iam.readOnly") ? IamApi.Access.READS : IamApi.Access.CHANGES;
    }

    private static int fileMode(SettingSource source, String flag) {
        String mode = source.text(flag);
        if (mode.isEmpty()) return FileModeTree.DEFAULT_MODE;
        if (mode.matches("0*[0-7]{1,3}")) return Integer.parseInt(mode, OCTAL);
        throw source.invalid(flag, "must be an octal file mode such as 0644, got " + mode);
    }

    private static Duration lifecycleDay(SettingSource source, String flag) {
        Duration day = source.duration(flag);
        if (day.compareTo(MIN_LIFECYCLE_DAY) >= 0 && day.compareTo(LifecycleRun.DAY) <= 0)
            return day.truncatedTo(ChronoUnit.SECONDS);
        throw source.invalid(flag, "must be between 10s and 24h");
    }
}
