package dev.kelpfs.shell.ec;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.ClusterHealth;

/** The {@code ec.auto} command. */
final class EcAutoCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "ec.auto", "show, enable or disable automatic erasure coding")
            .description("""
                    The leader erasure-codes idle replicated volumes with a ratio that suits the servers. This is enabled in new
                    clusters. Disabling it leaves encoded volumes as they are; see ec.decode -all.
                    Examples: ec.auto; ec.auto -enable""")
            .flags(
                    Flag.toggle("enable", false, "enable it for this cluster"),
                    Flag.toggle("disable", false, "disable it for this cluster"))
            .runs(EcAutoCommand::run);

    private EcAutoCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        boolean enable = run.flags().isOn("enable");
        if (enable && run.flags().isOn("disable"))
            throw new CommandException("specify either -enable or -disable, not both");
        if (enable || run.flags().isOn("disable")) set(run, enable);
        MasterRpc masters = run.admin().masters();
        String obstacle = masters.health(masters.leader())
                .filter(ClusterHealth::hasAutoEncodingObstacle)
                .map(ClusterHealth::getAutoEncodingObstacle)
                .orElse("the leader does not support it");
        run.out().println("automatic erasure coding is " + (obstacle.isEmpty() ? "on" : "off: " + obstacle));
    }

    /** Changes the cluster's setting, and returns a description of it. */
    static String set(CommandRun run, boolean isEnabled) throws ServerCallException {
        return run.admin()
                .masters()
                .changeRepairs(ChangeRepairsRequest.newBuilder()
                        .setBy(run.session().user())
                        .setAutoEncodes(isEnabled)
                        .build());
    }
}
