package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import java.util.List;

/** The {@code -filer} flag of standalone gateways. */
final class GatewayFilers {
    static final Flag FLAG = Flag.text(
            "filer",
            "localhost:8888",
            "filers that share a namespace, such as a:8888,b:8888; the first to respond is used");

    private GatewayFilers() {}

    static List<ServerAddress> of(ScopedFlags flags) throws StartException {
        try {
            List<ServerAddress> filers = ServerAddress.parseList(flags.text(FLAG.name()));
            if (!filers.isEmpty()) return filers;
        } catch (IllegalArgumentException e) {
            throw new StartException("-filer: " + e.getMessage(), e);
        }
        throw new StartException("-filer is empty; expected the host:port of at least one filer");
    }
}
