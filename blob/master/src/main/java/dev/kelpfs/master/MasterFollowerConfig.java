package dev.kelpfs.master;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.serving.ServerSettings;
import java.util.List;

/**
 * The settings of {@code master.follower}. Source: docs/protocol/command-line.md, weed master.follower.
 *
 * @param masters the masters to follow; one is sufficient, but listing all is recommended
 */
public record MasterFollowerConfig(ServerSettings server, List<ServerAddress> masters) {
    public MasterFollowerConfig {
        masters = List.copyOf(masters);
        if (masters.isEmpty())
            throw new IllegalArgumentException("master.follower requires at least one master address");
    }
}
