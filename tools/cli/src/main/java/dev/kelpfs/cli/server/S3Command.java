package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.EnvironmentKeys;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.filesystem.kms.KmsSection;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Keys;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerSettings;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** The {@code weed s3} command. Source: docs/protocol/command-line.md, weed s3. */
public final class S3Command {
    static final String ROLE = "s3";
    static final String PREFIX = "s3.";
    private static final String KEY_ID = "AWS_ACCESS_KEY_ID";
    private static final String SECRET = "AWS_SECRET_ACCESS_KEY";
    private static final int KEY_ID_PREFIX_LENGTH = 8;

    public static final Command COMMAND = Command.named("s3", "start an S3 gateway for a running filer")
            .example("-port=8333 -filer=localhost:8888")
            .description("""
                The gateway is stateless: buckets, objects and access keys are stored in the filer, so any number of
                gateways can serve the same data. On first start it prints an access key; use -config to supply your
                own. weed server -s3 runs the filer and the gateway in one process, which is faster.""")
            .flags(() -> ServerSetup.without("ip.bind", sharedFlags()))
            .flags(
                    Gateway.FILER,
                    Flag.text("dataCenter", "", "data center of this gateway").ignored("preferred data center"),
                    Flag.text("localFilerSocket", "", "the filer's Unix socket")
                            .ignored("Unix socket connections to the filer"))
            .flags(ProcessFlags.ALL)
            .commonFlags(
                    "filer",
                    "ip.bind",
                    "port",
                    "config",
                    "domainName",
                    "cert.file",
                    "key.file",
                    "trustedProxies",
                    "auditLogConfig",
                    "metricsPort")
            .runs(new Servers(List.of(), _ -> Set.of(ROLE), S3Command::components));

    private S3Command() {}

    /** Returns the flags that {@code weed server} and {@code weed filer} also accept, with a prefix. */
    static List<Flag> sharedFlags() {
        return ServerSetup.concat(
                S3Config.flags(),
                Flag.integer("port", 8333, "S3 gateway port"),
                Flag.integer("port.grpc", 0, "gRPC port; 0 uses the HTTP port plus 10000"),
                Flag.text(
                        "ip.bind",
                        "",
                        "host name or address for the gateway to listen on; defaults to that of the other servers"),
                Flag.text(
                        "localSocket",
                        "",
                        "Unix socket for local HTTP access; defaults to /tmp/seaweedfs-s3-<port>.sock"),
                Flag.text(
                        "config",
                        "",
                        "JSON file of identities and their access keys; if omitted, the identities stored in the filer"
                                + " apply"),
                Flag.text("iam.config", "", "configuration file for roles and identity providers")
                        .rejected("configuration file for roles and identity providers (use -s3.config)"),
                Flag.toggle("allowEmptyFolder", true, "accepted for compatibility")
                        .ignored("option for empty folder handling"),
                Flag.integer("cacheCapacityMB", 0, "read cache size").ignored("read cache"),
                Flag.integer("port.iceberg", 8181, "port of the Iceberg REST catalog; 0 disables it"),
                Flag.integer("port.lance", 9101, "Lance catalog port").ignored("Lance catalog"));
    }

    private static List<Component> components(ServerSetup setup) throws StartException {
        return gateway(setup, config(setup.flags(), setup.server())).standalone(setup);
    }

    /** Returns the settings of a gateway that shares its process with a filer. */
    static S3Config config(ServerSetup setup, HostAddresses hosts) throws StartException {
        SettingSource flags = setup.flags(PREFIX);
        return config(flags, hosts.of(flags).settings(flags, OptionalInt.empty(), setup.security()));
    }

    private static S3Config config(SettingSource flags, ServerSettings server) throws StartException {
        return ServerSetup.read(new S3Config(LocalSocketFlag.apply(flags, server, ROLE), identities(flags)), flags)
                .with(S3Config.ENCRYPTION, encryption(flags))
                .with(S3Config.CATALOG_PORT, catalogPort(flags))
                .with(S3Config.EVENTS, new EventQueues(flags.files()));
    }

