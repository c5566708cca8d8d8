package dev.kelpfs.shell.raft;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.master.RaftLeadershipTransferRequest;
import dev.kelpfs.wire.master.RaftRemoveServerRequest;
import java.time.Duration;
import java.util.List;

/** The {@code cluster.raft.remove} command. */
public final class RaftRemoveCommand implements ShellCommand {
    private static final FlagTable FLAGS =
            FlagTable.bare(List.of(Flag.text("id", "", "id of the master, as shown by cluster.raft.ps")));

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Override
    public String name() {
        return "cluster.raft.remove";
    }

    @Override
    public String summary() {
        return "remove a master from the Raft cluster";
    }

    @Override
    public String description() {
        return """
                Removes a master; if it is the leader, leadership is transferred first. Its process keeps running and can
                then be stopped. The masters persist the membership, so -peers does not need to be updated right away.
                Example: cluster.raft.remove -id=10.0.0.4:9333""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        ServerAddress requestedMaster = RaftMembers.requestedMaster(run);
        RaftRemoveServerRequest request = RaftRemoveServerRequest.newBuilder()
                .setId(requestedMaster.toString())
                .setForce(true)
                .build();
        MasterRpc masters = run.admin().masters();
        if (RaftMembers.fetch(masters).isLeader(requestedMaster)) transferLeadership(masters);
        masters.callLeader("removing master " + requestedMaster, TIMEOUT, stub -> stub.raftRemoveServer(request));
        RaftMembers.fetch(masters).print(run.out());
    }

    /** Transfers leadership before the leader is removed, so that the cluster does not have to wait for an election. */
    private static void transferLeadership(MasterRpc masters) throws ServerCallException {
        masters.callLeader(
                "leadership transfer",
                TIMEOUT,
                stub -> stub.raftLeadershipTransfer(RaftLeadershipTransferRequest.getDefaultInstance()));
    }
}
