package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.consensus.membership.MasterRecovery;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.rpc.RpcChannels;

/** The {@code weed master.recover} command. Specific to Kelp. */
public final class MasterRecoverCommand {
    private static final int MAX_PORT = 65_535;
    private static final int MAX_SKIPPED_IDS = 100_000_000;

    public static final Command COMMAND = Command.named(
                    "master.recover", "recover a cluster from one master's state, or from a backup of it")
            .example("-mdir=/data -port=9333")
            .description("""
                Run this on a stopped master after restoring its directory from a backup, or when a majority of the
                masters has permanently lost its state. The master becomes the only member, and volume ids and file keys
                skip ahead so that none is assigned twice. Then start it with its usual flags, and the other masters
                with empty directories. Run it on one master only.""")
            .flags(
                    Flag.text("mdir", "", "-mdir of the stopped master; for weed server, its -dir"),
                    Flag.integer("port", 9333, "HTTP port of the stopped master"),
                    Flag.integer(
                            "skipVolumeIds",
                            MasterRecovery.SKIPPED_VOLUME_IDS,
                            "volume ids to skip; must exceed the number of volumes created since the state was current"))
            .quiet()
            .runs(MasterRecoverCommand::run);

    private MasterRecoverCommand() {}

    private static ExitCode run(Invocation invocation) throws StartException {
        ToolRun tool = new ToolRun(invocation);
        ProcessContext context = invocation.context();
        return tool.run(() -> {
            String directory = invocation.flags().text("mdir");
            if (directory.isEmpty()) throw new InvalidArgumentsException("-mdir is required");
            int port = (int) invocation.flags().integer("port", 1, MAX_PORT, InvalidArgumentsException::new);
            int skipped = (int)
                    invocation.flags().integer("skipVolumeIds", 1, MAX_SKIPPED_IDS, InvalidArgumentsException::new);
            try (RpcChannels channels = ClusterAccess.channels(ClusterAccess.tls(invocation, tool::printMessage))) {
                MasterRecovery.Result result = new MasterRecovery(
                                MasterRecovery.stateDirectory(LocalPath.of(directory), port),
                                context.disk().get(),
                                context.ticker(),
                                context.random().get(),
                                channels)
                        .run(skipped);
                context.out()
                        .println("recovered cluster " + result.clusterId() + "; new volume ids start above "
                                + result.highestVolumeId());
                return true;
            } catch (ConfigurationException e) {
                throw new InvalidArgumentsException(String.valueOf(e.getMessage()));
            }
        });
    }
}
