package dev.kelpfs.cli.mount;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.mount.Mount;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The {@code weed fuse} command, as invoked by {@code mount(8)} and {@code fstab}. Source: docs/mount.md, Mounting at
 * boot.
 */
public final class FuseCommand {
    /** Mount options to ignore, because mount(8) adds them itself or they are always in effect. */
    private static final Set<String> IGNORED_OPTIONS = Set.of(
            "rw",
            "dev",
            "nodev",
            "suid",
            "nosuid",
            "exec",
            "noexec",
            "auto",
            "noauto",
            "user",
            "nouser",
            "users",
            "_netdev",
            "nofail",
            "defaults",
            "async",
            "atime",
            "noatime",
            "relatime",
            "allow_other",
            "default_permissions");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    public static final Command COMMAND = Command.named("fuse", "mount helper for mount(8) and fstab")
            .example("/mnt/kelp -o filer=localhost:8888,filer.path=/")
            .description("""
                Mounts a filer like weed mount, but returns once the directory is ready. The mount keeps running in the
                background until the directory is unmounted.""")
            .flags(Flag.text("o", "", "comma-separated weed mount flags: filer=…,filer.path=…"))
            .takesArguments()
            .runs(ToolRun.of(FuseCommand::mount));

    private FuseCommand() {}

    private static boolean mount(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, InterruptedException {
        List<String> arguments = new ArrayList<>(invocation.arguments());
        String options = invocation.flags().text("o");
        // mount(8) passes the options after the directory.
        int at = arguments.indexOf("-o");
        if (at >= 0 && at + 1 < arguments.size()) {
            options = arguments.remove(at + 1);
            arguments.remove(at);
        }
        if (arguments.isEmpty()) {
            throw new InvalidArgumentsException(
                    "missing mount point; for example: weed fuse /mnt/kelp -o filer=localhost:8888");
        }
        List<String> command = new ArrayList<>(launchCommand());
        command.addAll(List.of("mount", "-dir=" + arguments.getLast()));
        for (String option : options.split(",")) flag(option).ifPresent(command::add);
        // Run in a new session, so that the mount outlives the terminal.
        command.addFirst("setsid");
        Path log = Files.createDirectories(MountCommand.cache(invocation.context()))
                .resolve("mount"
                        + Path.of(arguments.getLast())
                                .toAbsolutePath()
                                .toString()
                                .replace('/', '-') + ".log");
        Process mount = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        while (!Files.readString(log).contains(Mount.READY)) {
            if (mount.isAlive()) {
                invocation.context().ticker().sleep(POLL_INTERVAL);
                continue;
            }
            tool.printMessage(Files.readString(log).strip());
            return false;
        }
        return true;
    }

    /** Returns the command that launched this process. */
    private static List<String> launchCommand() throws IOException {
        // Read /proc directly, because Java does not report the arguments of a long command line.
        List<String> arguments =
                List.of(Files.readString(Path.of("/proc/self/cmdline")).split("\0"));
        int name = arguments.indexOf("fuse");
        if (name < 1) throw new IOException("cannot determine how this process was launched; use weed mount");
        return arguments.subList(0, name);
    }

    /** Returns the {@code weed mount} flag for a mount option, or empty if the option is ignored. */
    static Optional<String> flag(String option) {
        String name = option.strip();
        if (name.isEmpty() || IGNORED_OPTIONS.contains(name)) return Optional.empty();
        return Optional.of(name.equals("ro") ? "-readOnly" : "-" + name);
    }
}
