package dev.kelpfs.shell;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import java.util.List;
import java.util.Optional;

/** The clusters that {@code shell.toml} names. Source: docs/protocol/configuration.md, Keys. */
public final class ShellConfiguration {
    public static final List<KnownKey> KEYS = KnownKey.read("cluster", "default", "*.master", "*.filer");

    private ShellConfiguration() {}

    /**
     * The masters of a cluster, comma separated.
     *
     * @param cluster its name in the file; empty for the one that the file calls the default
     * @return empty if no cluster is named at all
     * @throws ConfigurationException if the file has no masters for the cluster
     */
    public static Optional<String> masters(Configuration configuration, String cluster) throws ConfigurationException {
        String name = cluster.isEmpty() ? configuration.text("cluster.default", "") : cluster;
        if (name.isEmpty()) return Optional.empty();
        String key = "cluster." + name + ".master";
        String masters = configuration.text(key, "");
        if (!masters.isEmpty()) return Optional.of(masters);
        throw new ConfigurationException(key + " is not set in shell.toml; add it, or pass -master");
    }

    /**
     * The filer of a cluster.
     *
     * @param cluster as above
     * @return empty if the file names none
     */
    public static Optional<String> filer(Configuration configuration, String cluster) {
        String name = cluster.isEmpty() ? configuration.text("cluster.default", "") : cluster;
        String filer = name.isEmpty() ? "" : configuration.text("cluster." + name + ".filer", "");
        return filer.isEmpty() ? Optional.empty() : Optional.of(filer);
    }
}