    /** Returns the catalog's port. The default may be taken, for example by another server on the same machine. */
    private static Optional<S3Config.CatalogPort> catalogPort(SettingSource flags) {
        return flags.optionalPort("port.iceberg").stream()
                .mapToObj(port -> new S3Config.CatalogPort(port, flags.isGiven("port.iceberg")))
                .findFirst();
    }

    /** Returns the encryption settings. The KMS may also be configured in the identities file, as in SeaweedFS. */
    private static KeySource encryption(SettingSource flags) throws StartException {
        try {
            KeySource source = S3Keys.encryption(flags.configuration(), flags.files());
            Optional<String> json = flags.file("config", text -> text);
            if (source.service().isPresent() || json.isEmpty()) return source;
            return source.withService(KmsSection.read(json.get(), flags.files()));
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the S3 gateway's keys, with which the filer encrypts for all other protocols. */
    static KeySource sharedKeys(ServerSetup setup) throws StartException {
        return encryption(setup.flags(PREFIX));
    }

    /** Returns the S3 gateway's identities, which all gateways beside a filer share. */
    static Identities sharedIdentities(ServerSetup setup) {
        return identities(setup.flags(PREFIX));
    }

    /** Returns the identities in {@code -config} and the environment. Source: docs/protocol/s3.md, Identities. */
    static Identities identities(SettingSource flags) {
        Optional<Identities> configured = flags.file(
                "config",
                json -> Identities.parse(json, name -> flags.environment().getOrDefault(name, "")));
        return withEnvironment(configured.orElse(Identities.NONE), flags);
    }

    /** Adds an administrator for each access key in the environment. */
    static Identities withEnvironment(Identities identities, SettingSource flags) {
        Identities all = identities;
        Optional<AccessKey> root = EnvironmentKeys.minio(flags.environment(), flags.files());
        if (root.isPresent()) all = all.with(root.get(), Identity.administrator("root"));
        Optional<AccessKey> key = EnvironmentKeys.aws(flags.environment());
        if (key.isPresent()) {
            String id = key.get().id();
            all = all.with(
                    key.get(),
                    Identity.administrator("admin-" + id.substring(0, Math.min(KEY_ID_PREFIX_LENGTH, id.length()))));
        }
        return all;
    }

    static Gateway gateway(ServerSetup setup, S3Config config) {
        PrintStream out = setup.context().out();
        return gateway(setup, config, text -> {
            out.print(text);
            out.flush();
        });
    }

    /**
     * Returns a gateway for a process that prints its own summary.
     *
     * @param instructions receives the lines on which key to use, which must stay out of the log
     */
    static Gateway gateway(ServerSetup setup, S3Config config, Consumer<String> instructions) {
        Function<S3Server, Server> started = gateway -> {
            setup.protection()
                    .openUntil(
                            () -> gateway.firstKey().isEmpty(), setup.context().ticker());
            instructions.accept(gateway.firstKey()
                    .map(key -> "S3 is ready. To use it, paste this:\n" + access(key, url(gateway.server(), config)))
                    .orElseGet(() -> EnvironmentKeys.notice(setup.context().environment())));
            return gateway.server();
        };
        return new Gateway(
                "S3 gateway",
                ROLE,
                context -> started.apply(S3Server.start(config, context.files(), context.environment())),
                filers -> context -> started.apply(S3Server.start(config, filers, context.environment())));
    }

    static String url(Server gateway, S3Config config) {
        return (isSecure(config) ? "https://" : "http://") + gateway.address().http();
    }

    /** Returns whether the main port uses TLS. */
    static boolean isSecure(S3Config config) {
        return config.get(S3Config.HTTPS).filter(https -> https.port() == 0).isPresent();
    }

    private static String access(AccessKey key, String url) {
        return "  export " + KEY_ID + "=" + key.id() + "\n"
                + "  export " + SECRET + "=" + key.secret() + "\n"
                + "  export AWS_DEFAULT_REGION=us-east-1 AWS_ENDPOINT_URL=" + url + "\n"
                + "  aws s3 mb s3://first-bucket\n";
    }
}
