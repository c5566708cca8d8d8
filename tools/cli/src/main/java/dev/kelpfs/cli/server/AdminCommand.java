package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.console.ConsoleConfig;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.SecuritySettings;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The {@code weed admin} command, which runs a standalone console. Source: docs/protocol/command-line.md, weed admin.
 */
public final class AdminCommand implements ServingCommand {
    private static final FlagTable FLAGS = FlagTable.of(flagList());

    private static List<Flag> flagList() {
        List<Flag> flags = new ArrayList<>(ProcessFlags.ALL.stream()
                .filter(flag -> !flag.name().equals("ip.bind"))
                .toList());
        AdminFlags.SHARED.forEach(flag -> flags.add(flag.name().equals("dataDir") ? flag.withDefault(".") : flag));
        flags.add(Flag.text("master", "localhost:9333", "master addresses, such as a:9333,b:9333"));
        flags.add(Flag.text("masters", "", "deprecated alias for -master"));
        flags.add(Flag.text(
                "filer", "", "filer addresses, such as a:8888,b:8888; empty discovers them through the masters"));
        flags.add(Flag.text(
                "s3",
                "",
                "S3 gateway for bucket operations, such as http://localhost:8333;"
                        + " if empty, a running weed s3 gateway is used"));
        flags.add(Flag.text("filerGroup", "", "filer group").ignored("filer groups in the console"));
        flags.add(AdminFlags.LOGINS.get(0).named("adminUser"));
        flags.add(AdminFlags.LOGINS.get(1).named("adminPassword"));
        flags.add(AdminFlags.LOGINS.get(2));
        flags.add(AdminFlags.LOGINS.get(3));
        flags.add(Flag.integer("iceberg.port", 8181, "").ignored("tables"));
        flags.add(Flag.integer("lance.port", 9101, "").ignored("tables"));
        return flags;
    }

    @Override
    public String name() {
        return "admin";
    }

    @Override
    public String example() {
        return "-master=localhost:9333";
    }

    @Override
    public String summary() {
        return "start the web admin console";
    }

    @Override
    public String description() {
        return """
                Prints a one-time login link; afterwards, log in with an S3 access key. The console shows cluster health
                and manages servers, volumes, buckets, users and events. It is stateless, so several can run. It listens
                only on localhost unless -ip.bind is set. weed mini includes it, as does weed server with -admin.""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public List<String> files() {
        return List.of();
    }

    @Override
    public Set<String> roles(FlagValues flags) {
        return Set.of(AdminSettings.ROLE);
    }

    @Override
    public List<Component> components(Invocation invocation, Configuration configuration) throws StartException {
        ScopedFlags flags = new ScopedFlags(invocation.flags(), "");
        SecuritySettings security = ServerConfiguration.security(configuration, flags.text("whiteList"));
        HostAddresses hosts =
                HostAddresses.of(invocation.flags(), invocation.context().detectedHost());
        int metrics = flags.optionalPort("metricsPort");
        String directory = flags.text("dataDir");
        Optional<URI> gateway = AdminSettings.gateway(flags, "s3");
        ConsoleConfig config = new ConsoleConfig(
                AdminSettings.server(
                        flags,
                        "",
                        hosts.advertised(),
                        metrics == 0 ? OptionalInt.empty() : OptionalInt.of(metrics),
                        security),
                S3Settings.withEnvironment(Identities.NONE, invocation.context()),
                addresses(flags, flags.text("masters").isEmpty() ? "master" : "masters"),
                () -> gateway,
                AdminSettings.gateway(flags, "s3.url"),
                directory.isEmpty() ? Optional.empty() : Optional.of(LocalPath.of(directory)),
                AdminSettings.options(
                        flags,
                        AdminSettings.login(flags.text("adminUser"), flags.text("adminPassword")),
                        configuration,
                        invocation.context().files()));
        AtomicReference<String> link = new AtomicReference<>("");
        return StartMessage.after(
                List.of(AdminSettings.component(config, addresses(flags, "filer"), link::set)),
                false,
                "",
                link::get,
                invocation.context().out());
    }

    private static List<ServerAddress> addresses(ScopedFlags flags, String name) throws StartException {
        try {
            return ServerAddress.parseList(flags.text(name));
        } catch (IllegalArgumentException e) {
            throw new StartException("-" + name + ": " + e.getMessage(), e);
        }
    }
}
