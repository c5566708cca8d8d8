package dev.kelpfs.cli.mount;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.mount.Mount;
import dev.kelpfs.mount.MountOptions;
import dev.kelpfs.mount.kernel.KeeperClient;
import dev.kelpfs.mount.kernel.Restart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The {@code weed mount} command. Source: docs/mount.md, Guarantees. */
public final class MountCommand {

    public static final Command COMMAND = Command.named("mount", "mount a filer as a directory")
            .example("-filer=localhost:8888 -dir=/mnt/kelp")
            .description("""
                Mounts a filer on a local directory until the command is stopped or the directory is unmounted.
                Other clients see a new file immediately, and its data once it is closed or synced. Requires Linux with
                the fuse kernel module, and either root or fusermount3 (package fuse3).""")
            .flags(MountFlags.ALL)
            .runs(ToolRun.of(MountCommand::mount));

    private MountCommand() {}

    private static boolean mount(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, InterruptedException {
        FlagValues flags = invocation.flags();
        ProcessContext context = invocation.context();
        Restart restart = restart(flags, context);
        // With an inherited FUSE connection, do not access the mount point: this process is not serving it yet and
        // would deadlock.
        Path directory = restart.hasConnection()
                ? LocalPath.of(flags.text("dir")).toAbsolutePath().normalize()
                : directory(flags);
        MountOptions options = MountFlags.options(flags, directory, cache(context));
        try (FilerClient filer = withQuota(connect(invocation, tool), options.path(), restart, flags);
                Mount mount = Mount.open(
                        filer,
                        options,
                        context.disk().get(),
                        context.clock(),
                        context.ticker(),
                        context.random().get(),
                        restart)) {
            context.signals().install(() -> {});
            tool.printMessage(options.source() + Mount.READY + options.directory());
            Thread.ofVirtual().start(() -> {
                try {
                    mount.awaitUnmounted();
                    context.signals().stop();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            context.signals().awaitStop();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static Restart restart(FlagValues flags, ProcessContext context) throws IOException, InterruptedException {
        if (!flags.text("keeper").isEmpty()) {
            String directory =
                    LocalPath.of(flags.text("dir")).toAbsolutePath().normalize().toString();
            return Restart.through(new KeeperClient(LocalPath.of(flags.text("keeper")), directory, context.ticker()));
        }
        // Read /proc directly, because Java does not report the arguments of a long command line.
        return Restart.of(
                List.of(Files.readString(Path.of("/proc/self/cmdline")).split("\0")), context.environment());
    }

    /** Applies {@code -collectionQuotaMB}. A restarted process does not, because the quota may have been changed since. */
    private static FilerClient withQuota(FilerClient filer, String path, Restart restart, FlagValues flags)
            throws IOException, InvalidArgumentsException {
        try {
            long bytes =
                    flags.integer("collectionQuotaMB", 0, Long.MAX_VALUE >> 20, InvalidArgumentsException::new) << 20;
            if (bytes == 0 || restart.isRestarted()) return filer;
            Buckets buckets = Buckets.of(filer);
            String name = path.substring(path.lastIndexOf('/') + 1);
            if (!buckets.path(name).equals(path))
                throw new CommandException("-filer.path must be a bucket, got " + path);
            buckets.changeQuota(name, _ -> bytes);
            return filer;
        } catch (CommandException e) {
            filer.close();
            throw new InvalidArgumentsException("-collectionQuotaMB: " + e.getMessage());
        }
    }

    /** Returns the directory in which mounts keep their local state. */
    static Path cache(ProcessContext context) {
        return context.home()
                .map(home -> home.resolve(".cache/kelp"))
                .orElse(context.temporaryDirectory().resolve("kelp"));
    }

    private static Path directory(FlagValues flags) throws IOException, InvalidArgumentsException {
        Path directory = LocalPath.of(flags.text("dir")).toAbsolutePath().normalize();
        Mount.freeDeadMount(directory.toString());
        if (flags.isOn("dirAutoCreate")) Files.createDirectories(directory);
        if (Files.isDirectory(directory)) return directory;
        throw new InvalidArgumentsException(
                "-dir: " + directory + " is not a directory; create it, or add -dirAutoCreate");
    }

    private static FilerClient connect(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException {
        FlagValues flags = invocation.flags();
        try {
            List<ServerAddress> filers = ServerAddress.parseList(flags.text("filer"));
            return FilerClient.connect(FilerClientOptions.of(filers)
                    .withRetryTimeout(MountFlags.retryTimeout(flags))
                    .withChunkMemory(MemoryBudget.CHUNKS.bytes())
                    .withAccess(MountFlags.access(flags))
                    .withTls(tool.tls()));
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentsException("-filer: " + e.getMessage());
        }
    }
}
