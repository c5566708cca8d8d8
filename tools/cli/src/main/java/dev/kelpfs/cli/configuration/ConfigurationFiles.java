package dev.kelpfs.cli.configuration;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.core.config.ConfigurationDirectory;
import dev.kelpfs.core.config.ConfigurationLoader;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.config.TextFileReader;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the configuration files of one call of a command. */
public final class ConfigurationFiles {
    private ConfigurationFiles() {}

    /** Reads from {@code -config_dir}, then from the usual places. */
    public static ConfigurationLoader of(Invocation invocation) {
        ProcessContext process = invocation.context();
        String named = invocation.global().text("config_dir");
        boolean isHereByChance = named.isEmpty() || !LocalPath.of(named).toAbsolutePath().normalize().equals(Path.of("").toAbsolutePath());
        return new ConfigurationLoader(
                ConfigurationDirectory.of(named, process.home()), isHereByChance ? unshared(process.files()) : process.files(),
                process.environment(), ConfigurationKeys.ALL);
    }

    /** The working directory is often any that the user was in. */
    private static TextFileReader unshared(TextFileReader files) {
        return file -> {
            Optional<String> text = files.read(file);
            boolean isHere = Path.of(".").equals(file.getParent());
            if (text.isPresent() && isHere) SharedPlaces.refuse(Path.of("."), "to load configuration from there, pass -config_dir=.");
            return text;
        };
    }
}
