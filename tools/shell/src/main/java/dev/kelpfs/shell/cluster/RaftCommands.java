package dev.kelpfs.shell.cluster;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.master.RaftAddServerRequest;
import dev.kelpfs.wire.master.RaftRemoveServerRequest;
import java.time.Duration;
import java.util.List;

/** Commands that list and change the members of the masters' Raft group. */
public final class RaftCommands {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private RaftCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("cluster.raft.ps", "list the Raft members and the leader")
                        .description("""
                Lists the voting masters, with the ids used by the other cluster.raft commands.""")
                        .flags(CommandRun.FORMAT)
                        .runs(RaftCommands::list),
                ShellCommand.named("cluster.raft.add", "add a master to the Raft cluster")
                        .description("""
                Adds the master at -id to the cluster. It must be running with an empty data directory and with -peers
                pointing to a master in this cluster. Waits until it has caught up and become a voter.
                Example: cluster.raft.add -id=10.0.0.4:9333""")
                        .flags(
                                Flag.text("id", "", "HTTP address of the new master"),
                                Flag.text("address", "", "its gRPC address, if not on the default port"),
                                Flag.toggle("voter", true, "add as a voter; all Kelp masters are voters"))
                        .runs(RaftCommands::add),
                ShellCommand.named("cluster.raft.remove", "remove a master from the Raft cluster")
                        .description("""
                Removes a master; if it is the leader, leadership is transferred first. Its process keeps running and can
                then be stopped. The masters persist the membership, so -peers does not need to be updated right away.
                Example: cluster.raft.remove -id=10.0.0.4:9333""")
                        .flags(Flag.text("id", "", "id of the master, as shown by cluster.raft.ps"))
                        .runs(RaftCommands::remove),
                ShellCommand.named("cluster.raft.transferLeader", "transfer leadership to another master")
                        .description("""
                Transfers leadership to the given master, or to any other healthy master. No requests are lost.
                Example: cluster.raft.transferLeader -id=10.0.0.4:9333""")
                        .flags(
                                Flag.text(
                                        "id",
                                        "",
                                        "id of the new leader, as shown by cluster.raft.ps; defaults to any other master"),
                                Flag.text("address", "", "gRPC address of the new leader; alternative to -id"))
                        .runs(RaftCommands::transferLeader));
    }

    private static void list(CommandRun run) throws CommandException, ServerCallException {
        boolean json = run.wantsJson();
        RaftMembers found = RaftMembers.fetch(run.admin().masters());
        if (json) run.json(found.members());
        else found.print(run.out());
    }

    private static void add(CommandRun run) throws CommandException, ServerCallException {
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

    private static void remove(CommandRun run) throws CommandException, ServerCallException {
        ServerAddress requestedMaster = RaftMembers.requestedMaster(run);
        RaftRemoveServerRequest request = RaftRemoveServerRequest.newBuilder()
                .setId(requestedMaster.toString())
                .setForce(true)
                .build();
        MasterRpc masters = run.admin().masters();
        if (RaftMembers.fetch(masters).isLeader(requestedMaster)) masters.transferLeadership("", "");
        masters.callLeader("removing master " + requestedMaster, TIMEOUT, stub -> stub.raftRemoveServer(request));
        RaftMembers.fetch(masters).print(run.out());
    }

    private static void transferLeader(CommandRun run) throws CommandException, ServerCallException {
        MasterRpc masters = run.admin().masters();

        RaftMembers.fetch(masters).print(run.out());
        run.out()
                .println(masters.transferLeadership(
                        run.flags().text("id"), run.flags().text("address")));
    }
}
