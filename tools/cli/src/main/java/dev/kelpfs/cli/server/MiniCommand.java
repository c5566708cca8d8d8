package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.logging.LogSettings;
import dev.kelpfs.cli.logging.Logging;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@code weed mini} command: {@code weed server} with everything enabled. Source: docs/protocol/command-line.md,
 * weed mini.
 */
public final class MiniCommand {
    private static final int GRPC_PORT_OFFSET = 10_000;
    private static final int PORT_ATTEMPTS = 100;
    private static final int MIN_VOLUME_MEBIBYTES = 64;
    private static final int MAX_VOLUME_MEBIBYTES = 1024;
    private static final String VOLUME_SIZE = "master.volumeSizeLimitMB";
    private static final Map<String, String> DEFAULTS = Map.of(
            "filer",
            "true",
            "s3",
            "true",
            "webdav",
            "true",
            "admin",
            "true",
            "dir",
            "data",
            "master.peers",
            "none",
            "volume.port",
            "9340");

    public static final Command COMMAND = Command.named("mini", "run everything in one process on a single machine")
            .example("-dir=./data")
            .description("""
                Starts a master, a volume server, a filer, an S3 gateway, a WebDAV server and the console with
                single-machine defaults, and prints their addresses, an S3 access key and a console login link. They
                listen only on localhost unless -ip or -ip.bind=0.0.0.0 is given. If a default port is in use, the next
                free one is chosen. All data is stored in -dir; weed server -filer -s3 can use it later. Without -dir, that is
                ./data, or the current directory if an earlier run has stored data there. The log is in logs/ below it,
                and only warnings are printed; weed -logtostderr mini prints everything instead.""")
            .flags(MiniCommand::flagList)
            .commonFlags(
                    "dir",
                    "ip",
                    "ip.bind",
                    "bucket",
                    "protect",
                    "s3.port",
                    "s3.config",
                    "filer.port",
                    "master.port",
                    "volume.port")
            .runs(new WithLogFiles(new Servers(ServerCommand.FILES, ServerCommand::roles, MiniCommand::components)));

    private MiniCommand() {}

    /** Moves the log into the data directory, unless a flag says where it goes or the data is on several disks. */
    private record WithLogFiles(Servers servers) implements Command.Action {
        @Override
        public void warmUp(ProcessContext context) {
            servers.warmUp(context);
        }

        @Override
        public ExitCode run(Invocation invocation) throws StartException {
            ProcessContext context = invocation.context();
            DirectoryFlags directories = new DirectoryFlags(context);
            String given = directory(invocation.flags(), context);
            if (!invocation.flags().isExplicitlySet("dir")) directories.prepareDefault("dir", given);
            if (directories.paths("dir", given).size() == 1 && !LogSettings.isChosen(invocation.global())) {
                // Before the first log file, which would create a missing directory without a warning.
                Path logs = directories.prepareAll("dir", given).getFirst().resolve("logs");
                Logging.start(LogSettings.of(invocation.global(), false).mostlyIn(logs), context.err());
            }
            return servers.run(invocation);
        }
    }

    private static List<Component> components(ServerSetup setup) throws StartException {
        Invocation given = setup.invocation();
        FlagValues flags = given.flags().withDefaults(machineDefaults(given.flags(), given.context()));
        Invocation completed =
                new Invocation(given.command(), given.global(), flags, given.arguments(), given.context());
        setup.protection().announce(completed, "master.port", "filer.port");
        return ServerCommand.components(new ServerSetup(completed, setup.configuration(), setup.protection()));
    }

