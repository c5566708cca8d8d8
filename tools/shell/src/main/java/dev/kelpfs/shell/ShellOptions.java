package dev.kelpfs.shell;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.tls.ClientTls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Shell settings.
 *
 * @param masters master addresses, at least one
 * @param filer the filer to use; empty to discover one through the masters
 * @param filerGroup filer group name; empty for filers without a group
 * @param timeout how long each command tries to find the leader
 * @param tls TLS settings for connections to filers and volume servers
 * @param notifications loads {@code notification.toml} on demand
 */
public record ShellOptions(
        List<ServerAddress> masters,
        Optional<ServerAddress> filer,
        String filerGroup,
        Duration timeout,
        ClientTls tls,
        Supplier<Configuration> notifications) {
    public ShellOptions {
        masters = List.copyOf(masters);
        if (masters.isEmpty()) throw new IllegalArgumentException("at least one master address is required");
    }

    /** Creates options without a notification configuration. */
    public ShellOptions(
            List<ServerAddress> masters,
            Optional<ServerAddress> filer,
            String filerGroup,
            Duration timeout,
            ClientTls tls) {
        this(masters, filer, filerGroup, timeout, tls, () -> Configuration.of(Map.of()));
    }
}
