package dev.kelpfs.core.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The ordered search path for configuration files.
 *
 * <p>Source: docs/protocol/configuration.md, Files and environment.
 */
public record ConfigurationDirectory(List<Path> directories) {
    public ConfigurationDirectory {
        directories = List.copyOf(directories);
    }

    /**
     * Creates the standard search path.
     *
     * @param configDirectory the value of {@code -config_dir}, or empty if unset
     * @param home the user's home directory, if any
     */
    public static ConfigurationDirectory of(String configDirectory, Optional<Path> home) {
        List<Path> searchPath = new ArrayList<>();
        if (!configDirectory.isEmpty()) searchPath.add(LocalPath.of(configDirectory));
        searchPath.add(Path.of("."));
        home.ifPresent(path -> searchPath.add(path.resolve(".seaweedfs")));
        searchPath.add(Path.of("/usr/local/etc/seaweedfs"));
        searchPath.add(Path.of("/etc/seaweedfs"));
        return new ConfigurationDirectory(searchPath);
    }
}
