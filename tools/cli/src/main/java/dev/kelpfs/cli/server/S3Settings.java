package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Keys;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.s3.encryption.KeySource;
import dev.kelpfs.s3.kms.KmsSection;
import dev.kelpfs.s3.lifecycle.LifecycleRun;
import dev.kelpfs.s3.monitoring.AuditSettings;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.store.FileModeTree;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.serving.TrustedProxies;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the S3 gateway settings, and prints the access key generated on first start. Source: docs/protocol/s3.md,
 * Identities.
 */
final class S3Settings {
    static final String ROLE = "s3";
    private static final String KEY_ID = "AWS_ACCESS_KEY_ID";
    private static final String SECRET = "AWS_SECRET_ACCESS_KEY";
    private static final int KEY_ID_PREFIX_LENGTH = 8;
    private static final long MIB = 1 << 20;
    private static final int MAX_MIB = 1 << 30;
    private static final int MAX_IDLE_SECONDS = 86_400;
    private static final int OCTAL = 8;
    private static final Duration MIN_LIFECYCLE_DAY = Duration.ofSeconds(10);

    private S3Settings() {}

    static S3Config config(
            ScopedFlags flags, Configuration configuration, ProcessContext context, ServerSettings server)
            throws StartException {
        return new S3Config(LocalSocketFlag.apply(flags, server, "s3"), identities(flags, context))
                .withHosts(BucketHosts.of(flags.text("domainName")))
                .withHttps(https(flags, context, server.listeners().httpPort()))
                .withEncryption(encryption(flags, configuration, context))
                .withAudit(audit(flags, context))
                .withEvents(new EventQueues(context.files()))
                .withOptions(options(flags, context));
    }

