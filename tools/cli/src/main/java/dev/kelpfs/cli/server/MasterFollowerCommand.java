package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.master.MasterFollowerConfig;
import dev.kelpfs.master.MasterFollowerServer;
import java.util.List;
import java.util.Set;

/** The {@code weed master.follower} command. Source: docs/protocol/command-line.md, weed master.follower. */
public final class MasterFollowerCommand implements ServingCommand {
    private static final FlagTable FLAGS = FlagTable.of(List.of(
            Flag.integer("port", 9334, "HTTP port"),
            Flag.integer("port.grpc", 0, "gRPC port; 0 uses the HTTP port plus 10000"),
            Flag.text(
                    "ip.bind",
                    "",
                    "host name or address to listen on; defaults to this machine's detected address and localhost"),
            Flag.text(
                    "master",
                    "localhost:9333",
                    "comma-separated masters to follow; one is enough, but listing all is more reliable"),
            Flag.text("masters", "", "deprecated alias for -master")));

    @Override
    public String name() {
        return "master.follower";
    }

    @Override
    public String example() {
        return "-port=9334 -master=a:9333,b:9333,c:9333";
    }

    @Override
    public String summary() {
        return "start a master follower, which serves lookups to offload the masters";
    }

    @Override
    public String description() {
        return """
                A follower receives all volume locations from the leader and uses them to serve /dir/lookup, /<file id>
                and the LookupVolume gRPC call. It queries the masters for unknown volumes, and keeps serving from its
                cache if no master is reachable. It is stateless, does not vote and is not a member of the master
                quorum, so you can start and stop any number of followers in any order. All other master requests are
                rejected with the leader's address.""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public List<String> files() {
        return List.of("master");
    }

    /** A master follower uses the certificates of a master. */
    @Override
    public Set<String> roles(FlagValues flags) {
        return Set.of("master");
    }

    @Override
    public String whiteList(FlagValues flags) {
        return "";
    }

    @Override
    public List<Component> components(Invocation invocation, Configuration configuration) throws StartException {
        MasterFollowerConfig config = config(invocation, configuration);
        return List.of(
                new Component(name(), "master", context -> MasterFollowerServer.start(config, context.environment())));
    }

    static MasterFollowerConfig config(Invocation invocation, Configuration configuration) throws StartException {
        ScopedFlags flags = new ScopedFlags(invocation.flags(), "");
        String ip = HostAddresses.reachable(
                flags.text("ip.bind"), invocation.context().detectedHost());
        String bind = flags.text("ip.bind").isEmpty() ? ip : flags.text("ip.bind");
        return new MasterFollowerConfig(
                new HostAddresses(ip, bind, bind).settings(flags, 0, ServerConfiguration.security(configuration, "")),
                masters(flags));
    }

    private static List<ServerAddress> masters(ScopedFlags flags) throws StartException {
        String legacy = flags.text("masters");
        String flag = legacy.isEmpty() || flags.isGiven("master") ? "master" : "masters";
        try {
            List<ServerAddress> masters = ServerAddress.parseList(flags.text(flag));
            if (masters.isEmpty())
                throw new StartException("-" + flag + " is empty; expected the host:port of at least one master");
            return masters;
        } catch (IllegalArgumentException e) {
            throw new StartException("-" + flag + ": " + e.getMessage(), e);
        }
    }
}
