package dev.kelpfs.cli.command;

import dev.kelpfs.core.KelpVersion;
import java.util.Locale;
import java.util.Map;

/**
 * Prints {@code version <size> <release> <commit> <os> <arch>}. Scripts split the line on spaces, so an unknown commit
 * is an empty field between two spaces. Source: docs/protocol/command-line.md, Other commands.
 */
public final class VersionCommand {
    /** Maps JVM architecture names to those that SeaweedFS prints. */
    private static final Map<String, String> ARCHITECTURES = Map.of(
            "x86_64", "amd64", "amd64", "amd64", "aarch64", "arm64", "arm64", "arm64", "x86", "386", "i386", "386");

    public static final Command COMMAND = Command.named(
                    "version", "print the SeaweedFS-style version; --version prints Kelp's")
            .description(
                    "Prints the maximum volume size, the SeaweedFS version that this release is compatible with, the"
                            + " OS and\nthe architecture. The Kelp release is printed to stderr.")
            .runs(VersionCommand::run);

    private VersionCommand() {}

    private static ExitCode run(Invocation invocation) {
        invocation.context().out().println(line(System.getProperty("os.name"), System.getProperty("os.arch")));
        invocation.context().err().println("kelp " + KelpVersion.RELEASE + ", Java " + Runtime.version());
        return ExitCode.OK;
    }

    /** Returns the line that {@code weed --version} prints. */
    public static String release() {
        return "Kelp " + KelpVersion.RELEASE + " (compatible with SeaweedFS " + KelpVersion.PROTOCOL + "; Java "
                + Runtime.version().feature() + ")";
    }

    /** Returns the version line; see the class comment for the format. */
    public static String line(String systemName, String architecture) {
        String system = systemName.startsWith("Mac") ? "darwin" : systemName.toLowerCase(Locale.ROOT);
        return "version " + KelpVersion.SIZE_LIMIT + " " + KelpVersion.PROTOCOL + "  " + system + " "
                + ARCHITECTURES.getOrDefault(architecture, architecture);
    }
}
