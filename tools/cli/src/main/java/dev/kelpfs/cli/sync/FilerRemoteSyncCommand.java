package dev.kelpfs.cli.sync;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.remote.WriteBack;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The {@code weed filer.remote.sync} command. Source: docs/protocol/command-line.md, Commands. */
public final class FilerRemoteSyncCommand {
    private static final Duration MOUNT_CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final List<Flag> OWN_FLAGS = List.of(
            Flag.text("filer", "localhost:8888", "filer address"),
            Flag.text("dir", "", "mounted directory"),
            Flag.text("storageClass", "", "object storage class")
                    .rejected("per-run storage class; set s3.storage_class in remote.configure"),
            Flag.toggle("filerProxy", false, "read data through the filer"),
            FollowerRun.TIME_AGO);

    public static final Command COMMAND = Command.named(
                    "filer.remote.sync", "write local changes back to mounted remote storage")
            .example("-filer=localhost:8888 -dir=/buckets/photos")
            .description("""
                Writes changes in a directory mounted with remote.mount back to its bucket, until it is stopped or the
                directory is unmounted. It can be stopped at any time and catches up after a restart.

                An object that another client has overwritten is not deleted.""")
            .flags(OWN_FLAGS)
            .flags(FollowerRun.FLAGS)
            .runs(ToolRun.of(FilerRemoteSyncCommand::writeBack));

    private FilerRemoteSyncCommand() {}

    private static boolean writeBack(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, InterruptedException {
        ProcessContext context = invocation.context();
        String directory = FilerAccess.path(invocation.flags(), "dir");
        try (FilerClient filer = FilerAccess.await(invocation, tool, "filer");
                Follower writeBack = WriteBack.start(
                        filer,
                        directory,
                        FollowerRun.bytesPerSecond(invocation.flags()),
                        FollowerRun.from(invocation),
                        context.clock(),
                        context.ticker(),
                        context.random().get())) {
            Thread.startVirtualThread(() -> stopWhenUnmounted(context, tool, filer, directory));
            return FollowerRun.untilStopped(invocation, tool, List.of(writeBack));
        }
    }

    private static void stopWhenUnmounted(ProcessContext context, ToolRun tool, FilerClient filer, String directory) {
        try {
            while (isMounted(filer, directory)) context.ticker().sleep(MOUNT_CHECK_INTERVAL);
            tool.printMessage("the directory is no longer mounted");
            context.signals().stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the directory is mounted; assumes it is while the filer is unreachable. */
    private static boolean isMounted(FilerClient filer, String directory) {
        try {
            return WriteBack.isMounted(filer, directory);
        } catch (IOException e) {
            return true;
        }
    }
}
