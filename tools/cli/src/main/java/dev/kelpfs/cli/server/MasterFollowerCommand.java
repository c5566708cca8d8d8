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

/** {@code weed master.follower}. Source: docs/protocol/command-line.md, weed master.follower. */
public final class MasterFollowerCommand implements ServingCommand {
    private static final FlagTable FLAGS = FlagTable.of(List.of(
            Flag.integer("port", 9334, "HTTP port"),
            Flag.integer("port.grpc", 0, "gRPC port; 0 is the HTTP port plus 10000"),
            Flag.text("ip.bind", "", "name or address to listen on; empty is the detected address of this machine, and localhost"),
            Flag.text("master", "localhost:9333", "masters to follow, comma separated; one is enough, all are better"),
            Flag.text("masters", "", "older name of -master")));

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
        return "start a master follower: answers lookups, to take load off the masters";
    }

    @Override
    public String description() {
        return """
                A follower is told by the leading master where all volumes are, and answers /dir/lookup, /<file id> and the gRPC
                call LookupVolume from that. What it does not know it asks the masters; without any master it goes on with what
                it knows. It has no state and no vote, and is no member of the masters: start and stop as many as you like, in
                any order. Whatever else is asked of a master is refused with the address of the one that leads.""";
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
        return List.of(new Component(name(), "master", context -> MasterFollowerServer.start(config, context.environment())));
    }

    static MasterFollowerConfig config(Invocation invocation, Configuration configuration) throws StartException {
        ScopedFlags flags = new ScopedFlags(invocation.flags(), "");
        String ip = HostAddresses.reachable(flags.text("ip.bind"), invocation.context().detectedHost());
        String bind = flags.text("ip.bind").isEmpty() ? ip : flags.text("ip.bind");
        return new MasterFollowerConfig(
                new HostAddresses(ip, bind, bind).settings(flags, 0, ServerConfiguration.security(configuration, "")), masters(flags));
    }

    private static List<ServerAddress> masters(ScopedFlags flags) throws StartException {
        String older = flags.text("masters");
        String flag = older.isEmpty() || flags.isGiven("master") ? "master" : "masters";
        try {
            List<ServerAddress> masters = ServerAddress.parseList(flags.text(flag));
            if (masters.isEmpty()) throw new StartException("-" + flag + " is empty, expected host:port of at least one master");
            return masters;
        } catch (IllegalArgumentException wrong) {
            throw new StartException("-" + flag + ": " + wrong.getMessage(), wrong);
        }
    }
}
