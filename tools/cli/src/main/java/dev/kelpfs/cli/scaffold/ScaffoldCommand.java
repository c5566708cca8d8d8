package dev.kelpfs.cli.scaffold;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The {@code weed scaffold} command. Source: docs/protocol/command-line.md, Other commands. */
public final class ScaffoldCommand {
    /** Names of the sample configuration files that {@code -config} accepts. */
    static final List<String> SAMPLES = List.of(
            "filer", "notification", "replication", "security", "master", "volume", "shell", "credential", "admin");

    public static final Command COMMAND = Command.named("scaffold", "print sample configuration files")
            .example("-config=security -output=/etc/seaweedfs")
            .description("""
                Prints a sample configuration file with every supported key, its default and its purpose, or writes it
                to a directory, which is created if missing. An existing file is not overwritten.

                Servers look for these files in -config_dir, the working directory, $HOME/.seaweedfs,
                /usr/local/etc/seaweedfs and /etc/seaweedfs.""")
            .flags(
                    Flag.text("config", "filer", "configuration file to generate: " + String.join(", ", SAMPLES)),
                    Flag.text("output", "", "output directory; empty prints to stdout"))
            .quiet()
            .runs(ToolRun.of(ScaffoldCommand::run));

    private ScaffoldCommand() {}

    private static boolean run(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        String name = invocation.flags().text("config");
        if (!SAMPLES.contains(name)) {
            throw new InvalidArgumentsException("need a valid -config option: one of " + String.join(", ", SAMPLES));
        }
        String directory = invocation.flags().text("output");
        if (directory.isEmpty()) {
            invocation.context().out().print(sample(name));
        } else {
            Path file = LocalPath.of(directory).resolve(name + ".toml");
            if (Files.exists(file)) throw new IOException(file + " already exists; move it, or omit -output");
            Files.createDirectories(LocalPath.of(directory));
            Files.writeString(file, sample(name));
            tool.printMessage("wrote " + file.toAbsolutePath().normalize());
        }
        return true;
    }

    /** Returns the text of one of the {@link #SAMPLES}. */
    static String sample(String name) throws IOException {
        try (InputStream in = ScaffoldCommand.class.getResourceAsStream(name + ".toml")) {
            if (in == null) throw new IOException("sample " + name + ".toml is missing from this build");
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
