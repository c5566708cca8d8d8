package dev.kelpfs.cli.mount;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.mount.kernel.ConnectionKeeper;
import java.io.IOException;

/** The {@code weed mount.keeper} command. Source: docs/mount.md, Replacing the mount process. */
public final class KeeperCommand {
    public static final Command COMMAND = Command.named(
                    "mount.keeper", "keep directories mounted while their mount processes are replaced")
            .example("-socket=/run/kelp/keeper.sock")
            .description("""
                    Holds the kernel connection of every weed mount -keeper=SOCKET. When such a mount stops, applications
                    block until it is started again, and their files stay open. The keeper can be restarted while the
                    mounts are running. Requires Linux 6.9.""")
            .flags(Flag.text(
                    "socket", "", "Unix socket to listen on, in a directory that only the mounts' user can access"))
            .runs(ToolRun.of(KeeperCommand::keep));

    private KeeperCommand() {}

    private static boolean keep(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, InterruptedException {
        String socket = invocation.flags().text("socket");
        if (socket.isEmpty()) throw new InvalidArgumentsException("-socket is required");
        ProcessContext context = invocation.context();
        try (var _ = ConnectionKeeper.start(context.disk().get(), LocalPath.of(socket))) {
            context.signals().install(() -> {});
            tool.printMessage("listening on " + socket);
            context.signals().awaitStop();
            return true;
        }
    }
}
