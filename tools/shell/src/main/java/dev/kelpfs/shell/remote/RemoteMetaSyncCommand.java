package dev.kelpfs.shell.remote;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;

/** The {@code remote.meta.sync} command. Source: docs/protocol/shell.md, Command overview. */
public final class RemoteMetaSyncCommand implements ShellCommand {
    @Override
    public String name() {
        return "remote.meta.sync";
    }

    @Override
    public String summary() {
        return "sync the metadata of a mounted bucket";
    }

    @Override
    public String description() {
        return """
                Lists a mounted bucket again and updates the local metadata. If an object was overwritten, its cached
                content is dropped. Locally modified files are not updated.

                    remote.meta.sync -dir=/buckets/photos""";
    }

    @Override
    public FlagTable flags() {
        return FlagTable.bare(List.of(
                Flag.text("dir", "", "mounted directory or one of its subdirectories"),
                Flag.toggle("delete", true, "also delete local files whose remote objects were deleted"),
                Flag.toggle("statFiles", false, "look up the content encoding of each new object")
                        .ignored("content encoding lookup; gzip-encoded objects are read as gzip data")));
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        MountedDirectory.run(
                run, directory -> directory.syncMetadata(run, run.flags().isOn("delete")));
    }
}