    private static List<Flag> flagList() {
        List<Flag> flags = new ArrayList<>();
        for (Flag flag : ServerCommand.flagList()) {
            String text = DEFAULTS.get(flag.name());
            if (flag.name().equals("ip")) {
                flags.add(Flag.text(
                        "ip",
                        "",
                        "advertised host name or address; defaults to localhost, which other machines cannot reach"));
            } else if (flag.name().equals(DiskServers.FLAG.name())) {
                flags.add(DiskServers.AUTOMATIC);
            } else if (flag.name().equals(VOLUME_SIZE)) {
                flags.add(Flag.unsigned(
                        VOLUME_SIZE,
                        0,
                        "size at which a volume stops accepting new files; 0 derives it from the disk size"));
            } else {
                flags.add(text == null ? flag : flag.withDefault(text));
            }
        }
        flags.add(PortProtection.FLAG);
        flags.add(Flag.toggle("admin.ui", true, "serve the console"));
        flags.add(Flag.text("admin.master", "", "")
                .rejected("option to point this console at another cluster (see weed admin)"));
        return flags;
    }

    /** Returns the defaults that depend on this machine. */
    private static Map<String, String> machineDefaults(FlagValues flags, ProcessContext context) throws StartException {
        Map<String, String> machineDefaults = new HashMap<>();
        machineDefaults.put("dir", directory(flags, context));
        if (!flags.isExplicitlySet("ip") && flags.text("master.ip").isEmpty())
            machineDefaults.put("ip", host(flags.text("ip.bind")));
        if (!flags.isOn("admin.ui")) machineDefaults.put("admin", "false");
        for (String port :
                List.of("master.port", "volume.port", "filer.port", "s3.port", "webdav.port", "admin.port")) {
            if (!flags.isExplicitlySet(port))
                machineDefaults.put(port, Integer.toString(freePort(port, (int) flags.integer(port))));
        }
        if (flags.unsigned(VOLUME_SIZE) == 0)
            machineDefaults.put(VOLUME_SIZE, Integer.toString(volumeMebibytes(flags, context)));
        return machineDefaults;
    }

    /** Returns the value of {@code -dir}. Its default used to be the working directory, whose data stays in use. */
    static String directory(FlagValues flags, ProcessContext context) {
        if (flags.isExplicitlySet("dir")) return flags.text("dir");
        Disk disk = context.disk().get();
        return Stream.of("vol_dir.uuid", "filerldb2", "m" + flags.integer("master.port"))
                        .map(Path::of)
                        .anyMatch(disk::exists)
                ? "."
                : flags.text("dir");
    }

    /** Returns the host to advertise, based on the bind address. An empty result selects the detected address. */
    static String host(String bind) {
        if (bind.isEmpty()) return "localhost";
        return HostAddresses.reachable(bind, () -> "");
    }

    /** Returns the default volume size limit in MiB: 1% of the disk size, rounded up to a power of two and clamped. */
    private static int volumeMebibytes(FlagValues flags, ProcessContext context) throws StartException {
        DirectoryFlags directories = new DirectoryFlags(context);
        // Creating the directory of a lost disk would make it look replaced.
        Optional<Path> existing = directories.paths("dir", directory(flags, context)).stream()
                .filter(context.disk().get()::isDirectory)
                .findFirst();
        Path data = existing.isPresent()
                ? existing.get()
                : directories.prepareAll("dir", directory(flags, context)).getFirst();
        try {
            long target = (context.disk().get().space(data).totalBytes() >> 20) / 100;
            int size = MIN_VOLUME_MEBIBYTES;
            while (size < target && size < MAX_VOLUME_MEBIBYTES) size *= 2;
            return size;
        } catch (IOException e) {
            throw new StartException("failed to determine the disk size for " + data + ": " + e.getMessage(), e);
        }
    }

    private static int freePort(String flag, int defaultPort) throws StartException {
        for (int port = defaultPort; port < defaultPort + PORT_ATTEMPTS; port++) {
            if (isFree(port) && isFree(port + GRPC_PORT_OFFSET)) return port;
        }
        throw new StartException("ports " + defaultPort + " to " + (defaultPort + PORT_ATTEMPTS - 1)
                + " are in use; choose another with -" + flag);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