    /** Returns the encryption settings. The KMS may also be configured in the identities file, as in SeaweedFS. */
    private static KeySource encryption(ScopedFlags flags, Configuration configuration, ProcessContext context)
            throws StartException {
        String path = flags.text("config");
        try {
            KeySource source = S3Keys.encryption(configuration, context.files());
            if (source.service().isPresent() || path.isEmpty()) return source;
            return source.withService(
                    KmsSection.read(context.files().read(LocalPath.of(path)).orElse("{}"), context.files()));
        } catch (ConfigurationException | IOException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static S3Config.Options options(ScopedFlags flags, ProcessContext context) throws StartException {
        String url = flags.text("externalUrl").isEmpty()
                ? context.environment().getOrDefault("S3_EXTERNAL_URL", "")
                : flags.text("externalUrl");
        return new S3Config.Options(
                signedHost(url, "-" + flags.name("externalUrl")),
                items(flags.text("allowedOrigins")),
                flags.isOn("allowDeleteBucketNotEmpty"),
                flags.isOn("autoCreateBucket"),
                flags.isOn("encryptVolumeData"),
                fileMode(flags),
                lifecycleDay(flags),
                new S3Config.Transfers(
                        flags.integer("concurrentUploadLimitMB", 0, MAX_MIB) * MIB,
                        flags.integer("concurrentFileUploadLimit", 0, MAX_MIB),
                        Duration.ofSeconds(flags.integer("idleTimeout", 1, MAX_IDLE_SECONDS))),
                iam(flags),
                proxies(flags));
    }

    static TrustedProxies proxies(ScopedFlags flags) throws StartException {
        try {
            return TrustedProxies.of(flags.text("trustedProxies"));
        } catch (IllegalArgumentException e) {
            throw new StartException("-" + flags.name("trustedProxies") + ": " + e.getMessage());
        }
    }

    private static IamApi.Access iam(ScopedFlags flags) {
        if (!flags.isOn("iam")) return IamApi.Access.NONE;
        return flags.isOn("iam.readOnly") ? IamApi.Access.READS : IamApi.Access.CHANGES;
    }

    private static Duration lifecycleDay(ScopedFlags flags) throws StartException {
        Duration day = flags.duration("lifecycleDay");
        if (day.compareTo(MIN_LIFECYCLE_DAY) >= 0 && day.compareTo(LifecycleRun.DAY) <= 0)
            return day.truncatedTo(ChronoUnit.SECONDS);
        throw new StartException("-" + flags.name("lifecycleDay") + " must be between 10s and 24h");
    }

    private static int fileMode(ScopedFlags flags) throws StartException {
        String mode = flags.text("defaultFileMode");
        if (mode.isEmpty()) return FileModeTree.DEFAULT_MODE;
        if (mode.matches("0*[0-7]{1,3}")) return Integer.parseInt(mode, OCTAL);
        throw new StartException(
                "-" + flags.name("defaultFileMode") + " must be an octal file mode such as 0644, got " + mode);
    }

    /** Returns a URL's host in the form used in request signatures, without the scheme's default port. */
    private static String signedHost(String url, String flag) throws StartException {
        if (url.isEmpty()) return "";
        URI parsed;
        try {
            parsed = new URI(url);
        } catch (URISyntaxException e) {
            throw new StartException(flag + ": " + e.getMessage(), e);
        }
        if (parsed.getHost() == null)
            throw new StartException(flag + " must be a URL such as https://s3.example.com, got " + url);
        int defaultPort = "https".equals(parsed.getScheme()) ? 443 : 80;
        return parsed.getHost()
                + (parsed.getPort() < 0 || parsed.getPort() == defaultPort ? "" : ":" + parsed.getPort());
    }

    /** Splits a comma-separated list. */
    static List<String> items(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static Optional<AuditSettings> audit(ScopedFlags flags, ProcessContext context) throws StartException {
        String path = flags.text("auditLogConfig");
        if (path.isEmpty()) return Optional.empty();
        String flag = "-" + flags.name("auditLogConfig") + "=" + path;
        try {
            String json = context.files()
                    .read(LocalPath.of(path))
                    .orElseThrow(() -> new StartException(flag + ": no such file"));
            return Optional.of(AuditSettings.parse(json, context.environment().getOrDefault("ENVIRONMENT", "")));
        } catch (IOException | IllegalArgumentException e) {
            throw new StartException(flag + ": " + e.getMessage(), e);
        }
    }

    static Identities identities(ScopedFlags flags, ProcessContext context) throws StartException {
        return withEnvironment(file(flags, context), context);
    }

    /** Adds an administrator with the access key from the environment, if one is set. */
    static Identities withEnvironment(Identities identities, ProcessContext context) {
        String id = context.environment().getOrDefault(KEY_ID, "");
        String secret = context.environment().getOrDefault(SECRET, "");
        if (id.isEmpty() || secret.isEmpty()) return identities;
        String name = "admin-" + id.substring(0, Math.min(KEY_ID_PREFIX_LENGTH, id.length()));
        return identities.with(new AccessKey(id, secret), Identity.administrator(name));
    }

    private static Optional<S3Config.Https> https(ScopedFlags flags, ProcessContext context, int mainPort)
            throws StartException {
        int port = flags.optionalPort("port.https");
        if (flags.text("key.file").isEmpty() && flags.text("cert.file").isEmpty()) {
            if (port == 0) return Optional.empty();
            throw new StartException("-" + flags.name("port.https") + " requires -" + flags.name("key.file") + " and -"
                    + flags.name("cert.file"));
        }
        if (port == mainPort) {
            throw new StartException("-" + flags.name("port.https") + " and -" + flags.name("port") + " are both "
                    + port + "; omit the former to use TLS on a single port");
        }
        Map<String, String> files = new HashMap<>();
        files.put(Configuration.variable("https.s3.cert"), flags.text("cert.file"));
        files.put(Configuration.variable("https.s3.key"), flags.text("key.file"));
        if (flags.isOn("tlsVerifyClientCert")) {
            if (flags.text("cacert.file").isEmpty()) {
                throw new StartException(
                        "-" + flags.name("tlsVerifyClientCert") + " requires -" + flags.name("cacert.file"));
            }
            files.put(Configuration.variable("https.s3.ca"), flags.text("cacert.file"));
        }
        try {
            return Optional.of(new S3Config.Https(new TlsSettings(Configuration.of(files), context.files()), port));
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Identities file(ScopedFlags flags, ProcessContext context) throws StartException {
        String path = flags.text("config");
        if (path.isEmpty()) return Identities.NONE;
        String flag = "-" + flags.name("config") + "=" + path;
        try {
            String json = context.files()
                    .read(LocalPath.of(path))
                    .orElseThrow(() -> new StartException(flag + ": no such file"));
            return Identities.parse(json, name -> context.environment().getOrDefault(name, ""));
        } catch (IOException | IllegalArgumentException e) {
            throw new StartException(flag + ": " + e.getMessage(), e);
        }
    }

    /** Creates a gateway that uses the in-process filer, which must be started first. */
    static Component component(S3Config config, StandbyFiler filer, PrintStream out) {
        Component local = new Component(
                "S3 gateway",
                ROLE,
                context -> started(S3Server.start(config, context.files(), context.environment()), config, out));
        return filer.gateway(local, filers -> component(config, filers, out));
    }

    /**
     * Creates a gateway that connects to remote filers.
     *
     * @param filers the filer addresses
     */
    static Component component(S3Config config, List<ServerAddress> filers, PrintStream out) {
        return new Component(
                "S3 gateway",
                ROLE,
                context -> started(S3Server.start(config, filers, context.environment()), config, out));
    }

    /** Prints a newly generated access key to the terminal, keeping it out of the log. */
    private static Server started(S3Server gateway, S3Config config, PrintStream out) {
        gateway.firstKey().ifPresent(key -> {
            out.print("S3 is ready. To use it, paste this:\n" + access(key, url(gateway.server(), config)));
            out.flush();
        });
        return gateway.server();
    }

    static String url(Server gateway, S3Config config) {
        boolean isSecure = config.https().isPresent() && config.https().get().port() == 0;
        return (isSecure ? "https://" : "http://") + gateway.address().http();
    }

    private static String access(AccessKey key, String url) {
        return "  export " + KEY_ID + "=" + key.id() + "\n"
                + "  export " + SECRET + "=" + key.secret() + "\n"
                + "  export AWS_DEFAULT_REGION=us-east-1 AWS_ENDPOINT_URL=" + url + "\n"
                + "  aws s3 mb s3://first-bucket\n";
    }
}
