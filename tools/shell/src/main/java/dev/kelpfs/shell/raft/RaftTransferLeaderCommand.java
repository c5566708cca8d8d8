package dev.kelpfs.shell.raft;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;

/** The {@code cluster.raft.transferLeader} command. */
public final class RaftTransferLeaderCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("id", "", "id of the new leader, as shown by cluster.raft.ps; defaults to any other master"),
            Flag.text("address", "", "gRPC address of the new leader; alternative to -id")));

    @Override
    public String name() {
        return "cluster.raft.transferLeader";
    }

    @Override
    public String summary() {
        return "transfer leadership to another master";
    }

    @Override
    public String description() {
        return """
                Transfers leadership to the given master, or to any other healthy master. No requests are lost.
                Example: cluster.raft.transferLeader -id=10.0.0.4:9333""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        MasterRpc masters = run.admin().masters();

        RaftMembers.fetch(masters).print(run.out());
        run.out()
                .println(masters.transferLeadership(
                        run.flags().text("id"), run.flags().text("address")));
    }
}
