package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.MasterKeys;
import dev.kelpfs.serving.SecuritySettings;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The {@code weed master} command. Source: docs/protocol/command-line.md, weed master. */
public final class MasterCommand implements ServingCommand {
    private static final String ROLE = "master";

    private static final FlagTable FLAGS =
            FlagTable.of(Stream.of(MasterFlags.SHARED, MasterFlags.STANDALONE, ProcessFlags.ALL)
                    .flatMap(List<Flag>::stream)
                    .toList());

    @Override
    public String name() {
        return "master";
    }

    @Override
    public String example() {
        return "-port=9333";
    }

    @Override
    public String summary() {
        return "start a master, which assigns file ids and tracks volume locations";
    }

    @Override
    public String description() {
        return """
                The master tracks volume servers and volume locations, assigns file ids and allocates new volumes.
                Clients query it over HTTP and gRPC; volume servers report to it. Its state is under -mdir and must
                survive restarts.""";
    }

    @Override
    public List<String> commonFlags() {
        return List.of(
                "mdir",
                "ip",
                "ip.bind",
                "port",
                "peers",
                "defaultReplication",
                "volumeSizeLimitMB",
                "whiteList",
                "metricsPort");
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public List<String> files() {
        return List.of("master");
    }

    @Override
    public Set<String> roles(FlagValues flags) {
        return Set.of(ROLE);
    }

    @Override
    public List<Component> components(Invocation invocation, Configuration configuration) throws StartException {
        return List.of(component(config(invocation, configuration)));
    }

    static Component component(MasterConfig config) {
        return new Component("master", ROLE, ServerFactory.master(config), MaintenanceScripts.of(config.maintenance()));
    }

    static MasterConfig config(Invocation invocation, Configuration configuration) throws StartException {
        ScopedFlags flags = new ScopedFlags(invocation.flags(), "");
        SecuritySettings security = ServerConfiguration.security(configuration, flags.text("whiteList"));
        String directory = MasterKeys.directory(configuration).orElse(flags.text("mdir"));
        HostAddresses hosts =
                HostAddresses.of(invocation.flags(), invocation.context().detectedHost());
        return new MasterSettings(flags, configuration)
                .config(
                        hosts.settings(flags, flags.optionalPort("metricsPort"), security),
                        SpaceReserve.adjust(
                                invocation.context().disk().get(),
                                new DirectoryFlags(invocation.context()).prepare("mdir", directory)),
                        !flags.isOn("disableHttp"));
    }
}
