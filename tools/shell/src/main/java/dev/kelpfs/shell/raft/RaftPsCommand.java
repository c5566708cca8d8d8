package dev.kelpfs.shell.raft;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;

/** The {@code cluster.raft.ps} command. */
public final class RaftPsCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(CommandRun.FORMAT));

    @Override
    public String name() {
        return "cluster.raft.ps";
    }

    @Override
    public String summary() {
        return "list the Raft members and the leader";
    }

    @Override
    public String description() {
        return """
                Lists the voting masters, with the ids used by the other cluster.raft commands.""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        boolean json = run.wantsJson();
        RaftMembers found = RaftMembers.fetch(run.admin().masters());
        if (json) run.json(found.members());
        else found.print(run.out());
    }
}
