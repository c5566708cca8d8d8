package dev.kelpfs.cli.tool;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerclient.DataAccess;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.flags.FlagValues;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Creates clients for the filers given by flags. */
public final class FilerAccess {
    /** Short, because these programs report that they wait and retry themselves. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(5);
    /** For the first answer of a filer; later requests can take longer. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(10);

    private FilerAccess() {}

    /**
     * Connects to a filer that answers.
     *
     * @param flag holds the addresses of filers that share their names, comma separated
     * @throws IOException with the address if none answers
     */
    public static FilerClient connect(Invocation invocation, ToolRun tool, String flag) throws IOException, WrongArgumentsException {
        return answering(open(invocation, tool, flag));
    }

    public static FilerClient connect(Invocation invocation, ToolRun tool, List<ServerAddress> filers) throws IOException {
        return connect(invocation, tool, FilerClientOptions.of(filers));
    }

    private static FilerClient answering(FilerClient filer) throws IOException {
        try {
            filer.requireAnswer(FIRST_ANSWER);
            return filer;
        } catch (IOException silent) {
            filer.close();
            throw silent;
        }
    }

    private static FilerClient open(Invocation invocation, ToolRun tool, String flag) throws IOException, WrongArgumentsException {
        try {
            List<ServerAddress> filers = ServerAddress.parseList(invocation.flags().text(flag));
            if (filers.isEmpty()) throw new WrongArgumentsException("-" + flag + " is missing, expected host:port of a filer");
            return open(invocation, tool, FilerClientOptions.of(filers).withAccess(access(invocation.flags(), flag)));
        } catch (IllegalArgumentException wrong) {
            throw new WrongArgumentsException("-" + flag + ": " + wrong.getMessage());
        }
    }

    /** By the flag {@code filerProxy}, which has the side before its name if a command has two. */
    private static DataAccess access(FlagValues flags, String flag) {
        return flags.changed().stream().anyMatch(each -> each.name().equals(flag + ".filerProxy") || each.name().equals("filerProxy"))
                ? DataAccess.THROUGH_FILER : DataAccess.DIRECT;
    }

    /** @param options without TLS and time for retries, which are decided here */
    public static FilerClient connect(Invocation invocation, ToolRun tool, FilerClientOptions options) throws IOException {
        return answering(open(invocation, tool, options));
    }

    private static FilerClient open(Invocation invocation, ToolRun tool, FilerClientOptions options) throws IOException {
        try {
            return FilerClient.connect(
                    options.withRetryTimeout(RETRY_TIMEOUT).withTls(ClusterAccess.tls(invocation, tool::say)));
        } catch (ConfigurationException wrong) {
            throw new IOException(wrong.getMessage(), wrong);
        }
    }

    /** The same for programs that run for a long time: waits until the filer answers. */
    public static FilerClient await(Invocation invocation, ToolRun tool, String flag) throws IOException, WrongArgumentsException {
        return await(tool, open(invocation, tool, flag));
    }

    public static FilerClient await(Invocation invocation, ToolRun tool, List<ServerAddress> filers) throws IOException {
        return await(tool, open(invocation, tool, FilerClientOptions.of(filers)));
    }

    private static FilerClient await(ToolRun tool, FilerClient filer) throws IOException {
        for (int attempt = 0; ; attempt++) {
            try {
                filer.requireAnswer(FIRST_ANSWER);
                return filer;
            } catch (FilerException failed) {
                boolean isSilent = failed.reason() == Reason.UNREACHABLE || failed.reason() == Reason.OUTCOME_UNKNOWN;
                if (!isSilent || Thread.currentThread().isInterrupted()) {
                    filer.close();
                    throw failed;
                }
                if (attempt == 0) tool.say("waiting for the filer: " + failed.getMessage());
            }
        }
    }

    /** An absolute path of a filer. */
    public static String path(FlagValues flags, String flag) throws WrongArgumentsException {
        return checked(flag, flags.text(flag));
    }

    /** Absolute paths of a filer, comma separated. */
    public static List<String> paths(FlagValues flags, String flag) throws WrongArgumentsException {
        List<String> paths = list(flags, flag);
        for (String path : paths) checked(flag, path);
        return paths;
    }

    private static String checked(String flag, String path) throws WrongArgumentsException {
        if (path.startsWith("/")) return path;
        throw new WrongArgumentsException("-" + flag + ": path must start with /, got \"" + path + "\"");
    }

    /** The items of a comma separated list, without spaces around them. */
    public static List<String> list(FlagValues flags, String flag) {
        return Arrays.stream(flags.text(flag).split(",")).map(String::strip).filter(item -> !item.isEmpty()).toList();
    }
}
