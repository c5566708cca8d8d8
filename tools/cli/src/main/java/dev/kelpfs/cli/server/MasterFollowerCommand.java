package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.master.MasterFollowerServer;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/** The {@code weed master.follower} command. Source: docs/protocol/command-line.md, weed master.follower. */
public final class MasterFollowerCommand {
    /** A master follower uses the certificates of a master. */
    private static final String ROLE = "master";

    public static final Command COMMAND = Command.named(
                    "master.follower", "start a master follower, which serves lookups to offload the masters")
            .example("-port=9334 -master=a:9333,b:9333,c:9333")
            .description("""
                A follower receives all volume locations from the leader and uses them to serve /dir/lookup, /<file id>
                and the LookupVolume gRPC call. It queries the masters for unknown volumes, and keeps serving from its
                cache if no master is reachable. It is stateless, does not vote and is not a member of the master
                quorum, so you can start and stop any number of followers in any order. All other master requests are
                rejected with the leader's address.""")
            .flags(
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
                    Flag.text("masters", "", "deprecated alias for -master"))
            .runs(new Servers(List.of("master"), _ -> Set.of(ROLE), MasterFollowerCommand::components));

    private MasterFollowerCommand() {}

    private static List<Component> components(ServerSetup setup) throws StartException {
        MasterFollowerServer.Config config = config(setup);
        return List.of(new Component(
                COMMAND.name(), ROLE, context -> MasterFollowerServer.start(config, context.environment())));
    }

    static MasterFollowerServer.Config config(ServerSetup setup) throws StartException {
        SettingSource flags = setup.flags();
        String ip =
                HostAddresses.reachable(flags.text("ip.bind"), setup.context().detectedHost());
        String bind = flags.text("ip.bind").isEmpty() ? ip : flags.text("ip.bind");
        return new MasterFollowerServer.Config(
                new HostAddresses(ip, bind, bind).settings(flags, OptionalInt.empty(), setup.security()),
                setup.requiredAddresses(setup.masterFlag("masters"), "master"));
    }
}
