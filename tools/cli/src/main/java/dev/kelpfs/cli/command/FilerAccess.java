package dev.kelpfs.cli.command;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.DataAccess;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.flags.FlagValues;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Creates clients for the filers given by flags. */
public final class FilerAccess {
    /** The filer client's retry timeout. Kept short because the tools report outages and retry on their own. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(5);
    /** Timeout for a filer's first response; later requests may take longer. */
    private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private FilerAccess() {}

    /**
     * Connects to a reachable filer.
     *
     * @param flag the flag holding the comma-separated addresses of filers that share a metadata store
     * @throws IOException if no filer responds; the message includes the address
     */
    public static FilerClient connect(Invocation invocation, ToolRun tool, String flag)
            throws IOException, InvalidArgumentsException {
        return requireReachable(open(invocation, tool, flag));
    }

    public static FilerClient connect(ToolRun tool, List<ServerAddress> filers) throws IOException {
        return connect(tool, FilerClientOptions.of(filers));
    }

    private static FilerClient requireReachable(FilerClient filer) throws IOException {
        try {
            filer.requireReachable(FIRST_RESPONSE_TIMEOUT);
            return filer;
        } catch (IOException e) {
            filer.close();
            throw e;
        }
    }

    private static FilerClient open(Invocation invocation, ToolRun tool, String flag)
            throws IOException, InvalidArgumentsException {
        try {
            List<ServerAddress> filers =
                    ServerAddress.parseList(invocation.flags().text(flag));
            if (filers.isEmpty())
                throw new InvalidArgumentsException("-" + flag + " is missing, expected host:port of a filer");
            return open(tool, FilerClientOptions.of(filers).withAccess(access(invocation.flags(), flag)));
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentsException("-" + flag + ": " + e.getMessage());
        }
    }

    /**
     * Returns the data access mode selected by {@code -filerProxy}, or by {@code -a.filerProxy} or
     * {@code -b.filerProxy} in commands with two filers.
     */
    private static DataAccess access(FlagValues flags, String flag) {
        return flags.changed().stream()
                        .anyMatch(changed -> changed.name().equals(flag + ".filerProxy")
                                || changed.name().equals("filerProxy"))
                ? DataAccess.THROUGH_FILER
                : DataAccess.DIRECT;
    }

    /**
     * Connects with the given options.
     *
     * @param options client options; this method overrides their TLS settings and retry timeout
     */
    public static FilerClient connect(ToolRun tool, FilerClientOptions options) throws IOException {
        return requireReachable(open(tool, options));
    }

    private static FilerClient open(ToolRun tool, FilerClientOptions options) throws IOException {
        return FilerClient.connect(options.withRetryTimeout(RETRY_TIMEOUT).withTls(tool.tls()));
    }

    /** Like {@code connect}, but waits until the filer responds. Intended for long-running tools. */
    public static FilerClient await(Invocation invocation, ToolRun tool, String flag)
            throws IOException, InvalidArgumentsException {
        return await(tool, open(invocation, tool, flag));
    }

    public static FilerClient await(ToolRun tool, List<ServerAddress> filers) throws IOException {
        return await(tool, open(tool, FilerClientOptions.of(filers)));
    }

    private static FilerClient await(ToolRun tool, FilerClient filer) throws IOException {
        for (int attempt = 0; ; attempt++) {
            try {
                filer.requireReachable(FIRST_RESPONSE_TIMEOUT);
                return filer;
            } catch (FilerException e) {
                if (!e.isUnanswered() || Thread.currentThread().isInterrupted()) {
                    filer.close();
                    throw e;
                }
                if (attempt == 0) tool.printMessage("waiting for the filer: " + e.getMessage());
            }
        }
    }

    /** Returns the flag's value as an absolute filer path. */
    public static String path(FlagValues flags, String flag) throws InvalidArgumentsException {
        return checked(flag, flags.text(flag));
    }

    /** Returns the flag's value as a list of comma-separated absolute filer paths. */
    public static List<String> paths(FlagValues flags, String flag) throws InvalidArgumentsException {
        List<String> paths = flags.list(flag);
        for (String path : paths) checked(flag, path);
        return paths;
    }

    private static String checked(String flag, String path) throws InvalidArgumentsException {
        if (path.startsWith("/")) return path;
        throw new InvalidArgumentsException("-" + flag + ": path must start with /, got \"" + path + "\"");
    }
}
