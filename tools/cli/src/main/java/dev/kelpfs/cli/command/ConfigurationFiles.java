package dev.kelpfs.cli.command;

import dev.kelpfs.core.config.ConfigurationDirectory;
import dev.kelpfs.core.config.ConfigurationLoader;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.config.TextFileReader;
import java.nio.file.Path;
import java.util.Optional;

/** Locates the configuration files for a command invocation. */
public final class ConfigurationFiles {
    private ConfigurationFiles() {}

    /** Returns a loader that searches {@code -config_dir} first, then the standard locations. */
    public static ConfigurationLoader of(Invocation invocation) {
        ProcessContext process = invocation.context();
        String configDirectory = invocation.global().text("config_dir");
        boolean isWorkingDirectoryImplicit = configDirectory.isEmpty()
                || !LocalPath.of(configDirectory)
                        .toAbsolutePath()
                        .normalize()
                        .equals(Path.of("").toAbsolutePath());
        return new ConfigurationLoader(
                ConfigurationDirectory.of(configDirectory, process.home()),
                isWorkingDirectoryImplicit ? rejectingWorldWritable(process.files()) : process.files(),
                process.environment(),
                ConfigurationKeys.ALL);
    }

    /**
     * Wraps a reader to reject configuration files in a world-writable working directory such as {@code /tmp}, where
     * any user could have planted them.
     */
    private static TextFileReader rejectingWorldWritable(TextFileReader files) {
        return file -> {
            Optional<String> text = files.read(file);
            boolean isInWorkingDirectory = Path.of(".").equals(file.getParent());
            if (text.isPresent() && isInWorkingDirectory)
                WorldWritablePaths.reject(Path.of("."), "to load configuration from there, pass -config_dir=.");
            return text;
        };
    }
}
