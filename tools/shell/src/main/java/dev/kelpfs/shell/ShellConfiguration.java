package dev.kelpfs.shell;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import java.util.List;
import java.util.Optional;

/** The clusters defined in {@code shell.toml}. Source: docs/protocol/configuration.md, Keys. */
public final class ShellConfiguration {
    public static final List<KnownKey> KEYS = KnownKey.read("cluster", "default", "*.master", "*.filer");

    private ShellConfiguration() {}

    /**
     * Returns a cluster's comma-separated master addresses.
     *
     * @param cluster the cluster's name in the file; empty for the default cluster
     * @return empty if no cluster is selected
     * @throws ConfigurationException if the file lists no masters for the cluster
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
     * Returns a cluster's filer address.
     *
     * @param cluster the cluster's name in the file; empty for the default cluster
     * @return empty if the file lists no filer
     */
    public static Optional<String> filer(Configuration configuration, String cluster) {
        String name = cluster.isEmpty() ? configuration.text("cluster.default", "") : cluster;
        String filer = name.isEmpty() ? "" : configuration.text("cluster." + name + ".filer", "");
        return filer.isEmpty() ? Optional.empty() : Optional.of(filer);
    }
}
