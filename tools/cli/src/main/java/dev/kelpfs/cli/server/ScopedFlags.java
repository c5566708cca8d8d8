package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One component's flags, with an optional prefix. For example, a master's {@code port} is {@code -port} in
 * {@code weed master} and {@code -master.port} in {@code weed server}.
 *
 * @param prefix {@code master.}, {@code volume.}, or empty
 */
record ScopedFlags(FlagValues values, String prefix) {
    private static final int MAX_PORT = 65_535;
    private static final int GRPC_PORT_OFFSET = 10_000;
    private static final Pattern FLAG = Pattern.compile("(?<![\\w./-])-([a-zA-Z][\\w.]*\\w)");

    /**
     * Rewrites the flag names in a server's message to match the running command. For example, a volume server's
     * {@code -port} becomes {@code -volume.port} in {@code weed server}.
     *
     * @param role the server's role, which is the flag prefix
     * @param flags the running command's flags
     */
    static String rename(String message, String role, FlagTable flags) {
        Set<String> known = flags.flags().stream().map(Flag::name).collect(Collectors.toSet());
        return FLAG.matcher(message).replaceAll(found -> {
            String prefixed = role + "." + found.group(1);
            return known.contains(found.group(1)) || !known.contains(prefixed) ? found.group() : "-" + prefixed;
        });
    }

    /** Returns a flag's full name, for messages. */
    String name(String flag) {
        return prefix + flag;
    }

    String text(String flag) {
        return values.text(name(flag));
    }

    boolean isOn(String flag) {
        return values.isOn(name(flag));
    }

    double decimal(String flag) {
        return values.decimal(name(flag));
    }

    Duration duration(String flag) {
        return values.duration(name(flag));
    }

    boolean isGiven(String flag) {
        return values.isExplicitlySet(name(flag));
    }

    /**
     * Returns an integer flag.
     *
     * @throws StartException if the value is out of range
     */
    int integer(String flag, int min, int max) throws StartException {
        return (int) inRange(flag, values.integer(name(flag)), min, max);
    }

    int unsigned(String flag, int min, int max) throws StartException {
        return (int) inRange(flag, values.unsigned(name(flag)), min, max);
    }

    /** Returns the value of a required port flag, between 1 and 65535. */
    int port(String flag) throws StartException {
        return integer(flag, 1, MAX_PORT);
    }

    /** Returns the value of a port flag that may be 0; the meaning of 0 depends on the flag. */
    int optionalPort(String flag) throws StartException {
        return integer(flag, 0, MAX_PORT);
    }

    /** Returns the gRPC port: the value of {@code port.grpc} if set, otherwise the HTTP port plus 10000. */
    int grpcPort(int httpPort) throws StartException {
        int port = optionalPort("port.grpc");
        if (port != 0) return port;
        if (httpPort + GRPC_PORT_OFFSET > MAX_PORT) {
            throw new StartException("-" + name("port") + "=" + httpPort
                    + " is too high for a gRPC port at +10000; choose a port of at most "
                    + (MAX_PORT - GRPC_PORT_OFFSET) + ", or set -" + name("port.grpc"));
        }
        return httpPort + GRPC_PORT_OFFSET;
    }

    private long inRange(String flag, long value, int min, int max) throws StartException {
        if (value >= min && value <= max) return value;
        throw new StartException("-" + name(flag) + " must be between " + min + " and " + max + ", got " + value);
    }
}
