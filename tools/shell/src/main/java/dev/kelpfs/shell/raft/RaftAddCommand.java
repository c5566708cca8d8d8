package dev.kelpfs.shell.raft;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.master.RaftAddServerRequest;
import java.time.Duration;
import java.util.List;

/** The {@code cluster.raft.add} command. */
public final class RaftAddCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("id", "", "HTTP address of the new master"),
            Flag.text("address", "", "its gRPC address, if not on the default port"),
            Flag.toggle("voter", true, "add as a voter; all Kelp masters are voters")));

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Override
    public String name() {
        return "cluster.raft.add";
    }

    @Override
    public String summary() {
        return "add a master to the Raft cluster";
    }

    @Override
    public String description() {
        return """
                Adds the master at -id to the cluster. It must be running with an empty data directory and with -peers
                pointing to a master in this cluster. Waits until it has caught up and become a voter.
                Example: cluster.raft.add -id=10.0.0.4:9333""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        ServerAddress requestedMaster = RaftMembers.requestedMaster(run);
        if (!run.flags().isOn("voter")) {
            throw new CommandException(
                    "-voter=false is not supported: every master becomes a voter once it has caught up");
        }
        RaftAddServerRequest request = RaftAddServerRequest.newBuilder()
                .setId(requestedMaster.toString())
                .setAddress(run.flags().text("address"))
                .setVoter(true)
                .build();
        MasterRpc masters = run.admin().masters();
        masters.callLeader("adding master " + requestedMaster, TIMEOUT, stub -> stub.raftAddServer(request));
        RaftMembers.fetch(masters).print(run.out());
    }
}
