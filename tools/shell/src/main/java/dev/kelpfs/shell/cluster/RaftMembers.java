package dev.kelpfs.shell.cluster;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import java.io.PrintStream;
import java.util.List;

/** The Raft membership as reported by the leader. */
record RaftMembers(List<Member> members) {
    /**
     * A master in the Raft cluster.
     *
     * @param id the id to pass to the other {@code cluster.raft} commands
     */
    record Member(String id, String address, String suffrage, boolean leader) {}

    static RaftMembers fetch(MasterRpc masters) throws ServerCallException {
        return new RaftMembers(masters
                .callLeader(
                        "listing masters",
                        MasterRpc.SHORT_TIMEOUT,
                        stub -> stub.raftListClusterServers(RaftListClusterServersRequest.getDefaultInstance()))
                .getClusterServersList()
                .stream()
                .map(server ->
                        new Member(server.getId(), server.getAddress(), server.getSuffrage(), server.getIsLeader()))
                .toList());
    }

    /** Returns the master given by the {@code -id} flag. */
    static ServerAddress requestedMaster(CommandRun run) throws CommandException {
        String id = run.required("id");
        try {
            return ServerAddress.parse(id);
        } catch (IllegalArgumentException e) {
            throw new CommandException("-id must be a master's host:port, e.g. 10.0.0.4:9333, got \"" + id + "\"");
        }
    }

    /** Returns whether there are several masters and the given one is the leader. */
    boolean isLeader(ServerAddress requestedMaster) {
        return members.size() > 1
                && members.stream()
                        .anyMatch(member ->
                                member.leader && ServerAddress.parse(member.id).isSameServer(requestedMaster));
    }

    void print(PrintStream out) {
        out.println("the raft cluster has " + members.size() + " servers");
        for (Member member : members) {
            out.println("  * " + member.id + " " + member.address + " (" + (member.leader ? "Leader" : member.suffrage)
                    + ")");
        }
    }
}
