package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.master.DisableVacuumRequest;
import dev.kelpfs.wire.master.EnableVacuumRequest;
import java.util.List;

/** The {@code volume.vacuum.disable} and {@code volume.vacuum.enable} commands. */
public final class VolumeVacuumSwitchCommand implements ShellCommand {
    private final boolean enables;

    /**
     * Creates either the enable or the disable command.
     *
     * @param enables true for {@code volume.vacuum.enable}
     */
    public VolumeVacuumSwitchCommand(boolean enables) {
        this.enables = enables;
    }

    @Override
    public String name() {
        return enables ? "volume.vacuum.enable" : "volume.vacuum.disable";
    }

    @Override
    public String summary() {
        return enables ? "enable automatic vacuum on the master" : "disable automatic vacuum on the master";
    }

    @Override
    public String description() {
        return "The setting lasts until it is changed again or the leader changes. It does not affect manual runs"
                + " of volume.vacuum.";
    }

    @Override
    public FlagTable flags() {
        return FlagTable.bare(List.of());
    }

    @Override
    public boolean needsLock() {
        return true;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        MasterRpc masters = run.admin().masters();
        if (enables) {
            masters.callLeader(
                    "enabling vacuum",
                    MasterRpc.SHORT_TIMEOUT,
                    stub -> stub.enableVacuum(EnableVacuumRequest.getDefaultInstance()));
        } else {
            masters.callLeader(
                    "disabling vacuum",
                    MasterRpc.SHORT_TIMEOUT,
                    stub -> stub.disableVacuum(DisableVacuumRequest.getDefaultInstance()));
        }
    }
}
