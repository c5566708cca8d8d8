package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.console.ConsoleConfig;
import dev.kelpfs.console.ConsoleServer;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerSettings;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The {@code weed admin} command, which runs a standalone console. Source: docs/protocol/command-line.md, weed admin.
 */
public final class AdminCommand {
    static final String KIND = "console";
    static final String ROLE = "admin";
    static final String PREFIX = "admin.";
    private static final String LOCALHOST = "localhost";
    private static final String ROLES = "read-only logins (create a user with the kelp:Read policy instead)";

    // weed server uses these three as they are; weed admin changes their default or name.
    static final Flag DATA_DIRECTORY = Flag.text(
            "dataDir",
            "",
            "directory for chart history; defaults to the admin subdirectory of the first data directory");
    static final Flag USER = Flag.text("user", "admin", "user name for a login in addition to S3 access keys");
    static final Flag PASSWORD = Flag.text("password", "", "password for that login; empty disables it")
            .secret();

    public static final Command COMMAND = Command.named("admin", "start the web admin console")
            .example("-master=localhost:9333")
            .description("""
                Prints a one-time login link; afterwards, log in with an S3 access key. The console shows cluster health
                and manages servers, volumes, buckets, users and events. It is stateless, so several can run. It listens
                only on localhost unless -ip.bind is set. weed mini includes it, as does weed server with -admin.""")
            .flags(AdminCommand::sharedFlags)
            .flags(
                    DATA_DIRECTORY.withDefault("."),
                    USER.named("adminUser"),
                    PASSWORD.named("adminPassword"),
                    Flag.text("master", "localhost:9333", "master addresses, such as a:9333,b:9333"),
                    Flag.text("masters", "", "deprecated alias for -master"),
                    Flag.text(
                            "filer",
                            "",
                            "filer addresses, such as a:8888,b:8888; empty discovers them through the masters"),
                    Flag.text(
                            "s3",
                            "",
                            "S3 gateway for bucket operations, such as http://localhost:8333;"
                                    + " if empty, a running weed s3 gateway is used"),
                    Flag.text("filerGroup", "", "filer group").ignored("filer groups in the console"),
                    Flag.integer(
                            "iceberg.port",
                            8181,
                            "Iceberg catalog port in connection snippets; 0 for none; if not set, the S3 gateway reports it"),
                    Flag.integer("lance.port", 9101, "").ignored("Lance catalog"))
            .flags(ServerSetup.without("ip.bind", ProcessFlags.ALL))
            .runs(new Servers(List.of(), _ -> Set.of(ROLE), AdminCommand::components));

    private AdminCommand() {}

    /** Returns the flags that {@code weed server} also accepts, with a prefix. */
    static List<Flag> sharedFlags() {
        return ServerSetup.concat(
                ConsoleConfig.flags(),
                Flag.integer("port", 23646, "console port"),
                Flag.text("ip.bind", "", "listen address; empty uses -ip.bind if given, otherwise localhost only"),
                Flag.toggle(
                                "loginLink",
                                true,
                                "print a one-time administrator login link; disable it if the output is logged")
                        .notSecret(),
                Flag.integer("port.grpc", 0, "gRPC port for workers").ignored("workers"),
                Flag.text("readOnlyUser", "", "").rejected(ROLES),
                Flag.text("readOnlyPassword", "", "").secret().rejected(ROLES));
    }

    private static List<Component> components(ServerSetup setup) throws StartException {
        SettingSource flags = setup.flags();
        String directory = flags.text("dataDir");
        Optional<URI> s3 = ConsoleConfig.gatewayUrl(flags, "s3");
        ConsoleConfig config = new ConsoleConfig(
                        server(setup, flags, setup.hosts(), setup.metricsPort()),
                        S3Command.withEnvironment(Identities.NONE, flags),
                        setup.addresses(flags.text("masters").isEmpty() ? "master" : "masters"))
                .with(ConsoleConfig.GATEWAY, () -> s3)
                .with(
                        ConsoleConfig.CATALOG_PORT,
                        flags.isGiven("iceberg.port")
                                ? Optional.of(flags.optionalPort("iceberg.port").orElse(0))
                                : Optional.empty())
                .with(
                        ConsoleConfig.DIRECTORY,
                        directory.isEmpty() ? Optional.empty() : Optional.of(LocalPath.of(directory)))
                .with(ConsoleConfig.LOGIN, login(flags.text("adminUser"), flags.text("adminPassword")));
        AtomicReference<String> link = new AtomicReference<>("");
        Component console = gateway(ServerSetup.read(config, flags), link::set).connectedTo(setup.addresses("filer"));
        return StartMessage.after(
                List.of(console),
                Optional.empty(),
                "",
                () -> StartMessage.consoleLogin(flags, Objects.requireNonNull(link.get())),
                () -> "",
                setup.context().out());
    }

    /** Returns the listener settings. The ports are bound to localhost unless the flags specify otherwise. */
    static ServerSettings server(ServerSetup setup, SettingSource flags, HostAddresses hosts, OptionalInt metrics)
            throws StartException {
        String bind = flags.text("ip.bind").isEmpty() ? setup.flags().text("ip.bind") : flags.text("ip.bind");
        Listeners listeners = new Listeners(bind.isEmpty() ? LOCALHOST : bind, flags.port("port"), 0, "", metrics);
        return new ServerSettings(bind.isEmpty() ? LOCALHOST : hosts.advertised(), listeners, setup.security());
    }

    /** Returns the login configured by flags, or empty if there is no password. */
    static Optional<ConsoleConfig.Login> login(String user, String password) {
        return user.isEmpty() || password.isEmpty()
                ? Optional.empty()
                : Optional.of(new ConsoleConfig.Login(user, password));
    }

    /**
     * Returns the console. If it is connected to an empty list of filers, it discovers them through the masters.
     *
     * @param link receives the one-time login link
     */
    static Gateway gateway(ConsoleConfig config, Consumer<String> link) {
        return new Gateway(
                KIND,
                ROLE,
                context -> started(ConsoleServer.start(config, context.files(), context.environment()), link),
                filers -> context -> started(ConsoleServer.start(config, filers, context.environment()), link));
    }

    private static Server started(ConsoleServer console, Consumer<String> link) {
        console.loginLink().ifPresent(link);
        return console.server();
    }
}
