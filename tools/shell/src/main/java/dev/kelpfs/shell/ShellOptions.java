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
 * Settings of a shell.
 *
 * @param masters at least one
 * @param filer the filer for files with names; empty for one that the masters know
 * @param filerGroup name of the group of filers; empty for those without a group
 * @param timeout how long each command tries to find the leader
 * @param tls which connections to filers and volume servers are encrypted
 * @param notifications reads {@code notification.toml}, for the command that needs it
 */
public record ShellOptions(
        List<ServerAddress> masters, Optional<ServerAddress> filer, String filerGroup, Duration timeout, ClientTls tls,
        Supplier<Configuration> notifications) {
    public ShellOptions {
        masters = List.copyOf(masters);
        if (masters.isEmpty()) throw new IllegalArgumentException("at least one master address is required");
    }

    /** Options of a shell that knows no queues. */
    public ShellOptions(List<ServerAddress> masters, Optional<ServerAddress> filer, String filerGroup, Duration timeout, ClientTls tls) {
        this(masters, filer, filerGroup, timeout, tls, () -> Configuration.of(Map.of()));
    }
}
