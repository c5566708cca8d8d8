package dev.kelpfs.shell.volumeserver;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.volume.Volumes;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;
import java.util.Optional;

/** The {@code volumeServer.state} command. */
public final class VolumeServerStateCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("nodes", "", "select only these volume servers (comma-separated host:port)"),
            Flag.toggle("maintenanceOn", false, "enter maintenance mode, rejecting volume management operations"),
            Flag.toggle("maintenanceOff", false, "exit maintenance mode")));

    @Override
    public String name() {
        return "volumeServer.state";
    }

    @Override
    public String summary() {
        return "show or set maintenance mode on volume servers";
    }

    @Override
    public String description() {
        return """
                In maintenance mode, a server rejects volume copy, vacuum, mark and delete operations. File I/O is unaffected.
                Example: volumeServer.state -nodes=10.0.0.7:8080 -maintenanceOn""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        boolean on = run.flags().isOn("maintenanceOn");
        boolean off = run.flags().isOn("maintenanceOff");
        if (on && off) throw new CommandException("-maintenanceOn and -maintenanceOff are mutually exclusive");
        new Volumes(run.admin(), run)
                .maintenance(run.flags().text("nodes"), on || off ? Optional.of(on) : Optional.empty());
    }
}
