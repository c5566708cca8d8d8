package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.serving.SecuritySettings;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The {@code weed s3} command. Source: docs/protocol/command-line.md, weed s3. */
public final class S3Command implements ServingCommand {
    private static final FlagTable FLAGS = FlagTable.of(Stream.of(
                    S3Flags.SHARED.stream()
                            .filter(flag -> !flag.name().equals("ip.bind"))
                            .toList(),
                    S3Flags.STANDALONE,
                    ProcessFlags.ALL)
            .flatMap(List<Flag>::stream)
            .toList());

    @Override
    public String name() {
        return "s3";
    }

    @Override
    public String example() {
        return "-port=8333 -filer=localhost:8888";
    }

    @Override
    public String summary() {
        return "start an S3 gateway for a running filer";
    }

    @Override
    public String description() {
        return """
                The gateway is stateless: buckets, objects and access keys are stored in the filer, so any number of
                gateways can serve the same data. On first start it prints an access key; use -config to supply your
                own. weed server -s3 runs the filer and the gateway in one process, which is faster.""";
    }

    @Override
    public List<String> commonFlags() {
        return List.of(
                "filer",
                "ip.bind",
                "port",
                "config",
                "domainName",
                "cert.file",
                "key.file",
                "trustedProxies",
                "auditLogConfig",
                "metricsPort");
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
        return Set.of(S3Settings.ROLE);
    }

    @Override
    public List<Component> components(Invocation invocation, Configuration configuration) throws StartException {
        ScopedFlags flags = new ScopedFlags(invocation.flags(), "");
        SecuritySettings security = ServerConfiguration.security(configuration, flags.text("whiteList"));
        HostAddresses hosts =
                HostAddresses.of(invocation.flags(), invocation.context().detectedHost());
        return List.of(S3Settings.component(
                S3Settings.config(
                        flags,
                        configuration,
                        invocation.context(),
                        hosts.settings(flags, flags.optionalPort("metricsPort"), security)),
                GatewayFilers.of(flags),
                invocation.context().out()));
    }
}
